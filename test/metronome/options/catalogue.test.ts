import * as semver from "semver";
import { Duration, Size } from "../../../lib/core";
import { CATALOGUE, resolveMetronomeOptions } from "../../../lib/metronome/options/resolve-options";
import { toBaseUnit } from "../../../lib/settings/amounts";
import { PublicSetting, settableOf } from "../../../lib/settings/flag-entry";
import { VersionedOption } from "../../../lib/settings/versioned-options";
import { generate } from "../../../scripts/generators/flags";

const TYPED = settableOf(CATALOGUE);
const nameOf = ({ name }: VersionedOption) => name;
const NEWEST = "0.6.70";

/** A version that supports the option. */
function versionWith({ versions = "*" }: VersionedOption): string {
  return semver.satisfies(NEWEST, versions) ? NEWEST : "0.4.5";
}

/** The default of an option, as users would write it. */
function typed({ type, default: value }: PublicSetting<VersionedOption>): unknown {
  const text = String(value);
  return type === "duration" ? Duration.milliseconds(toBaseUnit(text)) : type === "bytes" ? Size.bytes(toBaseUnit(text)) : value;
}

test("the interface has all settable options", () => {
  const text = generate()["metronome/options/metronome-options.ts"];
  const members = [...text.matchAll(/^ {2}readonly (\w+)\?:/gm)].map(([, member]) => member);
  expect(members).toEqual(TYPED.map(({ property }) => property).sort());
});

test("names are unique, and properties are the names in camel case", () => {
  expect(new Set(CATALOGUE.map(nameOf)).size).toBe(CATALOGUE.length);
  for (const { name, property } of TYPED) {
    expect(property).toMatch(/^[a-z][a-z0-9]*([A-Z][a-z0-9]*)*$/);
    expect(`METRONOME_${property.toUpperCase()}`).toBe(`METRONOME_${name.replace(/^METRONOME_/, "").replaceAll("_", "")}`);
  }
});

test("each option has a description, and is settable, derived, or without effect", () => {
  for (const option of CATALOGUE) {
    expect([option.name, option.meaning]).toEqual([option.name, expect.stringMatching(/^[A-Z].*\.$/)]);
    expect([option.name, option.property !== undefined && option.derived !== undefined]).toEqual([option.name, false]);
  }
  expect(CATALOGUE.filter(({ property, derived }) => property === undefined && derived === undefined).map(nameOf)).toEqual([
    "METRONOME_HISTOGRAM_RESERVOIR_RESET_INTERNAL_MS",
    "METRONOME_HISTOGRAM_RESERVOIR_RESET_PERIODICALLY",
    "METRONOME_PLAY_CRYPTO_SECRET",
  ]);
});

test("each settable option has one default", () => {
  const wrong = TYPED.filter(
    (option) => [option.default, option.unset, option.chosen].filter((value) => value !== undefined).length !== 1,
  );
  expect(wrong.map(nameOf)).toEqual([]);
});

test("only durations and sizes have a unit", () => {
  const wrong = TYPED.filter(({ type, unit }) => (type === "duration" || type === "bytes") !== (unit !== undefined));
  expect(wrong.map(nameOf)).toEqual([]);
});

test("version ranges are valid", () => {
  for (const { versions = "*", valuesIn = {}, items = [] } of CATALOGUE) {
    [versions, ...Object.values(valuesIn)].forEach((range) => expect(semver.validRange(range)).not.toBeNull());
    Object.keys(valuesIn).forEach((item) => expect(items).toContain(item));
  }
});

test.each(TYPED.filter((option) => option.default !== undefined).map((option) => [option.name, option] as const))(
  "the default of %s is valid",
  (name, option) => {
    const [[variable, text]] = resolveMetronomeOptions("Test", { [option.property]: typed(option) }, versionWith(option));
    expect(variable).toBe(name);
    expect(option.unit === undefined ? text : toBaseUnit(`${text}${option.unit}`)).toBe(
      option.unit === undefined ? String(option.default) : toBaseUnit(String(option.default)),
    );
  },
);

test.each([
  ["METRONOME_BEHAVIOR_METRICS", "0.1.9 0.5.0", "0.5.1 0.6.70"],
  ["METRONOME_SCHEDULER_TASK_LOST_EXPUNGE_GC", "0.1.9 0.4.5", "0.5.0 0.6.70"],
  ["METRONOME_KILLTASK_KILL_CHUNKSIZE", "0.3.0 0.6.70", "0.1.9 0.2.4"],
  ["METRONOME_HISTOGRAM_RESERVOIR_SIGNIFICANT_DIGITS", "0.5.1 0.6.70", "0.5.0"],
  ["METRONOME_SCHEDULER_SUPPRESS_OFFERS", "0.6.10 0.6.70", "0.5.71"],
  ["METRONOME_ZK_TIMEOUT", "0.1.9 0.6.70", ""],
])("%s has an effect in %s, but not in %s", (name, having, lacking) => {
  const { versions = "*" } = CATALOGUE.find((option) => option.name === name) as VersionedOption;
  const has = (version: string) => semver.satisfies(version, versions);
  expect(having.split(" ").filter((version) => !has(version))).toEqual([]);
  expect(lacking.split(" ").filter((version) => version !== "" && has(version))).toEqual([]);
});
