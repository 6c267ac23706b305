import { SecurityGroup } from "@cdktf/provider-aws/lib/security-group";
import { VpcSecurityGroupEgressRule } from "@cdktf/provider-aws/lib/vpc-security-group-egress-rule";
import { TerraformStack, TerraformVariable, Testing } from "cdktf";
import { Construct } from "constructs";
import { Connections, Port } from "../../../lib";
import { TaskConnections } from "../../../lib/workloads/needs/task-connections";
import { newStack, Synthesized } from "../../support/cluster";
import { importedCluster, messagesOf } from "./workloads";

const POSTGRES = Port.tcp(5432);

function outboundRules(scope: Construct, description: string): VpcSecurityGroupEgressRule[] {
  const rules = scope.node.root.node.findAll().filter((each) => each instanceof VpcSecurityGroupEgressRule);
  return rules.filter((rule) => rule.descriptionInput === description);
}

/** The paths of the constructs that own these rules, which decide their Terraform addresses. */
const ownersOf = (rules: Construct[]) => rules.map(({ node }) => node.scope?.node.scope?.node.path);

describe("a connection to a network", () => {
  const { stack, addPool, importPool, addWorkload } = importedCluster();
  const pool = addPool("Agents");
  const connections = TaskConnections._of(addWorkload("Shop"));

  test.each([
    ["0.0.0.0/0", "tcp/443", Port.tcp(443), 0],
    ["10.9.0.0/24", "tcp/443", Port.tcp(443), 1],
    ["0.0.0.0/0", "udp/443", Port.udp(443), 1],
    ["0.0.0.0/0", "tcp/442-443", Port.tcpRange(442, 443), 1],
    ["0.0.0.0/0", "tcp/443-444", Port.tcpRange(443, 444), 1],
  ])("%s on %s gets a rule unless the pool has exactly that one", (cidrBlock, name, port, count) => {
    connections.allowToCidr(cidrBlock, port, `${cidrBlock} ${name}`);
    expect(outboundRules(pool, `${cidrBlock} ${name}`)).toHaveLength(count);
  });

  test("is open before a new agent starts", () => {
    importPool("Imported");
    connections.allowToCidr("10.8.0.0/24", POSTGRES, "archive");

    const { resource } = JSON.parse(Testing.synth(stack));
    const [rule] = outboundRules(pool, "archive");
    expect(Object.values(resource.aws_instance)).toMatchObject([
      { depends_on: expect.arrayContaining([`aws_vpc_security_group_egress_rule.${rule.friendlyUniqueId}`]) },
    ]);
  });
});

describe("a connection to a server", () => {
  const { stack, importPool, addWorkload } = importedCluster();
  importPool("Agents");
  const needs = addWorkload("Shop");
  const database = new SecurityGroup(stack, "Db");
  const connections = TaskConnections._of(needs);
  connections.allowTo(database, POSTGRES, "orders");
  connections.allowTo(Connections.fromSecurityGroupId(stack, "Cache", "sg-0aaaaaaaaaaaaaaaa"), Port.tcp(6379), "carts");

  test("names the security group of a resource, or that of `Connections`", () => {
    expect(Object.values(Synthesized.of(stack).resources("aws_vpc_security_group_ingress_rule"))).toMatchObject([
      { description: "orders", from_port: 5432, security_group_id: "${aws_security_group.Db.id}" },
      { description: "carts", from_port: 6379, security_group_id: "sg-0aaaaaaaaaaaaaaaa" },
    ]);
  });
});

