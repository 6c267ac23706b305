import { TerraformStack } from "cdktf";
import * as mesos from "../../lib";
import { OldDefaults } from "../../lib/migrations/old-defaults";
import { newNetwork, newStack, Synthesized, warnings } from "../support/cluster";

const { ACCESS, BACKUP } = mesos.DefaultSetting;
const SSH = mesos.MachineAccess.ssh({ strictHostKeyChecking: false });

/** ZooKeeper, masters, a fixed pool, and an autoscaling pool, each on its own machines. */
function composed(defaults?: mesos.MachineDefaultsProps, agents: mesos.MachineOptions = {}): TerraformStack {
  const stack = newStack();
  if (defaults !== undefined) {
    new mesos.MachineDefaults(stack, "Defaults", defaults);
  }
  const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), size: 1 });
  const masters = new mesos.MesosMasters(stack, "Masters", { zooKeeper, size: 1, security: mesos.ClusterSecurity.open() });
  new mesos.MesosAgentPool(stack, "Agents", { masters, ...agents });
  new mesos.MesosAgentPool(stack, "Spot", { masters, scaling: mesos.AgentScaling.between(1, 2) });
  return stack;
}

/** A trial, and a pool that joins it from outside. */
function withCluster(machineDefaults?: mesos.MachineDefaultsProps, outer?: mesos.MachineDefaultsProps): TerraformStack {
  const stack = newStack();
  if (outer !== undefined) {
    new mesos.MachineDefaults(stack, "Defaults", outer);
  }
  const { masters } = new mesos.MesosCluster(stack, "Cluster", { name: "prod", trial: true, machineDefaults });
  new mesos.MesosAgentPool(stack, "Joined", { masters });
  return stack;
}

/** The components whose machines a step reaches through Systems Manager, and those whose volumes a policy selects. */
function protectedIn(stack: TerraformStack) {
  const synthesized = Synthesized.of(stack);
  const owners = (type: string, accepts: (path: string, text: string) => boolean) => {
    const found = Object.entries(synthesized.resources(type)).filter(([path, block]) => accepts(path, JSON.stringify(block)));
    return [...new Set(found.map(([path]) => path.split("/Nodes/")[0]))].sort();
  };
  const backedUp = owners("aws_ebs_volume", (_, text) => text.includes("mesos-constructs:backup"));
  expect(owners("aws_dlm_lifecycle_policy", () => true)).toEqual(backedUp);
  return {
    reached: owners(
      "null_resource",
      (path, text) => /\/Nodes\/.*rollout/.test(path) && !text.includes("remote-exec") && !/(drain|active)/.test(path),
    ),
    backedUp,
  };
}

const ALL = ["Agents", "Masters", "ZooKeeper"];
const VOTERS = ["Masters", "ZooKeeper"];

test.each<[string, mesos.MachineDefaultsProps | undefined, mesos.MachineOptions, string[], string[]]>([
  ["no options", undefined, {}, ALL, ALL],
  ["an empty backup", { backup: {} }, { backup: {} }, ALL, ALL],
  ["a backup without agents", { backup: { includeAgents: false } }, {}, ALL, VOTERS],
  ["SSH for the agents", undefined, { access: SSH }, VOTERS, ALL],
  ["agents that ignore access", undefined, { ignoreDefaults: [ACCESS] }, VOTERS, ALL],
  ["agents that ignore backups", undefined, { ignoreDefaults: [BACKUP] }, ALL, VOTERS],
  ["a scope that ignores both", { ignoreDefaults: [ACCESS, BACKUP] }, {}, [], []],
  [
    "values inside that scope",
    { ignoreDefaults: [ACCESS, BACKUP] },
    { access: mesos.MachineAccess.systemsManager(), backup: {} },
    ["Agents"],
    ["Agents"],
  ],
])("access and backups with %s", (_, defaults, agents, reached, backedUp) => {
  expect(protectedIn(composed(defaults, agents))).toEqual({ reached, backedUp });
});

test("machines without data volumes do not warn about the default backup", () => {
  const stack = composed();
  Synthesized.of(stack);
  expect(warnings(stack).filter((warning) => warning.includes("backup"))).toEqual([]);
});

test("machineDefaults turns both off for a cluster, and for the pools that join it", () => {
  expect(protectedIn(withCluster())).toEqual({
    reached: ["Cluster", "Cluster/Agents", "Cluster/Traefik", "Joined"],
    backedUp: ["Cluster", "Cluster/Agents", "Joined"],
  });
  expect(protectedIn(withCluster({ ignoreDefaults: [ACCESS, BACKUP] }))).toEqual({ reached: [], backedUp: [] });
});

describe("the first plan after an upgrade", () => {
  /** The owners of the rows that print a property. */
  const stopsAt = (stack: TerraformStack, start: string) =>
    OldDefaults.of(stack)
      .sources.filter(({ find }) => find().some(({ property }) => property.startsWith(start)))
      .map(({ owner }) => owner.node.id);
  const OPT_OUT = "ignoreDefaults: [DefaultSetting.ACCESS]";

  test.each<[string, () => TerraformStack, string[]]>([
    ["fixed machines that had no access", () => composed(), ["ZooKeeper", "Masters", "Agents"]],
    ["only those", () => composed({ backup: {} }, { access: SSH }), ["ZooKeeper", "Masters"]],
    ["nothing with the opt-out", () => composed({ ignoreDefaults: [ACCESS] }), []],
    ["nothing below a scope with access", () => composed({ access: mesos.MachineAccess.systemsManager() }), []],
    ["nothing in a MesosCluster, or in a pool that joins it", () => withCluster(), []],
  ])("stops for %s", (_, create, owners) => {
    expect(stopsAt(create(), OPT_OUT)).toEqual(owners);
  });

  test("names the user's own group beside a cluster", () => {
    const stack = withCluster();
    new mesos.NodeGroup(stack, "Nodes", { network: newNetwork(stack), size: 1 });
    expect(stopsAt(stack, OPT_OUT)).toEqual(["Nodes"]);
  });

  test.each(["access: ", "backup: "])("prints %sif only an outer scope of a cluster ignores it", (property) => {
    const ignoring = { ignoreDefaults: [ACCESS, BACKUP] };
    expect(stopsAt(withCluster(undefined, ignoring), property)).toEqual(expect.arrayContaining(["Cluster", "Agents", "Joined"]));
    expect(stopsAt(withCluster(ignoring, ignoring), property)).toEqual([]);
    expect(stopsAt(withCluster({ access: SSH, backup: {} }, ignoring), property)).toEqual([]);
  });
});
