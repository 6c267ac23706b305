import { TerraformStack } from "cdktf";
import {
  ClusterNetwork,
  MachineContent,
  MachineOptions,
  NodeGroup,
  NodePool,
  TraefikDiscovery,
  ZooKeeperEnsemble,
} from "../../../lib";
import { OldDefaults } from "../../../lib/migrations/old-defaults";
import { newNetwork, newStack, Synthesized } from "../../support/cluster";

const addContent = (nodes: NodeGroup | NodePool, id = "Mine") =>
  new MachineContent(nodes, id, { nodes, packages: [{ name: "jq" }] });

function resolveOn(nodes: NodeGroup): void {
  const attributes = { domain: "apps", addresses: ["10.20.0.9"], securityGroupId: "sg-1" };
  TraefikDiscovery.fromTraefikDiscoveryAttributes(nodes, "Traefik", attributes).resolveOn(nodes);
}

/** The groups of the only interface, such as `Nodes_Outbound`. */
function groupsIn(stack: TerraformStack): string[] {
  const [{ security_groups: groups }] = Object.values(Synthesized.of(stack).resources("aws_network_interface"));
  return (groups as string[]).map((id) => /\.(\w+)_\w+\.id/.exec(id)?.[1] ?? id);
}

function stackWith(options: MachineOptions, add: (nodes: NodeGroup) => unknown): TerraformStack {
  const stack = newStack();
  add(new NodeGroup(stack, "Nodes", { network: newNetwork(stack), size: 1, ...options }));
  return stack;
}

const addZooKeeper = (nodes: NodeGroup) => new ZooKeeperEnsemble(nodes, "Zk", { nodes });

test.each<[string, MachineOptions, (nodes: NodeGroup) => unknown, string[]]>([
  ["nothing", {}, () => undefined, ["Nodes_Outbound"]],
  ["two contents", {}, (nodes) => [addContent(nodes), addContent(nodes, "Other")], ["Nodes_Outbound"]],
  ["resolveOn()", {}, resolveOn, ["Nodes_Outbound"]],
  ["content and sshCidrs", { keyName: "ops", sshCidrs: ["10.1.0.0/16"] }, addContent, ["Nodes_Ssh", "Nodes_Outbound"]],
  ["content and securityGroupIds", { securityGroupIds: ["sg-2"] }, addContent, ["sg-2"]],
  ["the connections of a content", {}, (nodes) => addContent(nodes).connections, ["Nodes_Mine_SecurityGroup"]],
  ["content and a later component", {}, (nodes) => [addContent(nodes), addZooKeeper(nodes)], ["Nodes_Zk_SecurityGroup"]],
])("machines with %s have one group with outbound rules", (_, options, add, expected) => {
  expect(groupsIn(stackWith(options, add))).toEqual(expected);
});

test("so has a pool", () => {
  const stack = newStack();
  addContent(new NodePool(stack, "Nodes", { network: newNetwork(stack), size: 1 }));
  expect(groupsIn(stack)).toEqual(["Nodes_Outbound"]);
});

test("the instance waits for the rules, which include the proxy", () => {
  const synthesized = Synthesized.of(stackWith({ proxy: { url: "http://10.1.0.1:3128" } }, addContent));
  const rules = Object.values(synthesized.resources("aws_vpc_security_group_egress_rule"));
  expect(rules.map((rule) => rule.to_port)).toEqual([80, 443, 3128]);

  const [instance] = Object.values(synthesized.resources("aws_instance"));
  expect((instance.depends_on as string[]).filter((address) => address.includes("Outbound"))).toHaveLength(3);
});

test("a component leaves no trace of the group", () => {
  expect(JSON.stringify(Synthesized.of(stackWith({}, addZooKeeper)).json)).not.toContain("Nodes_Outbound");
});

test("an upgrade stops for machines that had the default group of an imported VPC", () => {
  const stack = newStack();
  const imported = ClusterNetwork.fromAttributes(stack, "Imported", {
    vpcId: "vpc-1",
    cidrBlock: "10.30.0.0/16",
    domainName: "imported.internal",
    subnets: [{ subnetId: "subnet-1", availabilityZone: "eu-west-1a", cidrBlock: "10.30.0.0/24" }],
  });
  new NodeGroup(stack, "Bare", { network: imported, size: 1 });
  addZooKeeper(new NodeGroup(stack, "Used", { network: imported, size: 1 }));
  new NodeGroup(stack, "Closed", { network: newNetwork(stack), size: 1 });

  const stopped = OldDefaults.of(stack).sources.filter(({ find }) =>
    find().some(({ property }) => property.startsWith("securityGroupIds")),
  );
  expect(stopped.map(({ owner }) => owner.node.id)).toEqual(["Bare"]);
});
