import { join } from "node:path";
import { TerraformStack } from "cdktf";
import { Construct } from "constructs";
import {
  AgentScaling,
  BackupProps,
  ClusterSecurity,
  DefaultSetting,
  MachineAccess,
  MachineDefaults,
  MachineDefaultsProps,
  MarathonApplication,
  MarathonConstraint,
  MarathonRoute,
  MarathonService,
  MesosAgentPool,
  MesosCluster,
  MesosMasters,
  MetronomeService,
  NodeGroup,
  OperatingSystem,
  Secret,
  Size,
  TraefikDiscovery,
  Warnings,
  ZooKeeperEnsemble,
} from "../../lib";
import { WarningId } from "../../lib/core/warning-ids";
import { addFakeMirror } from "../fakes/vendors/fake-mirror";
import { allWarnings, newNetwork, newStack, warningsWithId } from "../support/cluster";
import { temporaryFolder } from "../support/tools";

const folder = temporaryFolder();

/** Only the masters' machines have `access`. */
function cluster(defaults: MachineDefaultsProps = {}, size = 1) {
  const stack = newStack();
  new MachineDefaults(stack, "Defaults", defaults);
  const nodes = new NodeGroup(stack, "Master", { network: newNetwork(stack), size, access: MachineAccess.systemsManager() });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  return { stack, nodes, masters: new MesosMasters(stack, "Masters", { nodes, zooKeeper, security: ClusterSecurity.open() }) };
}

/** The ID of the construct of each warning. */
const warned = (stack: TerraformStack, id: WarningId) => warningsWithId(stack, id).map((warning) => warning.split(/[/:]/)[1]);

test("a first stack with shared machines learns only what it lacks", () => {
  const { stack, nodes, masters } = cluster({}, 3);
  new MesosAgentPool(stack, "Agents", { masters, nodes });
  const marathon = new MarathonService(stack, "Marathon", { masters });
  new MarathonApplication(stack, "Hello", { marathon, id: "/hello", cmd: "serve" });

  expect(allWarnings(stack)).toEqual([expect.stringContaining("as root"), expect.stringContaining("lacks protections")]);
});

test.each([{ alarmActions: [] }, { trial: true }])("a MesosCluster with %j gets no warning", (props) => {
  const stack = newStack();
  const made = new MesosCluster(stack, "Cluster", { name: "prod", ...props });
  made.addApplication("Shop", { cmd: "serve", routes: [{}] });
  made.addJob("Report", { cmd: "report" });

  const sealed = new Construct(made, "Sealed");
  new MachineDefaults(sealed, "Defaults", { ignoreDefaults: [DefaultSetting.ACCESS] });
  new MesosAgentPool(sealed, "Pool", { masters: made.masters });

  expect(allWarnings(stack)).toEqual([]);
});

test("Traefik 1.7 warns unless it is a choice", () => {
  const { stack, masters } = cluster();
  const marathon = new MarathonService(stack, "Marathon", { masters });
  const variants = { implicit: {}, chosen: { binary: { version: "1.7.33" } }, newer: { tcpPorts: [5432] } };
  Object.entries(variants).forEach(([id, props]) => new TraefikDiscovery(stack, id, { marathon, size: 1, domain: id, ...props }));

  expect(warned(stack, "unmaintained-traefik")).toEqual(["implicit"]);
});

test.each<[string[] | undefined, MarathonRoute[] | undefined, string[]]>([
  [undefined, undefined, ["Marathon"]],
  [["vips"], [{}], ["Marathon"]],
  [["task_killing"], [{}], []],
  [undefined, [], []],
])("with the features %j and the routes %j, task_killing is missed in %j", (enableFeatures, routes, expected) => {
  const { stack, masters } = cluster();
  new MesosAgentPool(stack, "Agents", { masters });
  const marathon = new MarathonService(stack, "Marathon", { masters, options: { enableFeatures } });
  for (const name of ["first", "second"]) {
    new TraefikDiscovery(stack, `traefik-${name}`, { marathon, size: 1, domain: name });
    new MarathonApplication(stack, name, { marathon, id: `/${name}`, cmd: "serve", routes });
  }

  expect(warned(stack, "no-task-killing")).toEqual(expected);
});

test("fixed machines without the masters' access warn once, unless they opt out", () => {
  const { stack, masters } = cluster();
  new MesosAgentPool(stack, "Team", { masters });
  new MesosAgentPool(stack, "Reached", { masters, access: MachineAccess.systemsManager() });
  new MesosAgentPool(stack, "Sealed", { masters, ignoreDefaults: [DefaultSetting.ACCESS] });
  new MesosAgentPool(stack, "Spot", { masters, scaling: AgentScaling.between(1, 2) });
  const marathon = new MarathonService(stack, "Marathon", { masters, size: 1 });
  new MetronomeService(stack, "Metronome", { masters, nodes: marathon.nodes });
  new TraefikDiscovery(stack, "Traefik", { marathon, size: 1 });

  expect(warned(stack, "machines-without-access")).toEqual(["Team", "Marathon", "Traefik"]);
});

test("autoscaling pools without a mirror warn once, at the first pool that has not acknowledged it", () => {
  const { stack, masters } = cluster();
  new MesosAgentPool(stack, "Fixed", { masters });
  const [first] = ["A", "B", "C"].map((id) => new MesosAgentPool(stack, id, { masters, scaling: AgentScaling.between(1, 2) }));
  Warnings.of(first).acknowledge("scaling-without-mirror");

  expect(warned(stack, "scaling-without-mirror")).toEqual(["B"]);
});

test("an autoscaling pool with a mirror does not warn", () => {
  const { stack, masters } = cluster();
  new MesosAgentPool(stack, "Spot", { masters, scaling: AgentScaling.between(1, 2) });
  addFakeMirror(stack, join(folder, "lock.json"));

  expect(warned(stack, "scaling-without-mirror")).toEqual([]);
});

test("Ubuntu 22.04 warns once for a cluster", () => {
  const { stack, masters } = cluster({ operatingSystem: OperatingSystem.UBUNTU_22_04 });
  new MesosAgentPool(stack, "Agents", { masters });

  expect(warned(stack, "old-operating-system")).toHaveLength(1);
});

test.each<[BackupProps | undefined, string[]]>([
  [{}, ["Data"]],
  [{ includeAgents: true }, []],
  [{ includeAgents: false }, []],
  [undefined, []],
])("with the backup %j, persistent volumes warn in %j", (backup, expected) => {
  const { stack, masters } = cluster({ backup });
  const authentication = { principal: "marathon", secret: Secret.fromParameter("/marathon") };
  const marathon = new MarathonService(stack, "Marathon", { masters, authentication, options: { mesosRole: "services" } });
  const container = { volumes: [{ containerPath: "data", persistent: { size: Size.gibibytes(1) } }] };
  const database = { marathon, cmd: "store", container, constraints: [MarathonConstraint.like("pool", "Data")] };
  ["one", "two"].forEach((id) => new MarathonApplication(stack, id, { ...database, id: `/${id}` }));
  ["Data", "Web"].forEach((id) => new MesosAgentPool(stack, id, { masters, attributes: { pool: id } }));

  expect(warned(stack, "volumes-without-backups")).toEqual(expected);
});
