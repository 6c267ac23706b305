import { App, TerraformStack } from "cdktf";
import {
  ClusterSecurity,
  JenkinsMesos,
  MachineAccess,
  MachineDefaults,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  NodeGroup,
  Secret,
  TraefikDiscovery,
  ZooKeeperEnsemble,
} from "../../../lib";
import { STAGES_CONTEXT } from "../../../lib/contracts/voters/stages";
import { newNetwork, newStack, Synthesized } from "../../support/cluster";
import { steps } from "../../support/steps/steps";

function withAccess(stack = newStack()) {
  new MachineDefaults(stack, "Defaults", { access: MachineAccess.ssh({ strictHostKeyChecking: false }) });
  return { stack, network: newNetwork(stack) };
}

/** For each step, the machines whose failed boot keeps it from starting. */
function awaitedBoots(stack: TerraformStack): Record<string, string[]> {
  const all = steps(stack);
  const before = (path: string): string[] => all[path].before.flatMap((each) => [each, ...before(each)]);
  const bootsBefore = (path: string) => [...new Set(before(path))].flatMap((each) => /([^/]+)\/boot$/.exec(each)?.[1] ?? []);
  return Object.fromEntries(Object.keys(all).map((path) => [path, bootsBefore(path).sort()]));
}

const recordsIn = (stack: TerraformStack, path: string) =>
  /^MEMBER_RECORDS=(.*)/m.exec(steps(stack)[path].provisioner[0]["remote-exec"].inline[0])?.[1];

test("on shared machines, all boots come before the first drain, and wait for nothing but their own instance and volumes", () => {
  const { stack, network } = withAccess();
  const nodes = new NodeGroup(stack, "Node", { network });
  const masters = new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper: new ZooKeeperEnsemble(stack, "Zk", { nodes }),
    security: ClusterSecurity.open(),
  });
  new MesosAgentPool(stack, "Agents", { nodes, masters });
  const all = ["node-1", "node-2", "node-3"];
  expect(awaitedBoots(stack)).toMatchObject({
    "Node/node-1/rollout/drain": all,
    "Node/node-1/rollout": all,
    "Node/node-3/boot": [],
  });
  const needs = steps(stack)["Node/node-2/boot"].depends_on?.map((address) => address.replace(/.*Node_|_\w{8}$/g, ""));
  expect(needs?.sort()).toEqual(
    ["instance", "mesos-agent-attachment", "mesos-master-attachment", "zookeeper-attachment"].map((id) => `node-2_${id}`),
  );
  expect(recordsIn(stack, "Node/node-2/boot")).toMatch(
    /^\$\{length\(data\.\S+Zk_membership_recorded\S+\.names\) \+ length\(data\.\S+Masters_membership_recorded\S+\.names\)\}$/,
  );
});

test("a drain waits for the boots of the masters, even if the updates of its machines come first", () => {
  const { stack, network } = withAccess();
  const nodes = new NodeGroup(stack, "Zk", { network, size: 1 });
  const masters = new MesosMasters(stack, "Masters", {
    zooKeeper: new ZooKeeperEnsemble(stack, "Ensemble", { nodes }),
    size: 1,
    security: ClusterSecurity.open(),
  });
  new MesosAgentPool(stack, "Agents", { nodes, masters });
  expect(awaitedBoots(stack)["Zk/zk-1/rollout/drain"]).toEqual(["masters-1", "zk-1"]);
});

test("every step of a platform waits for the boots of the voters that it needs", () => {
  const { stack, network } = withAccess();
  const zooKeeper = new ZooKeeperEnsemble(stack, "Zk", { network, size: 1 });
  const masters = new MesosMasters(stack, "Masters", { zooKeeper, size: 1, security: ClusterSecurity.open() });
  new MesosAgentPool(stack, "Agents", { masters, size: 3 });
  new TraefikDiscovery(stack, "Traefik", { marathon: new MarathonService(stack, "Marathon", { masters }), domain: "apps" });
  new JenkinsMesos(stack, "Jenkins", {
    masters,
    administrator: { password: Secret.fromParameter("/password") },
    agentTemplates: [{ label: "java" }],
  });
  const others = Object.entries(awaitedBoots(stack)).filter(([path]) => !/^Zk\/|\/boot$/.test(path));
  expect(others.length).toBeGreaterThan(10);
  expect(others.filter(([, boots]) => !boots.includes("zk-1") || !boots.includes("masters-1"))).toEqual([]);
});

test("a pool of any size has one boot step, for its first machine", () => {
  const { stack, network } = withAccess();
  const masters = new MesosMasters(stack, "Masters", {
    zooKeeper: new ZooKeeperEnsemble(stack, "Zk", { network }),
    security: ClusterSecurity.open(),
  });
  new MesosAgentPool(stack, "Agents", { masters, size: 20 });
  expect(steps(stack)["Agents/Nodes/boot"].for_each).toMatch(/^\$\{\{"agents-0001" = [\w.]+\["agents-0001"\]\}\}$/);
  expect(steps(stack)["Agents/Nodes/rollout-0001/drain"].before).toContain("Agents/Nodes/boot");
});

test("the voters of a resize or a move never count as a new cluster", () => {
  const { stack, network } = withAccess(newStack("mesos", new App({ context: { [STAGES_CONTEXT]: { groups: {} } } })));
  new ZooKeeperEnsemble(stack, "Zk", { network });
  expect(recordsIn(stack, "Zk/Nodes/zk-1/boot")).toBe("unknown");
});

test("the validation of a certificate, which can take over an hour, does not start after a failed boot", () => {
  const { stack, network } = withAccess();
  const zooKeeper = new ZooKeeperEnsemble(stack, "Zk", { network, size: 1 });
  const marathon = new MarathonService(stack, "Marathon", {
    masters: new MesosMasters(stack, "Masters", { zooKeeper, size: 1, security: ClusterSecurity.open() }),
  });
  const publicHttps = { domainName: "apps.example.com", hostedZoneId: "Z1" };
  new TraefikDiscovery(stack, "Traefik", { marathon, size: 1, domain: "apps", publicHttps });
  const [validation] = Object.values(Synthesized.of(stack).json.resource.aws_acm_certificate_validation);
  const boots = (validation.depends_on as string[]).flatMap((address) => /_([a-z]+-1)_boot_/.exec(address)?.[1] ?? []);
  expect(boots.sort()).toEqual(["masters-1", "traefik-1", "zk-1"]);
});
