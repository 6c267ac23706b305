import { App } from "cdktf";
import * as lib from "../../../lib";
import { newNetwork, newStack } from "../../support/cluster";
import { FakeCluster } from "../../support/operations/fake-cluster";
import { ADA, after, run } from "./operated-cluster";

let cluster: FakeCluster;
beforeAll(async () => {
  cluster = await FakeCluster.start();
  cluster.deploy((stack) => {
    const machines = { access: lib.MachineAccess.ssh(), image: lib.MachineImage.ami("ami-1") };
    const network = newNetwork(stack);
    const zk = new lib.NodeGroup(stack, "Zk", { network, size: 3, ...machines });
    const zooKeeper = new lib.ZooKeeperEnsemble(stack, "ZooKeeper", { nodes: zk });
    const main = newStack("main", App.of(stack));
    const nodes = new lib.NodeGroup(main, "Node", { network, size: 3, ...machines });
    const masters = new lib.MesosMasters(main, "Masters", { nodes, zooKeeper });
    const marathon = new lib.MarathonService(main, "Marathon", { masters });
    new lib.MesosAgentPool(main, "Agents", { masters, size: 4, ...machines, docker: lib.DockerEngine.distribution() });
    new lib.TraefikDiscovery(newStack("edge", App.of(stack)), "Traefik", { marathon, ...machines });
  });
});
beforeEach(() => {
  cluster.reset();
  cluster.machines.forEach(({ patches }) => (patches.failingConnections = 0));
});
afterAll(() => cluster.stop());

test("a command with --stack sees the lock", async () => {
  const [first, second] = cluster.machines.filter(({ stack }) => stack === "edge");
  cluster.operation.set({ holder: { ...ADA, command: `reboot ${first.hostname}` } });
  cluster.onPause = () => cluster.operation.set(cluster.operation.record);
  expect(await run(cluster, `reboot ${second.hostname} --stack edge`)).toMatch(/^exit 1[^]*ada@laptop has held the cluster/);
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
