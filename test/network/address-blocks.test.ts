import { TerraformVariable } from "cdktf";
import { ClusterNetwork, Connections, Port } from "../../lib";
import { allowEgressTo } from "../../lib/frameworks/outside-host";
import { networkContextOf } from "../../lib/network/network-context";
import { newNetwork } from "../support/cluster";
import { list, newStack, resolved, resources } from "./stack";

const secondaryCidrBlocks = ["10.21.0.0/16", "100.64.0.0/20"];

test("a new network associates its secondary blocks with the VPC", () => {
  const stack = newStack();
  const { vpcId } = newNetwork(stack, { secondaryCidrBlocks });
  expect(list(stack, "aws_vpc_ipv4_cidr_block_association")).toEqual(
    secondaryCidrBlocks.map((block) => ({ cidr_block: block, vpc_id: resolved(stack, vpcId) })),
  );
});

test("checks and rules for the whole VPC cover all of its blocks", () => {
  const stack = newStack();
  const context = networkContextOf(newNetwork(stack, { secondaryCidrBlocks }));
  const connections = Connections.fromSecurityGroupId(stack, "Group", "sg-1");
  allowEgressTo(context, connections, { host: "graphite.example.internal" }, Port.tcp(2003), "metrics");
  const blocks = list(stack, "aws_vpc_security_group_egress_rule").map((rule) => rule.cidr_ipv4);
  expect(blocks.sort()).toEqual(["10.20.0.0/16", ...secondaryCidrBlocks]);
  expect(context.cidrBlocks).toEqual(expect.arrayContaining(blocks));
});

test.each([
  [["10.20.128.0/17"], 'must not overlap the block 10.20.0.0/16, got "10.20.128.0/17"'],
  [["10.21.0.0/16", "10.21.0.0/16"], "must not overlap the block 10.21.0.0/16"],
  [["100.64.0.0/10"], "must be an IPv4 network in CIDR notation, from /16 to /28"],
  [["192.168.0.0/16"], "must not be in a different private range than cidrBlock"],
])("rejects the secondary blocks %j", (blocks, message) => {
  expect(() => newNetwork(newStack(), { secondaryCidrBlocks: blocks })).toThrow(`secondaryCidrBlocks ${message}`);
});

test("rejects secondary blocks from a variable", () => {
  const stack = newStack();
  const { listValue } = new TerraformVariable(stack, "blocks", { type: "list(string)" });
  expect(() => newNetwork(stack, { secondaryCidrBlocks: listValue })).toThrow(
    "secondaryCidrBlocks must be a list with a known number of items",
  );
});

test("a new network exposes a public subnet for each zone, after its route to the internet", () => {
  const stack = newStack();
  const { publicSubnetIds } = newNetwork(stack);
  const associations = Object.keys(resources(stack, "aws_route_table_association")).filter((id) => id.includes("Public"));
  expect(associations).toHaveLength(3);
  expect(resolved(stack, publicSubnetIds)).toEqual(associations.map((id) => `\${aws_route_table_association.${id}.subnet_id}`));
});

test("an imported network exposes the public subnets that it gets", () => {
  const network = ClusterNetwork.fromAttributes(newStack(), "Network", {
    vpcId: "vpc-1",
    cidrBlock: "10.20.0.0/16",
    domainName: "example.internal",
    subnets: [{ subnetId: "subnet-1", availabilityZone: "eu-west-1a", cidrBlock: "10.20.0.0/24" }],
    publicSubnetIds: ["subnet-2"],
  });
  expect(network.publicSubnetIds).toEqual(["subnet-2"]);
});
