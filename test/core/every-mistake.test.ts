import { Construct } from "constructs";
import fc from "fast-check";
import * as library from "../../lib";
import { ConfigurationError } from "../../lib/core/errors";
import { replaceAt } from "../../lib/core/places";
import PROPERTIES from "../../lib/core/properties.json";
import { MISTAKES } from "../support/api/mistakes";
import { Fixtures } from "../support/api/samples";

const CLASSES = library as unknown as Record<string, new (scope: Construct, id: string, props: object) => Construct>;

/** The lines of the error for some of a construct's mistakes. */
function linesOf(name: string, places: readonly string[]): string[] {
  const { valid, wrong } = MISTAKES[name];
  const fixtures = new Fixtures();
  const keysOf = (place: string) => place.split(".").map((key) => (/^\d$/.test(key) ? Number(key) : key));
  const props = places.reduce((values, place) => replaceAt(values, keysOf(place), wrong[place]), valid(fixtures));
  try {
    new CLASSES[name](fixtures.stack, "Subject", props);
  } catch (error) {
    expect(error).toBeInstanceOf(ConfigurationError);
    return (error as Error).message.split("\n");
  }
  return [];
}

test("every construct has mistakes to combine", () => {
  const constructs = Object.keys(CLASSES).filter(
    (name) => `${name}Props` in PROPERTIES && CLASSES[name].prototype instanceof Construct,
  );
  expect(Object.keys(MISTAKES)).toEqual(constructs.sort());
});

test.each(Object.keys(MISTAKES))("the error of %s has one line for each mistake", (name) => {
  const places = Object.keys(MISTAKES[name].wrong);
  const alone = Object.fromEntries(places.map((place) => [place, linesOf(name, [place])]));
  expect(alone).toEqual(Object.fromEntries(places.map((place) => [place, [expect.any(String)]])));
  const property = fc.property(fc.shuffledSubarray(places, { minLength: Math.min(2, places.length) }), (chosen) => {
    expect(linesOf(name, chosen).sort()).toEqual(chosen.flatMap((place) => alone[place]).sort());
  });
  fc.assert(property, { numRuns: 3, examples: [[places]] });
});
