import {
  ClusterSecurity,
  ExistingHosts,
  MachineAccess,
  MesosAgentPool,
  MesosMasters,
  OperatingSystem,
  ZooKeeperEnsemble,
} from "../../../lib";
import { FakeCluster } from "../../fakes/operations/fake-cluster";

let cluster: FakeCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
});
afterAll(() => cluster.stop());

test("no agent restarts while a deployment has removed the steps of the voters' hosts from the state", async () => {
  cluster.deploy((stack) => {
    const [agents, nodes] = ["agent", "node"].map((prefix, block) => {
      const hosts = [1, 2, 3].map((number) => ({ hostname: `${prefix}-${number}`, address: `10.0.0.${9 + 3 * block + number}` }));
      const settings = {
        domainName: "example.internal",
        operatingSystem: OperatingSystem.DEBIAN_12,
        access: MachineAccess.ssh({ strictHostKeyChecking: false }),
      };
      return new ExistingHosts(stack, prefix, { hosts, ...settings });
    });
    const masters = new MesosMasters(stack, "Masters", {
      nodes,
      zooKeeper: new ZooKeeperEnsemble(stack, "Zk", { nodes }),
      security: ClusterSecurity.open(),
    });
    new MesosAgentPool(stack, "Agents", { masters, nodes: agents });
  });
  [1, 2, 3].forEach((number) => jest.spyOn(cluster.machine(`node-${number}`), "resources", "get").mockReturnValue([]));
  const { status, stderr } = await cluster.run("restart", "--yes", "mesos-agent", "agent-1");
  expect([status, cluster.events]).toEqual([1, []]);
  expect(stderr).toMatch(/the state lacks the hosts of \S+node, so their deployment is running or has failed; wait for it/);
});
