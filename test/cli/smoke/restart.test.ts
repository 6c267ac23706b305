import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { deployed } from "../deployed-stack";

let cluster: FakeCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
});
afterAll(() => cluster.stop());

test("restarts a service with its own leader last", async () => {
  cluster.deploy(deployed());
  cluster.leaders = { zookeeper: "node-1", "mesos-master": "node-2" };
  cluster.machine("node-3").patches.services = ["zookeeper"];
  expect(await cluster.run("restart", "zookeeper", "--yes")).toMatchObject({
    status: 0,
    stdout: `Step  Machines  Reason
1     node-2    requested
2     node-3    replaced libraries
3     node-1    requested           leads ZooKeeper
INTERRUPTION: ZooKeeper and Marathon will have no leader during an election. Outside a release, tasks keep running.
Marathon's leader exits whenever it loses its connection to ZooKeeper, and starts again by itself.
Restarted zookeeper on node-1, node-2, node-3.
`,
  });
  expect(cluster.events).toEqual(["node-2", "node-3", "node-1"].map((name) => `restart zookeeper on ${name}`));
});
