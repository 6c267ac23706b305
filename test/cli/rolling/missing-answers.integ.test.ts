import { ClusterSecurity, MesosAgentPool, MesosMasters, ZooKeeperEnsemble } from "../../../lib";
import { DriftingCluster } from "../../fakes/operations/drifting-cluster";
import { encodeReport, FakeCluster } from "../../fakes/operations/fake-cluster";
import { newNetwork } from "../../support/cluster";
import { MACHINES } from "../deployed-stack";

let cluster: FakeCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
  cluster.deploy((stack) => {
    const zooKeeper = new ZooKeeperEnsemble(stack, "Zk", { network: newNetwork(stack), ...MACHINES });
    const masters = new MesosMasters(stack, "Masters", { zooKeeper, security: ClusterSecurity.open(), ...MACHINES });
    new MesosAgentPool(stack, "Agents", { masters, size: 1, ...MACHINES });
  });
});
beforeEach(() => cluster.reset());
afterAll(() => cluster.stop());

test("drift repairs agents after the ZooKeeper without which the masters do not answer", async () => {
  const world = new DriftingCluster(cluster).deploy(new Map());
  world.onProgram = async () => encodeReport({ changes: {}, errors: {}, unmanaged: [] });
  const restarts = { "zk-1": "zookeeper", "zk-2": "zookeeper", "agents-0001": "mesos-agent" };
  for (const [hostname, service] of Object.entries(restarts)) {
    world.drift.set(hostname, { differences: [{ kind: "file", name: "/etc/flag", changes: ["edited"], restarts: [service] }] });
  }
  const down = ["zk-1", "zk-2"].map((name) => cluster.machine(name));
  down.forEach(({ broken }) => broken.add("zookeeper"));
  cluster.losesAnswer = (of) => of === "masters" && down.every(({ broken }) => broken.size > 0);
  cluster.onEvent = (event) => down.find(({ hostname }) => event === `repair ${hostname}`)?.broken.clear();
  expect(await cluster.run("drift", "--repair", "--yes")).toMatchObject({ status: 0 });
});

test("a state that becomes empty does not make the machines count as gone", async () => {
  const { machines, terraform } = cluster;
  let pulls = 0;
  terraform.beforeCommand = ({ args }) => void (cluster.machines = args[0] === "state" && ++pulls === 2 ? [] : machines);
  expect((await cluster.run("replace", "--yes", "zk-1")).stderr).toContain("the state of mesos has become empty during this run");
  expect(cluster.events).toEqual([]);
});

test("a state that cannot be read after the apply does not make the next run replace the machine again", async () => {
  const { terraform } = cluster;
  const replacements = () => cluster.events.filter((event) => event.startsWith("replace"));
  terraform.beforeCommand = ({ args }) => {
    if (args[0] === "state" && replacements().length > 0) {
      throw new Error("Connection timed out");
    }
  };
  const { stderr } = await cluster.run("replace", "--yes", "zk-1");

  // The new instance is still booting.
  cluster.machine("zk-1").broken.add("zookeeper");
  cluster.onPause = () => cluster.machine("zk-1").broken.clear();
  terraform.beforeCommand = () => undefined;
  expect(await cluster.run("replace", "--yes", "zk-1")).toMatchObject({ status: 0 });
  expect(replacements()).toEqual(["replace zk-1"]);
  expect(stderr).toContain("zk-1: replaced, but not checked");
});
