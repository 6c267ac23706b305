import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { FakeVolumes } from "../../fakes/operations/fake-volumes";
import { deployed } from "../deployed-stack";
import { RESTORE, SERVICES, statusOf } from "./lost-quorum";

const OTHERS = ["node-2", "node-3"];
const HOUR = 3600_000;
let cluster: FakeCluster;
let volumes: FakeVolumes;
beforeAll(async () => {
  cluster = await FakeCluster.start();
  cluster.deploy(deployed({ agents: { size: 1 }, backup: {} }));
});
beforeEach(() => {
  cluster.reset();
  volumes = new FakeVolumes(cluster);
});
afterAll(() => cluster.stop());
const run = (command: string) => cluster.run(...command.split(" "), "--yes");
function after(wanted: RegExp, action: () => void): void {
  cluster.onEvent = (event) => {
    if (wanted.test(event)) {
      cluster.onEvent = () => undefined;
      action();
    }
  };
}

const choices = async () => (await statusOf(cluster)).recovery?.steps[0].choices ?? [];
const own = (command = "") => command.replace(/^.*mesos-constructs /, "");

/** ZooKeeper works on two members, and the stopped node-1 can have better data. The masters have survived only on node-2. */
function suspectZooKeeperAndLoseMasters(): void {
  Object.assign(volumes.volumeOf("node-1", "zookeeper"), { position: [5, 5, 100], created: 0, began: HOUR });
  volumes.volumeOf("node-2", "mesos-master").written = 1;
  volumes.backUp(...SERVICES);
  for (const name of OTHERS) {
    Object.assign(volumes.volumeOf(name, "zookeeper"), { position: [1, 1, 900], created: 48 * HOUR, began: 49 * HOUR });
  }
  cluster.machine("node-1").power = "stopped";
  volumes.volumes.delete(cluster.machine("node-1").volumeIds["mesos-master"]);
  volumes.volumeOf("node-3", "mesos-master").position = null;
}

test("the data of a working ZooKeeper that the user keeps cannot lose an election", async () => {
  suspectZooKeeperAndLoseMasters();
  const [keep] = await choices();
  const refused = await run(own(keep.command));
  expect(refused).toMatchObject({ status: 1, stderr: expect.stringMatching(/data of node-1; .* delete that volume/) });
  expect(cluster.events).toEqual([]);

  cluster.machine("node-1").power = "terminated";
  volumes.volumes.delete(cluster.machine("node-1").volumeIds.zookeeper);
  expect(await run(own(keep.command))).toMatchObject({ status: 0 });
  expect(cluster.events.filter((event) => event.startsWith("replace"))).toEqual([
    "replace node-3",
    "replace node-1 with a volume",
  ]);
  expect(volumes.positions("zookeeper").slice(1)).toEqual(Array(2).fill([1, 1, 900]));
});

test("status's command to discard an empty ensemble discards it", async () => {
  suspectZooKeeperAndLoseMasters();
  const all = await choices();
  expect(await run(own(all[1].command))).toMatchObject({ status: 0 });
  expect(volumes.positions("zookeeper")).toEqual(Array(3).fill([5, 5, 100]));
});

test("status's command finishes an interrupted --backup zookeeper --survivor node-1", async () => {
  volumes.volumeOf("node-1", "mesos-master").written = 1;
  volumes.backUp(...SERVICES);
  volumes.destroy(...OTHERS);
  after(/^terminate/, () => {
    throw new Error("RequestLimitExceeded");
  });
  await run(`${RESTORE} --backup zookeeper --survivor node-1`);
  const all = await choices();
  const second = await run(own(all[1].command));
  expect(second.status).toBe(0);
});

test("--backup mesos-master is not ignored beside a loss of ZooKeeper", async () => {
  volumes.backUp(...SERVICES);
  OTHERS.forEach((name) => {
    cluster.machine(name).power = "terminated";
    volumes.volumes.delete(cluster.machine(name).volumeIds.zookeeper);
  });
  const result = await run(`${RESTORE} --backup zookeeper --backup mesos-master`);
  expect(result).toMatchObject({ status: 1, stderr: expect.stringContaining("has lost its data, got mesos-master") });
});
