import { App, TerraformStack } from "cdktf";
import * as mesos from "../../lib";
import { ReleaseGateInput } from "../../lib/in-place-update/release-gate";
import { newNetwork, newStack } from "../support/cluster";

function platform({ sharesMachines = false, hasAccess = true } = {}) {
  const stack = newStack();
  new mesos.MachineDefaults(stack, "Defaults", { ignoreDefaults: hasAccess ? [] : [mesos.DefaultSetting.ACCESS] });
  const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack) });
  const masters = new mesos.MesosMasters(stack, "Masters", { zooKeeper, nodes: sharesMachines ? zooKeeper.nodes : undefined });
  const agents = new mesos.MesosAgentPool(stack, "Agents", { masters, size: 1 });
  return { stack, zooKeeper, agents, marathon: new mesos.MarathonService(stack, "Marathon", { masters }) };
}

/** The Marathons that the update of a component's first machine asks. */
function askedBy({ nodes }: { nodes: mesos.INodes }): ReleaseGateInput["marathons"] {
  const [, input] = /cat > "\$NEW\/release-gate.json".*\n(.*)/.exec(nodes._machines.builders[0].script().text) ?? [];
  return input === undefined ? [] : JSON.parse(input).marathons;
}

function reporterOf({ nodes }: mesos.MarathonService): unknown {
  const file = nodes._machines.builders[0].config.files.find(({ path }) => path === "/etc/marathon-releases/reporter.json");
  return file && JSON.parse(file.content);
}

test("voters that run Marathon ask it directly, and agents do not ask", () => {
  const { marathon, agents } = platform({ sharesMachines: true });
  const local = { service: "marathon", endpoints: marathon.endpoints };
  expect(askedBy(marathon)).toMatchObject([{ services: ["zookeeper", "mesos-master", "marathon"], local }]);
  expect([askedBy(agents), reporterOf(marathon)]).toEqual([[], undefined]);
});

test("voters on other machines ask a reporter through ZooKeeper", () => {
  const { marathon, zooKeeper } = platform();
  const [{ key, services, local }] = askedBy(zooKeeper);
  expect({ services, local }).toEqual({ services: ["zookeeper"], local: undefined });
  const ensembles = [`zk://${zooKeeper.connectString}`];
  expect(reporterOf(marathon)).toEqual({ key, ensembles, service: "marathon", url: marathon.endpoints[0] });
});

test("machines without rolling updates need no reporter", () => {
  expect(reporterOf(platform({ hasAccess: false }).marathon)).toBeUndefined();
});

test("an update may end only the releases of its own stack", () => {
  const { stack, marathon, zooKeeper } = platform();
  new mesos.MarathonApplication(stack, "Own", { marathon, id: "/own", cmd: "run", timeout: mesos.Duration.minutes(2) });
  new mesos.MarathonApplication(new TerraformStack(App.of(stack), "team"), "Other", { marathon, id: "/other", cmd: "run" });
  expect(askedBy(zooKeeper)[0].timeouts).toEqual({ "/own": 120 });
});

test("an update may not end the release of a database in a folder of its agent", () => {
  const { stack, marathon, zooKeeper } = platform();
  const container = { volumes: [{ hostPath: "/srv/data", containerPath: "/data" }] };
  const pinned = { cmd: "run", container, constraints: [mesos.MarathonConstraint.like("hostname", "agents-0001.*")] };
  const timeout = mesos.Duration.minutes(2);
  new mesos.MarathonApplication(stack, "Pinned", { marathon, id: "/pinned", ...pinned });
  const applications = [
    { id: "/shop/db", ...pinned },
    { id: "/shop/cache", cmd: "run", container },
  ];
  new mesos.MarathonGroup(stack, "Shop", { marathon, id: "/shop", applications, timeout });
  expect(askedBy(zooKeeper)[0].timeouts).toEqual({ "/pinned": null, "/shop": 120, "/shop/db": null });
});
