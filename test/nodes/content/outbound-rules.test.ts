import { MachineContent, MachineOptions, NodeGroup, NodePool, TraefikDiscovery, ZooKeeperEnsemble } from "../../../lib";
import { newNetwork, newStack, warnings } from "../../support/cluster";

const WARNING = expect.stringMatching(/^test\/Nodes: .*no security group with outbound rules.*; set securityGroupIds/);

const addContent = (nodes: NodeGroup | NodePool, id = "Mine") =>
  new MachineContent(nodes, id, { nodes, packages: [{ name: "jq" }] });

function resolveOn(nodes: NodeGroup): void {
  const attributes = { domain: "apps", addresses: ["10.20.0.9"], securityGroupId: "sg-1" };
  TraefikDiscovery.fromTraefikDiscoveryAttributes(nodes, "Traefik", attributes).resolveOn(nodes);
}

test.each<[string, MachineOptions, (nodes: NodeGroup) => unknown, unknown[]]>([
  ["two contents", {}, (nodes) => [addContent(nodes), addContent(nodes, "Other")], [WARNING]],
  ["resolveOn()", {}, resolveOn, [WARNING]],
  ["content and sshCidrs", { keyName: "ops", sshCidrs: ["10.1.0.0/16"] }, addContent, [WARNING]],
  ["content and securityGroupIds", { securityGroupIds: ["sg-2"] }, addContent, []],
  ["the connections of a content", {}, (nodes) => addContent(nodes).connections, []],
  ["content and a later component", {}, (nodes) => [addContent(nodes), new ZooKeeperEnsemble(nodes, "Zk", { nodes })], []],
  ["no content", {}, () => undefined, []],
])("checks the outbound rules of machines with %s", (_, options, add, expected) => {
  const stack = newStack();
  add(new NodeGroup(stack, "Nodes", { network: newNetwork(stack), ...options }));
  stack.runAllValidations();
  expect(warnings(stack)).toEqual(expected);
});

test("checks the outbound rules of a pool", () => {
  const stack = newStack();
  addContent(new NodePool(stack, "Nodes", { network: newNetwork(stack), size: 1 }));
  stack.runAllValidations();
  expect(warnings(stack)).toEqual([WARNING]);
});
