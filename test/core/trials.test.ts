import { TerraformStack } from "cdktf";
import { Construct } from "constructs";
import * as mesos from "../../lib";
import { MISTAKES } from "../support/api/mistakes";
import { Fixtures } from "../support/api/samples";
import { newNetwork, newStack, Synthesized } from "../support/cluster";

const CLASSES = mesos as unknown as Record<string, new (scope: Construct, id: string, props: object) => Construct>;

/** The number of values in all objects that an object leads to. */
function sizeOf(value: unknown, seen = new Set<unknown>()): number {
  if (typeof value !== "object" || value === null || seen.has(value)) {
    return 1;
  }
  seen.add(value);
  const members = Object.values(Object.getOwnPropertyDescriptors(value)).map((each) => each.value);
  const items = Symbol.iterator in value && "size" in value ? [...(value as Iterable<unknown>)] : [];
  return [...members, ...items].reduce((sum: number, each) => sum + sizeOf(each, seen), 1);
}

/** Users' tests go on with a stack after an error. An unknown property fails first, so that the trials have only valid values. */
function expectNoChange(stack: TerraformStack, create: (scope: Construct, unknown: object) => unknown): void {
  // The first synthesis adds locals.
  Synthesized.of(stack);
  const before = Synthesized.of(stack).json;
  const size = sizeOf(stack);
  const scope = new Construct(stack, "Failed");
  scope.node.setContext("mesos-constructs:strictProperties", true);
  expect(() => create(scope, { unknown: 1 })).toThrow(/^[^\n]*unknown does not exist[^\n]*$/);
  stack.node.tryRemoveChild("Failed");
  expect(sizeOf(stack)).toBe(size);
  expect(Synthesized.of(stack).json).toEqual(before);
}

test.each(Object.keys(MISTAKES))("the trials of %s change no other construct", (name) => {
  const fixtures = new Fixtures();
  const props = MISTAKES[name].valid(fixtures);
  expectNoChange(fixtures.stack, (scope, unknown) => new CLASSES[name](scope, "Subject", { ...props, ...unknown }));
});

describe("trials change nothing on shared machines of a closed cluster", () => {
  const stack = newStack();
  new mesos.MachineDefaults(stack, "Defaults", { access: mesos.MachineAccess.systemsManager() });
  const network = newNetwork(stack);
  const [nodes, spare] = ["Nodes", "Spare"].map(
    (id) => new mesos.NodeGroup(stack, id, { network, size: 1, instanceType: "m6i.xlarge" }),
  );
  const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const security = mesos.ClusterSecurity.closed({ parameters: "/closed" });
  const masters = new mesos.MesosMasters(stack, "Masters", { nodes, zooKeeper, security });
  const marathon = new mesos.MarathonService(stack, "Marathon", { masters });

  test.each<[string, object]>([
    ["ZooKeeperEnsemble", { nodes: spare }],
    ["MesosMasters", { nodes: spare, zooKeeper, zkPath: "/other" }],
    ["MesosAgentPool", { masters, nodes: spare }],
    ["MesosAgentPool", { masters, scaling: mesos.AgentScaling.between(1, 2) }],
    ["MetronomeService", { masters, allowedSecrets: { parameterPaths: ["/jobs"] } }],
    ["MesosFramework", { masters, command: ["/usr/bin/scheduler"] }],
    ["TraefikDiscovery", { marathon, nodes: spare }],
    ["MarathonApplication", { marathon, id: "/web", cmd: "serve", secretEnv: { KEY: mesos.Secret.fromParameter("/web/key") } }],
  ])("%s", (name, props) => {
    expectNoChange(stack, (scope, unknown) => new CLASSES[name](scope, "Subject", { ...props, ...unknown }));
  });
});

test("trials take no addresses of a network", () => {
  const fixtures = new Fixtures();
  const props = { network: fixtures.of<mesos.IClusterNetwork>("IClusterNetwork"), size: 200 };
  expect(() => new mesos.NodePool(fixtures.stack, "Wrong", { ...props, monitoring: "yes" as never })).toThrow("monitoring");
  expect(() => new mesos.NodePool(fixtures.stack, "Right", props)).not.toThrow();
});
