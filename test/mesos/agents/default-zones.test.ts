import { TerraformStack } from "cdktf";
import {
  AgentScaling,
  ClusterSecurity,
  Launcher,
  MesosAgentPool,
  MesosAgentPoolOptions,
  MesosCluster,
  MesosMasters,
  MesosPackages,
  SynthesizedCluster,
  ZooKeeperEnsemble,
} from "../../../lib";
import { printedAtUpgrade } from "../../marathon/default-clusters";
import { newStack } from "../../support/cluster";
import { emptyStack, newHosts } from "../../support/stacks/hosts";
import { withMasters } from "../clusters";

const domain = { fault_domain: { region: { name: "eu" }, zone: { name: "a" } } };

function withPool(options: MesosAgentPoolOptions, ofMasters: object = {}): TerraformStack {
  const { stack, masters } = withMasters(ofMasters);
  new MesosAgentPool(stack, "Agents", { masters, ...options });
  return stack;
}

const hasZone = (stack: TerraformStack) =>
  SynthesizedCluster.fromStack(stack).machines.some(({ files }) => files.some(({ path }) => path.endsWith("/attributes/zone")));

test.each<[MesosAgentPoolOptions, object, boolean]>([
  [{}, {}, true],
  [{ zoneAware: false }, {}, false],
  [{}, { agentDefaults: { zoneAware: false } }, false],
])("agents with %j, of masters with %j, have their zone: %s", (options, ofMasters, expected) => {
  expect(hasZone(withPool(options, ofMasters))).toBe(expected);
});

test("agents on existing hosts have no zone, and their upgrade does not stop", () => {
  const stack = emptyStack();
  const nodes = newHosts(stack, [1, 2, 3]);
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper, security: ClusterSecurity.open() });
  new MesosAgentPool(stack, "Agents", { masters, nodes });

  expect(hasZone(stack)).toBe(false);
  expect(printedAtUpgrade(stack)).toEqual({});
});

test("agents that are too old for the masters' fault domain name the opt-out", () => {
  const packages = MesosPackages.archive({ version: "1.3.0", url: "https://files.example.com/m.tgz", sha256: "a".repeat(64) });
  const flags = { launcher: Launcher.POSIX };
  expect(() => withPool({ packages, flags }, { flags: { domain } })).toThrow(
    /\[test\/Agents\] packages .* or set `zoneAware: false`/,
  );
  withPool({ packages, flags, zoneAware: false }, { flags: { domain } });
});

describe("the first plan of an older stack", () => {
  const stops = (stack: TerraformStack) => Object.values(printedAtUpgrade(stack)).flat().includes("zoneAware: false");

  test.each<[string, boolean, MesosAgentPoolOptions, object]>([
    ["no choice", true, {}, {}],
    ["a choice", false, { zoneAware: true }, {}],
    ["a choice of the masters", false, {}, { agentDefaults: { zoneAware: true } }],
    ["scaling", false, { scaling: AgentScaling.between(1, 2) }, {}],
    ["the user's own zone", false, { attributes: { zone: "a" } }, {}],
    ["the user's own zone, but a new fault domain", true, { attributes: { zone: "a" } }, { flags: { domain } }],
  ])("with %s stops: %s", (_, expected, options, ofMasters) => {
    expect(stops(withPool(options, ofMasters))).toBe(expected);
  });

  test("does not stop for any pool of a MesosCluster's masters", () => {
    const stack = newStack();
    const { masters } = new MesosCluster(stack, "Cluster", { name: "prod" });
    new MesosAgentPool(stack, "Own", { masters });
    expect(stops(stack)).toBe(false);
  });
});
