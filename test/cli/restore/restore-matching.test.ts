import { assignToMembers, candidatesFor, completeSets, matchingSet } from "../../../cli/backups/matching";
import { Snapshot } from "../../../cli/cluster/snapshots";
import { checkOrigin } from "../../../cli/commands/restore/checks";
import { BACKUP_TAG } from "../../../lib/contracts/stack/backup-tag";

/** Snapshots from words such as `zk-1@60`, with the time in minutes. A quote marks a second volume of the machine. */
function snapshots(text: string): Snapshot[] {
  const all = text.split(" ").map((id) => {
    const [volumeId, minutes] = id.split("@");
    const hostname = volumeId.replace("'", "");
    return {
      id,
      volumeId,
      hostname,
      fqdn: `${hostname}.a`,
      time: Number(minutes) * 60_000,
      gibibytes: 20,
      name: "zookeeper",
      cluster: "Z",
    };
  });
  return all.sort((a, b) => b.time - a.time);
}

const ids = (set?: Iterable<Snapshot>) =>
  set &&
  [...set]
    .map(({ id }) => id)
    .sort()
    .join(" ");

test.each([
  ["the newest run", "a@0 b@1 c@2 a@360 b@361 c@362", "a@360 b@361 c@362"],
  ["the previous run while the newest is incomplete", "a@0 b@1 c@2 a@360 b@361", "a@0 b@1 c@2"],
  ["no mix of two hourly runs", "a@0 b@1 c@2 a@60", "a@0 b@1 c@2"],
  ["a slow run", "a@0 b@1 c@2 a@360 b@380 c@410", "a@360 b@380 c@410"],
  ["one snapshot of each member, also if one has two", "a@0 a@1 b@2 c@30", "a@1 b@2 c@30"],
  ["no snapshots of different hours", "a@0 b@90 c@180", undefined],
  ["no three members of five", "a@0 b@1 c@2 d@3 e@4", undefined],
  ["no run with two volumes of one name", "a@0 b@1 c@2 c'@3", undefined],
  ["the replacement of a volume in a later run", "a@0 b@1 c@2 a@360 b@361 c'@362", "a@360 b@361 c'@362"],
])("a set for three members is %s", (_, all, expected) => {
  expect(ids(matchingSet(snapshots(all), 3))).toBe(expected);
});

test("no set takes a member's snapshot from an earlier run", () => {
  expect(completeSets(snapshots("a@0 b@100 c@101 a@130"), 3).map(ids)).toEqual(["a@130 b@100 c@101"]);
});

test("a component gets the snapshots with its prefix, or else those that no other component claims", () => {
  const all = snapshots("zk-1@0 zk-2@0 ci-1@0");
  expect(ids(candidatesFor(all, ["zk-1"], ["ci-1"]))).toBe("zk-1@0 zk-2@0");
  expect(ids(candidatesFor(all, ["node-1", "node-2"], ["ci-1"]))).toBe("zk-1@0 zk-2@0");
  expect(ids(candidatesFor(snapshots("zk-1@0"), ["ci-1"], ["zk-1"]))).toBe("");
});

test("members keep their own snapshot, and new names get the others", () => {
  const assigned = assignToMembers(snapshots("zk-1@0 zk-2@1 zk-3@2"), ["zk-4", "zk-3", "zk-1"]);
  expect([...assigned].map(([name, { hostname }]) => `${name}=${hostname}`)).toEqual(["zk-4=zk-2", "zk-3=zk-3", "zk-1=zk-1"]);
});

test.each([
  ["its own", "zk-1.prod.internal", "Z1", true],
  ["its own from before `backup`", "zk-2.prod.internal", "untagged", true],
  ["another domain's", "zk-1.staging.internal", "untagged", false],
  ["another zone's with the same names", "zk-1.prod.internal", "Z2", false],
])("a deployed component and %s snapshots", (_, fqdn, cluster, isAccepted) => {
  const state = new Map([["volume", { tags: { Name: "zk-1.prod.internal zookeeper", [BACKUP_TAG]: "Z1/zk" } }]]);
  const choice = {
    component: { path: "Zk", resources: { "zk-1": "volume" } },
    snapshots: new Map([["zk-1", { fqdn, cluster }]]),
  };
  const check = (deployed: object) => () => checkOrigin(choice as never, deployed as never);
  if (isAccepted) {
    expect(check(state)).not.toThrow();
  } else {
    expect(check(state)).toThrow("of a different cluster");
  }
  expect(check(new Map())).not.toThrow();
});
