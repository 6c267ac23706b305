import { ZooKeeperEnsemble } from "../../../lib";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { newNetwork } from "../../support/cluster";
import { failEachRead } from "../../support/faults/failing-reads";
import { MACHINES } from "../deployed-stack";

const snapshotIds = { "zk-1": "snap-00000001", "zk-2": "snap-00000002", "zk-3": "snap-00000003" };
const EVENTS = ["terminate-instances", "wait", ...[1, 2, 3].flatMap(() => ["create-tags", "delete-tags"]), "rm"];

let cluster: FakeCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
  const machines = {
    ...MACHINES,
    hostnamePrefix: "zk",
  };
  cluster.deploy(
    (stack) => new ZooKeeperEnsemble(stack, "Zk", { network: newNetwork(stack), ...machines, dataVolume: { snapshotIds } }),
  );
});
afterAll(() => cluster.stop());

/** Lets the fake carry a restore. Returns the volumes that scheduled backups still cover. */
function prepare(onEvent: (event: string, effect: () => void) => void): Set<string> {
  cluster.reset();
  const { machines, terraform } = cluster;
  const volumes = machines.map(({ volumeIds }) => volumeIds.zookeeper);
  const tagged = new Set(volumes);
  const setPower = (power: string) => () => machines.forEach((machine) => (machine.power = power));
  cluster.awsOutput = (args) => {
    const effects: Record<string, () => void> = {
      "terminate-instances": setPower("shutting-down"),
      wait: setPower("terminated"),
      "create-tags": () => undefined,
      "delete-tags": () => volumes.filter((id) => args.includes(id)).forEach((id) => tagged.delete(id)),
    };
    const answers: Record<string, object> = {
      "describe-instances": machines.filter(({ power }) => power !== "terminated").map(({ instanceId }) => instanceId),
      "describe-volumes": volumes,
      "describe-snapshots": {
        Snapshots: Object.values(snapshotIds).map((SnapshotId, index) => ({
          SnapshotId,
          VolumeId: volumes[index],
          StartTime: "2026-01-01T00:00:00Z",
          VolumeSize: 1,
        })),
      },
    };
    if (args[1] in effects) {
      onEvent(args[1], effects[args[1]]);
    }
    return args[0] === "ec2" ? JSON.stringify(answers[args[1]] ?? {}) : undefined;
  };
  terraform.beforeCommand = ({ args }) => {
    if (args[1] === "rm") {
      // A deployment would then restore members beside old ones.
      expect(machines.filter(({ power }) => power !== "terminated")).toEqual([]);
      onEvent("rm", () => machines.forEach(({ volumeIds }) => delete volumeIds.zookeeper));
    }
  };
  return tagged;
}

test.each(["a failure", "an interruption"])("restore completes after %s at any event", async (fault) => {
  for (const position of EVENTS.keys()) {
    const events: string[] = [];
    const tagged = prepare((event, effect) => {
      const isHit = events.push(event) === position + 1;
      if (isHit && fault === "a failure") {
        throw new Error("injected");
      }
      effect();
      if (isHit) {
        cluster.interrupt();
      }
    });
    const first = await cluster.run("restore", "--yes", "--force");
    expect({ status: first.status, events }).toEqual({ status: 1, events: EVENTS.slice(0, position + 1) });
    expect(first.stderr).toMatch(/zk-1, zk-2, zk-3: terminated/);
    expect(await cluster.run("restore", "--yes", "--force")).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/Deploy the stack now.*\n.* drift --repair\n/),
    });
    expect(cluster.machines.map(({ power, volumeIds }) => [power, volumeIds])).toEqual([1, 2, 3].map(() => ["terminated", {}]));
    expect([...tagged]).toEqual([]);
  }
});

test("restore completes after a fault at any read", () =>
  failEachRead(cluster, async (read) => {
    const tagged = prepare((_, effect) => effect());
    const first = await read.run("restore", "--yes", "--force");
    // That is Terraform's true answer for a new stack, which has no old members.
    const isNew = read.fault === "empty answer" && read.position === read.sources.indexOf("terraform state");
    const last = first.status === 0 && !isNew ? first : await cluster.run("restore", "--yes", "--force");
    const machines = cluster.machines.map(({ power, volumeIds }) => [power, volumeIds]);
    expect({ status: last.status, machines, tagged: [...tagged] }).toEqual({
      status: 0,
      machines: [1, 2, 3].map(() => ["terminated", {}]),
      tagged: [],
    });
  }));
