import { SnapshotJson } from "../../../cli/cluster/snapshots";
import {
  AgentScaling,
  ClusterSecurity,
  DataVolumeProps,
  MachineAccess,
  MesosAgentPool,
  MesosMasters,
  Size,
  ZooKeeperEnsemble,
} from "../../../lib";
import { BACKUP_TAG } from "../../../lib/contracts/stack/backup-tag";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { newNetwork } from "../../support/cluster";
import { DATABASE_WARNING } from "./lost-quorum";

const [MASTER, TWIN] = ["aaaaaaaa", "bbbbbbbb"];

let cluster: FakeCluster;
let snapshots: SnapshotJson[];

beforeAll(async () => {
  cluster = await FakeCluster.start();
});
afterAll(() => cluster.stop());

function snapshot(id: string, Name: string, zone: string, fields: Partial<SnapshotJson> = {}): SnapshotJson {
  const Tags = Object.entries({ Name, [BACKUP_TAG]: `${zone}/c8` }).map(([Key, Value]) => ({ Key, Value }));
  return { SnapshotId: `snap-${id}`, VolumeId: `vol-${id}`, StartTime: "2026-03-01T06:00:00Z", VolumeSize: 30, Tags, ...fields };
}

const ensemble = (fields?: Partial<SnapshotJson>, suffix = "") =>
  [1, 2, 3].map((n) => snapshot(`0000000${n}${suffix}`, `zk-${n}.old.internal zookeeper`, "ZOLD", fields));

/** Answers `describe-snapshots` with a filter for IDs or names. */
function describeSnapshots(args: readonly string[]): string | undefined {
  if (args[1] !== "describe-snapshots") {
    return undefined;
  }
  const patterns: string[] = JSON.parse(args[args.indexOf("--filters") + 1])[1].Values;
  const matches = (text?: string) => patterns.some((each) => new RegExp(`^${each.replace("*", ".*")}$`).test(String(text)));
  return JSON.stringify({
    Snapshots: snapshots.filter(({ SnapshotId, Tags }) => matches(SnapshotId) || matches(Tags?.[0].Value)),
  });
}

describe("for a new hardened cluster with different names", () => {
  function synthesize(dataVolume?: DataVolumeProps): void {
    cluster.deploy((stack) => {
      const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", {
        network: newNetwork(stack),
        hostnamePrefix: "node",
        dataVolume,
      });
      const masters = new MesosMasters(stack, "Masters", { zooKeeper, security: ClusterSecurity.closed({ parameters: "/new" }) });
      // It has nothing to restore.
      new MesosAgentPool(stack, "Workers", { masters, scaling: AgentScaling.between(1, 9) });
    });
    Object.assign(cluster, { machines: [], awsOutput: describeSnapshots });
  }

  beforeAll(() => synthesize());
  beforeEach(() => {
    snapshots = [
      ...ensemble(),
      snapshot(MASTER, "master-1.old.internal mesos-master", "ZOLD"),
      snapshot(TWIN, "zk-1.old.internal zookeeper", "ZTWIN"),
    ];
  });

  test("asks for the old domain, and for one of two clusters with that domain", async () => {
    expect(await cluster.run("restore")).toMatchObject({
      status: 1,
      stderr: expect.stringContaining("set --from to the old cluster's domain"),
    });
    expect((await cluster.run("restore", "--from", "old.internal")).stderr).toMatch(
      /several clusters: .*ZTWIN until .*; choose one with --cluster/,
    );
  });

  test("prints the properties, says which component has no set, and warns about new passwords", async () => {
    const { stdout } = await cluster.run("restore", "--from", "old.internal", "--cluster", "ZOLD");
    expect(stdout).toContain(
      [
        "  dataVolume: {",
        "    size: Size.gibibytes(30),",
        "    snapshotIds: {",
        ...[1, 2, 3].map((n) => `      "node-${n}": "snap-0000000${n}", // zk-${n}.old.internal`),
      ].join("\n"),
    );
    expect(stdout).toContain("mesos/Masters needs 3 snapshots of one hour, and those of master-1 form no such set.");
    expect(stdout).toContain("these parameters are newer or missing: /new/zookeeper/mesos.");
  });

  test("warns about databases only if it finds snapshots of ZooKeeper", async () => {
    const search = ["restore", "--from", "old.internal", "--cluster", "ZOLD"];
    expect((await cluster.run(...search)).stdout).toMatch(DATABASE_WARNING);

    snapshots = snapshots.filter(({ SnapshotId }) => SnapshotId === `snap-${MASTER}`);
    expect(await cluster.run(...search, "--member", "master-1")).toMatchObject({
      status: 0,
      stdout: expect.not.stringMatching(DATABASE_WARNING),
    });
  });

  test("gives all members the snapshot of the one that you name", async () => {
    const { stdout } = await cluster.run("restore", "--from", "old.internal", "--cluster", "ZOLD", "--member", "master-1");
    expect(stdout.split(`snap-${MASTER}`)).toHaveLength(4);
  });

  test.each<Partial<SnapshotJson>>([
    { VolumeId: "vol-ffffffff" },
    { VolumeId: "vol-arbitrary" },
    { Description: "[Copied snap-1 from eu-central-1]" },
  ])("finds a set of copies with %j, and keeps their clusters apart", async (fields) => {
    snapshots = [...ensemble(fields), snapshot(TWIN, "zk-1.old.internal zookeeper", "ZTWIN", fields)];
    const { stdout } = await cluster.run("restore", "--from", "old.internal", "--cluster", "ZOLD");
    expect(stdout).toMatch(
      /snap-00000001[^]*snap-00000002[^]*snap-00000003[^]*Warning: the snapshots of mesos\/ZooKeeper are copies/,
    );
  });

  test("forms no set from two backups that were copied together", async () => {
    snapshots = ["a", "b"].flatMap((suffix) => ensemble({ VolumeId: "vol-ffffffff" }, suffix));
    expect(await cluster.run("restore", "--from", "old.internal")).toMatchObject({
      status: 1,
      stderr: expect.stringContaining("needs exactly one copy for each of its 3 members"),
    });
  });

  test.each([
    [TWIN, 30, "mixes different times or clusters"],
    [MASTER, 30, "which has the data of mesos-master"],
    ["00000001", 20, "needs volumes of 30 GiB, got 20"],
  ])("refuses snapshotIds with %s for %d GiB", async (first, size, message) => {
    synthesize({
      size: Size.gibibytes(size),
      snapshotIds: { "node-1": `snap-${first}`, "node-2": "snap-00000002", "node-3": "snap-00000003" },
    });
    expect(await cluster.run("restore")).toMatchObject({ status: 1, stderr: expect.stringContaining(message) });
  });
});