describe("with several stacks", () => {
  type Name = "a" | "b" | "c";

  /** Creates the stacks a, b, and c in this order. */
  function appWith(ofWorkload: Name, ofPool: Name) {
    const app = Testing.app();
    const stacks = { a: newStack("a", app), b: newStack("b", app), c: newStack("c", app) };
    const { importPool, addWorkload } = importedCluster({}, stacks[ofPool]);
    importPool("Agents");
    const order = () => Object.values(stacks).flatMap((stack) => stack.dependencies.map((other) => `${stack} after ${other}`));
    return { stacks, order, connections: TaskConnections._of(addWorkload("Shop", {}, stacks[ofWorkload])) };
  }

  test.each<{ workload: Name; pool: Name; server: Name; given?: [Name, Name]; owner: string; order: string[] }>([
    { workload: "a", pool: "a", server: "a", owner: "a/Db/Clients", order: [] },
    { workload: "a", pool: "a", server: "b", owner: "a/Agents", order: ["a after b"] },
    { workload: "c", pool: "b", server: "a", owner: "b/Agents", order: ["b after a"] },
    { workload: "c", pool: "a", server: "b", owner: "b/Db/Clients", order: ["b after a", "c after b"] },
    { workload: "c", pool: "a", server: "b", given: ["a", "b"], owner: "a/Agents", order: ["a after b"] },
    { workload: "c", pool: "b", server: "a", given: ["a", "b"], owner: "a/Db/Clients", order: ["a after b", "c after a"] },
  ])(
    "the rules from a pool in $pool to a server in $server belong to $owner",
    ({ workload, pool, server, given, ...expected }) => {
      const { stacks, order, connections } = appWith(workload, pool);
      if (given !== undefined) {
        stacks[given[0]].addDependency(stacks[given[1]]);
      }
      connections.allowTo(new SecurityGroup(stacks[server], "Db"), POSTGRES, "orders");

      expect(ownersOf(outboundRules(stacks.a, "orders"))).toEqual([expected.owner]);
      expect(order()).toEqual(expected.order);
    },
  );

  const variableOf = (stack: TerraformStack) => new TerraformVariable(stack, "network", {}).stringValue;

  test.each<[string, Name, string, (stack: TerraformStack) => string]>([
    ["a literal", "c", "b/Agents", () => "10.9.0.0/24"],
    ["a reference", "a", "b/Agents", variableOf],
    ["a reference", "c", "c", variableOf],
  ])("the rule for %s network of the stack %s belongs to %s", (_, workload, owner, networkIn) => {
    const { stacks, connections } = appWith(workload, "b");
    connections.allowToCidr(networkIn(stacks[workload]), POSTGRES, "archive");
    expect(ownersOf(outboundRules(stacks.a, "archive"))).toEqual([owner]);
  });
});

describe("without a pool", () => {
  const { stack, addWorkload } = importedCluster();
  const needs = addWorkload("Shop");
  const connections = TaskConnections._of(needs);
  const database = new SecurityGroup(stack, "Db", { ingress: [] });

  test("reports the missing pool once, and a server whose own rules would remove the new ones", () => {
    connections.allowTo(database, POSTGRES, "orders");
    connections.allowTo(database, Port.tcp(6432), "pooled orders");

    expect(messagesOf(needs.scope).errors).toEqual([
      "connections of the application /shop require an agent pool that can run it, and this app has none; " +
        "add a pool, or import each one with MesosAgentPool.fromMesosAgentPoolAttributes() and its `masters`",
    ]);
    expect(messagesOf(database).errors).toEqual([
      "a security group in connections.allowTo() must not have `ingress`, because Terraform would remove the added rules at the next apply; " +
        "define its rules with VpcSecurityGroupIngressRule",
    ]);
  });

  test("checks the network and the description at once", () => {
    expect(() => connections.allowToCidr("10.9.0.0", POSTGRES, "archive")).toThrow("[test/Shop] cidrBlock must");
    expect(() => connections.allowToCidr("10.9.0.0/24", POSTGRES, "café")).toThrow("[test/Shop] description must");
  });

  test("refuses a server that has no security group", () => {
    expect(() => connections.allowTo(new TerraformVariable(stack, "group", {}), POSTGRES, "orders")).toThrow(
      '[test/Shop] other in connections.allowTo() must be a security group, a component, or Connections, got "test/group"; ' +
        "pass the server's SecurityGroup, or use Connections.fromSecurityGroupId()",
    );
  });

  test("refuses the workload of a team", () => {
    const ofTeam = TaskConnections._of(addWorkload("Api", { api: { teamName: "shop" } }));
    expect(() => ofTeam.allowTo(database, POSTGRES, "orders")).toThrow(
      "[test/Api] connections are not available to the team shop, which cannot change security groups; " +
        "ask the platform to call connections.allowTo() of its team",
    );
  });
});
