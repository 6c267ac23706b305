import { App } from "cdktf";
import * as lib from "../../../lib";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { newNetwork, newStack } from "../../support/cluster";
import { MACHINES } from "../deployed-stack";
import { ADA, after, run } from "./operated-cluster";

let cluster: FakeCluster;
beforeAll(async () => {
  cluster = await FakeCluster.start();
  cluster.deploy((stack) => {
    const network = newNetwork(stack);
    const zk = new lib.NodeGroup(stack, "Zk", { network, size: 3, ...MACHINES });
    const zooKeeper = new lib.ZooKeeperEnsemble(stack, "ZooKeeper", { nodes: zk });
    const main = newStack("main", App.of(stack));
    const nodes = new lib.NodeGroup(main, "Node", { network, size: 3, ...MACHINES });
    const masters = new lib.MesosMasters(main, "Masters", { nodes, zooKeeper, security: lib.ClusterSecurity.open() });
    const marathon = new lib.MarathonService(main, "Marathon", { masters, readyForSecrets: false });
    new lib.MesosAgentPool(main, "Agents", { masters, size: 4, ...MACHINES, docker: lib.DockerEngine.distribution() });
    new lib.TraefikDiscovery(newStack("edge", App.of(stack)), "Traefik", { marathon, ...MACHINES });
  });
});
beforeEach(() => {
  cluster.reset();
  cluster.onScript = undefined;
  cluster.machines.forEach(({ patches }) => (patches.failingConnections = 0));
});
afterAll(() => cluster.stop());

test("a command with --stack sees the lock", async () => {
  const [first, second] = cluster.machines.filter(({ stack }) => stack === "edge");
  cluster.operation.set({ holder: { ...ADA, command: `reboot ${first.hostname}` } });
  cluster.onPause = () => cluster.operation.set(cluster.operation.record);
  expect(await run(cluster, `reboot ${second.hostname} --stack edge`)).toMatch(/^exit 1[^]*ada@laptop has held the lock/);
  expect(cluster.events).toEqual([]);
});

test("a repair with --stack keeps the baseline of the stopped operation", async () => {
  const web = (cluster.applications["/web"] = { healthy: 4, wanted: 4 });
  const zk = cluster.machine("zk-2");
  zk.broken.add("zookeeper");
  after(cluster, "drain agents-0001", () => (web.healthy = 3));
  expect(await run(cluster, "restart docker")).toMatch(/^exit 1/);
  after(cluster, "restart zookeeper on zk-2", () => zk.broken.clear());
  expect(await run(cluster, `restart zookeeper zk-2 --stack ${zk.stack}`)).toMatch(/^exit 0/);
  after(cluster, "drain agents-0002", () => (web.healthy = 2));
  expect(await run(cluster, "restart docker")).toContain("--accept-loss /web");
  expect(web.healthy).toBe(3);
});

test("reboot --upgrade does not stop the last Traefik without a warning", async () => {
  const [first, second] = cluster.machines.filter(({ stack }) => stack === "edge");
  after(cluster, `upgrade ${second.hostname}`, () => first.broken.add("traefik"));
  expect(await run(cluster, `reboot --upgrade ${second.hostname}`)).toContain(`traefik is healthy only on ${second.hostname}`);
  expect(cluster.events).not.toContain(`reboot ${second.hostname}`);
});

test("replace warns before it ends the last Traefik", async () => {
  const [first, second] = cluster.machines.filter(({ stack }) => stack === "edge");
  first.broken.add("traefik");
  const output = await run(cluster, `replace ${second.hostname}`);
  expect(output).toContain("INTERRUPTION: traefik will be down");
});

test("a failover of the masters just before the first step does not erase the baseline", async () => {
  const web = (cluster.applications["/web"] = { healthy: 2, wanted: 2 });
  const agents = cluster.machines.filter(({ hostname }) => hostname.startsWith("agents"));
  let isFailingOver = false;
  cluster.operation.beforeCall = (isWrite) => {
    if (isWrite) {
      cluster.operation.beforeCall = () => undefined;
      // The new leader lists the agents only as recovered_slaves, and Marathon elects a leader.
      isFailingOver = true;
      agents.forEach(({ broken }) => broken.add("mesos-agent"));
    }
  };
  cluster.losesAnswer = (of) => isFailingOver && of === "marathon";
  const recover = () => {
    isFailingOver = false;
    agents.forEach(({ broken }) => broken.delete("mesos-agent"));
  };
  cluster.onPause = recover;
  // drain.py waits for recovered agents.
  cluster.onScript = (_, script) => void (script.includes('"isCommand"') && recover());
  cluster.onEvent = (event) => void (/^drain agents-000[12]/.test(event) && web.healthy--);
  expect(await run(cluster, "reboot agents-0001 agents-0002")).toMatch(/^exit 1/);
  expect(web.healthy).toBe(1);
});

test("a repair with replace --stack keeps the stopped replace", async () => {
  const web = (cluster.applications["/web"] = { healthy: 4, wanted: 4 });
  const zk = cluster.machine("zk-2");
  after(cluster, "drain agents-0001", () => (web.healthy = 3));
  await run(cluster, "replace agents-0001..agents-0004");
  zk.broken.add("zookeeper");
  await run(cluster, `replace zk-2 --stack ${zk.stack}`);
  web.healthy = 4;
  const again = await run(cluster, "replace agents-0001..agents-0004");
  expect(again).toMatch(/^exit 0/);
});
