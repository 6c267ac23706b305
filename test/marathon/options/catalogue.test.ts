import * as semver from "semver";
import { Duration, Size } from "../../../lib/core";
import { marathonOptions } from "../../../lib/marathon/options/option-catalogue";
import { CATALOGUE, MarathonFlag } from "../../../lib/marathon/options/option-catalogue";
import { toBaseUnit } from "../../../lib/settings/amounts";
import { settableOf } from "../../../lib/settings/flag-entry";
import { renderValue } from "../../../lib/settings/render-value";
import { generate } from "../../../scripts/generators/flags";

const TYPED = settableOf(CATALOGUE);
const nameOf = ({ name }: MarathonFlag) => name;

test("the interface has all settable options", () => {
  const text = generate()["marathon/options/marathon-options.ts"];
  const members = [...text.matchAll(/^ {2}readonly (\w+)\?:/gm)].map(([, member]) => member);
  expect(members).toEqual(TYPED.map(({ property }) => property).sort());
});

test("contains all options of Marathon once", () => {
  expect(new Set(CATALOGUE.map(nameOf)).size).toBe(166);
  expect(CATALOGUE).toHaveLength(166);
});

test("each option has a description, and a property or a reason why it has none", () => {
  for (const option of CATALOGUE) {
    expect([option.name, option.meaning]).toEqual([option.name, expect.stringMatching(/^[A-Z].*\.$/)]);
    const ways = [option.property, option.derived, option.removed].filter((way) => way !== undefined);
    expect([option.name, ways.length]).toEqual([option.name, 1]);
  }
});

test("properties are the names in camel case", () => {
  for (const { name, property } of TYPED) {
    expect(property).toMatch(/^[a-z][a-z0-9]*([A-Z][a-z0-9]*)*$/);
    expect(property.toLowerCase()).toBe(name.toLowerCase().replaceAll("_", ""));
  }
});

test("each settable option has one default", () => {
  const wrong = TYPED.filter(
    (option) => [option.default, option.unset, option.chosen].filter((value) => value !== undefined).length !== 1,
  );
  expect(wrong.map(nameOf)).toEqual([]);
});

test("only booleans have no value", () => {
  expect(CATALOGUE.filter(({ type, bare }) => (type === "bool") !== (bare !== undefined)).map(nameOf)).toEqual([]);
});

test("only durations and sizes have a unit", () => {
  const wrong = TYPED.filter(({ type, unit }) => (type === "duration" || type === "bytes") !== (unit !== undefined));
  expect(wrong.map(nameOf)).toEqual([]);
});

test("version ranges and successors are valid", () => {
  for (const { versions = "*", valuesIn = {}, values, items, successor } of CATALOGUE) {
    [versions, ...Object.values(valuesIn)].forEach((range) => expect(semver.validRange(range)).not.toBeNull());
    Object.keys(valuesIn).forEach((value) => expect(items ?? Object.keys(values ?? {})).toContain(value));
    expect([...TYPED.map(({ property }) => property), undefined]).toContain(successor);
  }
});

test.each(TYPED.filter((option) => option.default !== undefined).map((option) => [option.name, option] as const))(
  "the default of %s is valid",
  (_, option) => {
    const text = String(option.default);
    const typed =
      option.type === "duration"
        ? Duration.milliseconds(toBaseUnit(text))
        : option.type === "bytes"
          ? Size.bytes(toBaseUnit(text))
          : option.default;
    const rendered = renderValue(marathonOptions("Test"), option, typed);
    expect(option.unit === undefined ? rendered : toBaseUnit(`${rendered}${option.unit}`)).toBe(
      option.unit === undefined ? text : toBaseUnit(text),
    );
  },
);

/** Because of backports, an old release line can have an option that the first versions of the next line lack. */
test.each([
  ["max_concurrent_marathon_health_checks", "1.5.14 1.5.15 1.6.590 1.7.216 1.11.24", "1.5.13 1.6.0 1.6.567 1.7.37 1.7.203"],
  ["suppress_offers", "1.5.11 1.5.15 1.6.535 1.7.37 1.11.24", "1.4.13 1.5.10 1.6.322 1.6.496"],
  ["gpu_scheduling_behavior", "1.5.7 1.6.352 1.7.37", "1.5.6 1.6.322"],
  ["leader_proxy_max_open_connections", "1.6.564 1.6.590 1.7.149 1.8.180", "1.5.15 1.6.549 1.7.37 1.7.50"],
  ["metrics_averaging_window", "1.5.8 1.6.392 1.7.236", "1.5.7 1.6.352 1.8.180"],
  ["gc_actor_scan_batch_size", "1.5.9 1.5.15", "1.5.8 1.6.322 1.6.486"],
  ["storage_compaction_scan_batch_size", "1.6.486 1.11.24", "1.5.15 1.6.392"],
  ["kill_retry_max", "1.3.0", "1.3.1 1.4.0"],
  ["minimum_viable_task_execution_duration", "1.5.0", "1.4.13 1.5.1"],
  ["group_role_behavior", "1.9.32 1.9.34", "1.8.244 1.9.64"],
  ["task_lost_expunge_gc", "1.3.0 1.5.15", "1.6.322"],
  ["zk_connection_timeout", "1.4.9 1.5.0", "1.4.8 1.3.14"],
  ["max_tasks_per_offer", "1.3.0 1.4.13", "1.5.0 1.11.24"],
  // 1.10 still knows it, but only to refuse every value.
  ["default_accepted_resource_roles", "1.3.0 1.9.109", "1.10.5 1.11.24"],
  ["task_launch_timeout", "1.3.0 1.6.0 1.11.24", ""],
])("%s exists in %s, but not in %s", (name, having, lacking) => {
  const { versions = "*" } = CATALOGUE.find((option) => option.name === name) as MarathonFlag;
  const has = (version: string) => semver.satisfies(version, versions);
  expect(having.split(" ").filter((version) => !has(version))).toEqual([]);
  expect(lacking.split(" ").filter((version) => version !== "" && has(version))).toEqual([]);
});