describe("for a deployed component", () => {
  let changes: string[];
  let failing: string | undefined;

  function record(change: string): string {
    if (change === failing) {
      throw new Error("Error: refused");
    }
    changes.push(change);
    return "{}";
  }

  beforeEach(() => {
    [changes, failing, snapshots] = [[], undefined, ensemble()];
    const dataVolume = {
      size: Size.gibibytes(30),
      snapshotIds: { "zk-1": "snap-00000001", "zk-2": "snap-00000002", "zk-3": "snap-00000003" },
    };
    const machines = { access: MachineAccess.ssh({ strictHostKeyChecking: false }), hostnamePrefix: "zk", dataVolume };
    cluster.deploy((stack) => new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), ...machines }));
    cluster.awsOutput = (args) => {
      // The lock asks which voters run, and the fake cluster answers that.
      if (args.some((word) => word.startsWith("Name=subnet-id"))) {
        return undefined;
      }
      if (/^describe-(instances|volumes)$/.test(args[1])) {
        return JSON.stringify(args[args.indexOf("--filters") + 1].replace(/.*=/, "").split(",").slice(0, 1));
      }
      return describeSnapshots(args) ?? (args[0] === "ec2" ? record(args[1]) : undefined);
    };
    cluster.terraform.beforeCommand = ({ args }) => void (args[1] === "rm" && record("state rm"));
  });

  const STEPS = ["terminate-instances", "wait", "create-tags", "delete-tags", "state rm"];

  test("warns about databases before its confirmation", async () => {
    expect((await cluster.run("restore")).stdout).toMatch(DATABASE_WARNING);
    expect(changes).toEqual([]);
  });

  test("waits for the end of the machines before the volumes leave the stack", async () => {
    expect(await cluster.run("restore", "--yes")).toMatchObject({ status: 0, stdout: expect.stringContaining("Deploy") });
    expect(changes).toEqual(STEPS);
  });

  test.each([
    ["wait", "zk-1, zk-2, zk-3: terminated, or still running"],
    ["state rm", "zk-1, zk-2, zk-3: terminated, and their old volumes may still be in the stack"],
  ])("stops if %s fails, and says what it has left", async (step, state) => {
    failing = step;
    const { status, stdout, stderr } = await cluster.run("restore", "--yes");
    expect({ status, advisesDeploy: stdout.includes("Deploy the stack now"), changes }).toEqual({
      status: 1,
      advisesDeploy: false,
      changes: STEPS.slice(0, STEPS.indexOf(step)),
    });
    expect(stderr).toContain(state);
    expect(stderr).toContain("refused; correct this, and run the command again\nNo volume was deleted.");
  });

  test("changes nothing if an apply has replaced a member since the plan", async () => {
    cluster.terraform.beforeCommand = ({ args }) => void (args[0] === "plan" && (cluster.machine("zk-2").instanceId = "i-new"));
    const { status, stderr } = await cluster.run("restore", "--yes");
    expect({ status, changes, stderr }).toEqual({
      status: 1,
      changes: [],
      stderr: expect.stringContaining("was replaced in the meantime"),
    });
  });

  test("keeps a volume that an apply has created while the machines were terminating", async () => {
    const { awsOutput } = cluster;
    cluster.awsOutput = (args) => {
      if (args[1] === "wait") {
        cluster.machine("zk-2").volumeIds.zookeeper = "vol-new";
      }
      return awsOutput?.(args);
    };
    expect(await cluster.run("restore", "--yes")).toMatchObject({ status: 1, stderr: expect.stringContaining("was replaced") });
    expect(changes).toEqual(["terminate-instances", "wait"]);
  });

  test("holds both locks while it terminates the machines, and leaves no parameter", async () => {
    const { awsOutput } = cluster;
    let held: object | undefined;
    cluster.awsOutput = (args) => {
      if (args[1] === "terminate-instances") {
        held = { parameters: cluster.parameters.versions.size, record: cluster.operation.record };
      }
      return awsOutput?.(args);
    };
    expect(await cluster.run("restore", "--yes")).toMatchObject({ status: 0, stderr: expect.not.stringContaining("warning") });
    expect(held).toEqual({ parameters: 1, record: { holder: expect.objectContaining({ command: "restore mesos" }) } });
    expect(cluster.parameters.versions.size).toBe(0);
  });
});
