import { readFileSync } from "node:fs";
import { join } from "node:path";
import { valid } from "semver";
import { ACTIONS, AclDaemon, actionOf, enforcedPaths, propertyOf } from "../../../lib/mesos/acls/acl-catalogue";
import { objects } from "../../../lib/mesos/acls/catalogue.json";
import { aclFiles } from "../../../scripts/generators/acls";
import { action, CLUSTERD, mesosphere, errorOf, denyingEntry } from "./acls-of";

describe("generated files", () => {
  test.each(Object.entries(aclFiles()))("%s is up to date with the catalogue", (file, text) => {
    expect(readFileSync(join(__dirname, "../../../lib", file), "utf8")).toBe(text);
  });

  test("have a property for every action, with entries for its object", () => {
    const members = [...aclFiles()["mesos/acls/mesos-acls.ts"].matchAll(/^ {2}readonly (\w+)\?: (\w+)\[\];$/gm)];
    const entries = aclFiles()["mesos/acls/acl-entries.ts"];
    expect(members.map(([, member]) => member)).toEqual(ACTIONS.map(({ name }) => propertyOf(name)).sort());
    for (const [, member, struct] of members) {
      const [, body = ""] = new RegExp(`interface ${struct} {([^}]*)}`).exec(entries) ?? [];
      const halves = [...body.matchAll(/readonly (\w+): AclEntity;/g)].map(([, half]) => half);
      expect([member, halves]).toEqual([member, ["principals", propertyOf(actionOf(member)?.object ?? "")]]);
    }
  });
});

describe("catalogue", () => {
  test("has unique names, and a daemon for every action", () => {
    expect(new Set(ACTIONS.map(({ name }) => name)).size).toBe(57);
    for (const { name, object, master, agent, removed, instead, meaning } of ACTIONS) {
      expect(objects.map((entry) => entry.name)).toContain(object);
      const versions = [master, agent, removed].filter((version) => version !== undefined);
      expect([name, versions.map((version) => valid(version))]).toEqual([name, versions]);
      expect([name, master ?? agent]).toEqual([name, expect.any(String)]);
      expect([name, instead === undefined]).toEqual([name, removed === undefined]);
      expect(meaning).toMatch(/^Permission to .*\.$/);
    }
    ACTIONS.flatMap(({ instead }) => instead ?? []).forEach(action);
  });
});

/** The number of actions in acls.proto of each release, and how many of them src/master and src/slave check. */
const COUNTS: Record<string, [all: number, masters: number, agents: number]> = {
  "1.0.4": [21, 20, 7],
  "1.1.3": [21, 20, 7],
  "1.2.3": [31, 20, 17],
  "1.3.2": [30, 18, 19],
  "1.4.3": [35, 24, 19],
  "1.5.3": [43, 25, 27],
  "1.6.2": [44, 26, 27],
  "1.7.2": [49, 30, 28],
  "1.7.3": [50, 31, 28],
  "1.8.1": [51, 31, 29],
  "1.9.0": [54, 34, 29],
  "1.10.0": [54, 34, 29],
  "1.11.0": [54, 34, 29],
};
const BUILDS = [...Object.entries(COUNTS).map(([version, counts]) => [mesosphere(version), counts] as const)];

describe.each([...BUILDS, [CLUSTERD, COUNTS["1.11.0"]] as const])("actions of %j", (build, [all, masters, agents]) => {
  const acceptedBy = (daemon: AclDaemon) =>
    ACTIONS.filter((entry) =>
      errorOf({ [propertyOf(entry.name)]: [denyingEntry(entry)] }, { daemon, build }).startsWith("accepted"),
    );
  const accepted = { master: acceptedBy("master"), agent: acceptedBy("agent") };

  test("are as many as in Mesos", () => {
    expect([new Set([...accepted.master, ...accepted.agent]).size, accepted.master.length, accepted.agent.length]).toEqual([
      all,
      masters,
      agents,
    ]);
  });

  test.each(["master", "agent"] as const)("work together on a %s, and all others are errors", (daemon) => {
    const entries = (actions: typeof ACTIONS) => Object.fromEntries(actions.map((e) => [propertyOf(e.name), [denyingEntry(e)]]));
    const newest = accepted[daemon].filter(({ removed }) => removed === undefined);
    const text = errorOf(entries(newest), { daemon, build });
    expect(Object.keys(JSON.parse(text.replace(/^accepted /, "")))).toEqual(newest.map(({ name }) => name));
    for (const other of ACTIONS.filter((entry) => !accepted[daemon].includes(entry))) {
      expect(errorOf(entries([other]), { daemon, build })).toMatch(
        new RegExp(
          [
            `^acls.${propertyOf(other.name)} has no effect on ${daemon}s; set it on the `,
            `^acls.${propertyOf(other.name)} requires Mesos 1\\.\\d+\\.\\d, got "Mesos 1`,
            `^acls.${propertyOf(other.name)} was removed in Mesos 1.3.0, got "Mesos 1[^"]*"; use `,
          ].join("|"),
        ),
      );
    }
  });
});

test.each([
  ["master", "1.6.2", ["/files/debug", "/files/debug.json", "/logging/toggle", "/metrics/snapshot"]],
  ["master", "1.11.0", ["/files/debug", "/logging/toggle", "/metrics/snapshot"]],
  [
    "agent",
    "1.6.2",
    [
      ...["/containers", "/files/debug", "/files/debug.json", "/logging/toggle", "/metrics/snapshot"],
      ...["/monitor/statistics", "/monitor/statistics.json"],
    ],
  ],
  ["agent", "1.8.1", ["/containers", "/files/debug", "/logging/toggle", "/metrics/snapshot", "/monitor/statistics"]],
  [
    "agent",
    "1.9.0",
    ["/containerizer/debug", "/containers", "/files/debug", "/logging/toggle", "/metrics/snapshot", "/monitor/statistics"],
  ],
] as const)("paths that a %s of Mesos %s checks", (daemon, version, paths) => {
  expect(enforcedPaths(daemon, mesosphere(version))).toEqual(paths);
});
