import { ClusterSecurity, MachineAccess, MachineImage, MesosAgentPool, MesosMasters, ZooKeeperEnsemble } from "../../../lib";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { newNetwork } from "../../support/cluster";

let cluster: FakeCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
});
afterAll(() => cluster.stop());

test("brings a changed secret to the master, and then to a drained agent", async () => {
  cluster.deploy((stack) => {
    const options = { size: 1, access: MachineAccess.ssh({ strictHostKeyChecking: false }), image: MachineImage.ami("ami-1") };
    const zooKeeper = new ZooKeeperEnsemble(stack, "Zk", { network: newNetwork(stack), ...options });
    const security = ClusterSecurity.closed({ parameters: "/c" });
    const masters = new MesosMasters(stack, "Masters", { zooKeeper, nodes: zooKeeper.nodes, security });
    new MesosAgentPool(stack, "Agents", { masters, ...options });
  });
  const { machines, secrets } = cluster;
  await cluster.run("create-secrets", "--new-authority");
  machines.forEach((machine) => secrets.installSecrets(machine));
  const changed = `${secrets.parameters.get("/c/tls/authority")}\n`;
  secrets.parameters.set("/c/tls/authority", changed);
  Object.assign(cluster, { events: [], withoutCheckpoints: ["batch"] });

  const election = expect.stringContaining("INTERRUPTION: The masters will have no leader during an election.");
  expect(await cluster.run("rotate", "--yes")).toMatchObject({ status: 0, stdout: election });
  expect(machines.map((machine) => secrets.filesOf(machine).authority)).toEqual([changed, changed]);
  expect(cluster.events).toEqual(["restart zk-1", ...["drain", "restart", "undrain"].map((event) => `${event} agents-0001`)]);
});
