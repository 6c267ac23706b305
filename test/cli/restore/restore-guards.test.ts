import { Component } from "../../../cli/backups/components";
import { SnapshotJson } from "../../../cli/cluster/snapshots";
import { checkedChoice, checkOrigin, isRestored } from "../../../cli/commands/restore/checks";
import { BACKUP_TAG } from "../../../lib/contracts/stack/backup-tag";

const component = {
  name: "zookeeper",
  gibibytes: 20,
  resources: { "zk-1": "first", "zk-2": "second" },
  snapshotIds: { "zk-1": "snap-1", "zk-2": "snap-2" },
} as unknown as Component;

const tagsOf = (number: number, zone = "Z1") => ({ Name: `zk-${number}.a zookeeper`, [BACKUP_TAG]: `${zone}/zk` });

function snapshot(number: number, fields: Partial<SnapshotJson> = {}): SnapshotJson {
  const Tags = Object.entries(tagsOf(number)).map(([Key, Value]) => ({ Key, Value }));
  return {
    SnapshotId: `snap-${number}`,
    VolumeId: `vol-${number}`,
    StartTime: "2026-03-01T06:00Z",
    VolumeSize: 20,
    Tags,
    ...fields,
  };
}

const choose = (...Snapshots: SnapshotJson[]) => checkedChoice({ json: async () => ({ Snapshots }) } as never, component);

test.each<[Partial<SnapshotJson>, string]>([
  [{ SnapshotId: "snap-3" }, "names snap-2, which is incomplete or does not exist"],
  [{ StartTime: "2026-03-01T07:01Z" }, "mixes different times or clusters"],
  [{ VolumeSize: 21 }, "needs volumes of 21 GiB, got 20"],
])("refuses a set whose second snapshot has %j", (fields, message) =>
  expect(choose(snapshot(1), snapshot(2, fields))).rejects.toThrow(message),
);

test("gives each member its snapshot of the same hour", async () => {
  const { snapshots } = await choose(snapshot(1), snapshot(2, { StartTime: "2026-03-01T07:00Z" }));
  expect(Object.fromEntries([...snapshots].map(([name, { id }]) => [name, id]))).toEqual(component.snapshotIds);
});

test("refuses snapshots if one deployed volume belongs to a different cluster", async () => {
  const choice = await choose(snapshot(1), snapshot(2));
  const state = new Map(Object.entries({ first: { tags: tagsOf(1) }, second: { tags: tagsOf(2, "Z2") } }));
  expect(() => checkOrigin(choice, state)).toThrow("of a different cluster");
});

test("counts a component as restored only if every volume comes from its snapshot", () => {
  const withSecond = (second: object) => new Map(Object.entries({ first: { snapshot_id: "snap-1" }, second: { ...second } }));
  expect(
    [{ snapshot_id: "snap-2" }, { snapshot_id: "snap-1" }, {}].map((each) => isRestored(component, withSecond(each))),
  ).toEqual([true, false, false]);
});
