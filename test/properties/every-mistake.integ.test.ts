import { types } from "node:util";
import { Construct, Node } from "constructs";
import * as library from "../../lib";
import { ConfigurationError } from "../../lib/core/errors";
import PROPERTIES from "../../lib/properties/properties.json";
import { MISTAKES } from "../support/api/mistakes";
import { Fixtures } from "../support/api/samples";

const CLASSES = library as unknown as Record<string, new (scope: Construct, id: string, props: object) => Construct>;

const UNKNOWN = { firstUnknown: 1, secondUnknown: 1 };

/** A copy of an object or a list, with a different value in one place. */
function withValue(values: object, [key, ...rest]: readonly string[], value: unknown): object {
  const inner = rest.length === 0 ? value : withValue(Reflect.get(values, key) ?? {}, rest, value);
  return Object.assign(Array.isArray(values) ? [...values] : { ...values }, { [key]: inner });
}

/** Returns a function that creates a construct with some mistakes, and returns the lines of its error. */
function attemptsOf(name: string): (mistakes: Readonly<Record<string, unknown>>) => string[] {
  const fixtures = new Fixtures();
  const valid = MISTAKES[name].valid(fixtures);
  const scope = new Construct(fixtures.stack, "Strict");
  return (mistakes) => {
    const props = Object.entries(mistakes).reduce((values, [place, value]) => withValue(values, place.split("."), value), valid);
    try {
      new CLASSES[name](scope, "Subject", props);
      return [];
    } catch (error) {
      expect(error).toBeInstanceOf(ConfigurationError);
      return (error as Error).message.split("\n");
    } finally {
      scope.node.tryRemoveChild("Subject");
    }
  };
}

afterEach(() => jest.restoreAllMocks());

test("every construct has mistakes to combine", () => {
  const constructs = Object.keys(CLASSES).filter(
    (name) => `${name}Props` in PROPERTIES && CLASSES[name].prototype instanceof Construct,
  );
  expect(Object.keys(MISTAKES)).toEqual(constructs.sort());
});

describe.each(Object.keys(MISTAKES))("%s", (name) => {
  const mistakes = { ...MISTAKES[name].wrong, ...UNKNOWN };

  test("lists all unknown properties, wrong types, and wrong flags and options in one error", () => {
    const attempt = attemptsOf(name);
    const alone = Object.entries(mistakes).map(([place, value]) => [place, attempt({ [place]: value })] as const);
    expect(alone).toEqual(Object.keys(mistakes).map((place) => [place, [expect.any(String)]]));
    expect(attempt(mistakes).sort()).toEqual(alone.flatMap(([, lines]) => lines).sort());
  });

  test("runs its constructor once, without a proxy", () => {
    const attempt = attemptsOf(name);
    // Each constructor starts by adding itself to its scope.
    const addChild = jest.spyOn(Node.prototype as unknown as { addChild(child: Construct, id: string): void }, "addChild");
    attempt(mistakes);
    expect(addChild.mock.calls.map(([, id]) => id)).toEqual(["Subject"]);
    expect(types.isProxy(CLASSES[name])).toBe(false);
  });
});
