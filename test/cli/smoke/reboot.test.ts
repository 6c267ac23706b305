import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { deployed } from "../deployed-stack";

let cluster: FakeCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
});
afterAll(() => cluster.stop());

test("reboots the machines that status lists, with the leader last and the agent drained", async () => {
  cluster.deploy(deployed());
  ["node-1", "node-2", "agents-0002"].forEach((name) => (cluster.machine(name).patches.reboot = "a new kernel"));
  expect((await cluster.run("status")).stdout).toMatch(
    /Pending reboots {2}3 machines\n[^]*warning: node-1, node-2: waits for a reboot, for a new kernel\n {2}npx --no-install mesos-constructs reboot\n/,
  );
  expect(await cluster.run("reboot", "--yes")).toMatchObject({
    status: 0,
    stdout: `Step  Machines     Reason
1     node-2       a new kernel
2     node-1       a new kernel  leads Masters, ZooKeeper, Marathon
3     agents-0002  a new kernel  drained first
INTERRUPTION: ZooKeeper, the masters, and Marathon will have no leader during an election. Outside a release, tasks keep running.
Marathon's leader exits whenever it loses its connection to ZooKeeper or the leading master, and starts again by itself.
Rebooted node-1, node-2, agents-0002.
`,
  });
  expect(cluster.events).toEqual([
    ...["stop marathon mesos-master zookeeper on node-2", "reboot node-2"],
    ...["stop marathon mesos-master on node-1", "stop zookeeper on node-1", "reboot node-1"],
    ...["drain agents-0002", "reboot agents-0002", "undrain agents-0002"],
  ]);
  expect((await cluster.run("reboot")).stdout).toBe("No machine needs a reboot.\n");
});
