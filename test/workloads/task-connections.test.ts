import { DataAwsSecurityGroup } from "@cdktf/provider-aws/lib/data-aws-security-group";
import { SecurityGroup } from "@cdktf/provider-aws/lib/security-group";
import { Testing } from "cdktf";
import { AgentScaling, Connections, Port } from "../../lib";
import { newStack, Synthesized } from "../support/cluster";
import { cycleIn } from "../support/terraform/cycles";
import { needsCluster, withAspects } from "./needs-cluster";

const POSTGRES = Port.tcp(5432);

/** The Terraform addresses of the rules for a port. */
function rules({ json }: Synthesized, direction: "ingress" | "egress", port = 5432): string[] {
  const type = `aws_vpc_security_group_${direction}_rule`;
  return Object.entries(json.resource?.[type] ?? {}).flatMap(([name, rule]) =>
    rule.from_port === port ? `${type}.${name}` : [],
  );
}

function pathsOf({ json }: Synthesized, addresses: string[]): string[] {
  return addresses.map((address) => address.split(".")).map(([type, name]) => json.resource[type][name]["//"].metadata.path);
}

const naming = (...pools: string[]) => pools.map((pool) => expect.stringContaining(`${pool}-to-`));

test("opens a connection on the earlier and later pools that can run a task, before their machines start", () => {
  const { stack, addPool, addApplication } = needsCluster();
  addPool("First");
  addApplication("Shop", { container: { docker: { image: "shop:1" } } }).connections.allowTo(
    new SecurityGroup(stack, "Db"),
    POSTGRES,
    "orders",
  );
  addPool("Later", { scaling: AgentScaling.between(1, 2) });
  addPool("Plain", { docker: undefined });
  addPool("Closed", { dedicated: true });
  addPool("Reserved", { flags: { defaultRole: "builds" } });

  const result = withAspects(stack);
  const [ingress, egress] = [rules(result, "ingress"), rules(result, "egress")];
  const paths = [ingress, egress].map((addresses) => pathsOf(result, addresses));
  expect(paths).toEqual([naming("First", "Later"), naming("First", "Later")]);
  const [group] = Object.values(result.resources("aws_autoscaling_group"));
  expect(group.depends_on).toEqual(expect.arrayContaining([ingress[1], egress[1]]));
  expect(cycleIn(stack)).toBeUndefined();
});

test("keeps one rule at one address while any workload needs it", () => {
  const addresses = (withShop: boolean) => {
    const { stack, addPool, addApplication, addJob } = needsCluster();
    const database = new DataAwsSecurityGroup(stack, "Db", { name: "db" });
    addPool("Agents");
    for (const { connections } of [...(withShop ? [addApplication("Shop")] : []), addJob("Report")]) {
      connections.allowTo(database, POSTGRES, "orders");
      connections.allowToCidr("10.9.0.0/24", POSTGRES, "archive");
    }
    return rules(Synthesized.of(stack), "egress");
  };
  const shared = addresses(true);
  expect(shared).toHaveLength(2);
  expect(addresses(false)).toEqual(shared);
});

test.each(["before", "after"])("keeps only the rule that the user has set on the pool %s", (order) => {
  const { stack, addPool, addApplication } = needsCluster();
  const [database, pool] = [new SecurityGroup(stack, "Db"), addPool("Agents")];
  const calls = [
    () => Connections.fromSecurityGroupId(stack, "Own", database.id).allowFrom(pool, POSTGRES, "own"),
    () => addApplication("Shop").connections.allowTo(database, POSTGRES, "orders"),
  ];
  (order === "before" ? calls : calls.reverse()).forEach((call) => call());

  const result = withAspects(stack);
  expect(pathsOf(result, rules(result, "ingress"))).toEqual([expect.stringContaining("/Own/")]);
  expect(JSON.stringify(result.json)).not.toContain("Db_Clients");
});

test("does not repeat a default outbound rule", () => {
  const { stack, addPool, addApplication } = needsCluster();
  addPool("Agents");
  addApplication("Shop").connections.allowToCidr("0.0.0.0/0", Port.tcp(443), "payments");
  expect(rules(Synthesized.of(stack), "egress", 443).filter((name) => name.includes(".Agents"))).toHaveLength(1);
});

test("puts rules between stacks into the later one", () => {
  const app = Testing.app();
  const [data, main, team] = ["data", "main", "team"].map((id) => newStack(id, app));
  const { addPool, addApplication } = needsCluster(main);
  addPool("Agents");
  const { connections } = addApplication("Shop", {}, team);
  connections.allowTo(new SecurityGroup(data, "Shared"), POSTGRES, "orders");
  connections.allowTo(new SecurityGroup(team, "Own"), POSTGRES, "carts");

  [data, main, team].forEach((stack) => stack.prepareStack());
  expect([data, main, team].map((stack) => rules(Synthesized.of(stack), "ingress").length)).toEqual([0, 1, 1]);
  expect(() => addApplication("Api").connections.allowTo(new SecurityGroup(team, "Late"), POSTGRES, "late")).toThrow(
    "define the security group team/Late/Clients in the stack of main/Agents",
  );
});

test("refuses connections that would have no effect", () => {
  const { stack, addApplication } = needsCluster();
  const { connections } = addApplication("Shop");
  expect(() => connections.allowTo(addApplication("Api") as never, POSTGRES, "api")).toThrow("add it to `dependencies`");
  expect(() => connections.allowTo("sg-1" as never, POSTGRES, "orders")).toThrow("Connections.fromSecurityGroupId()");

  connections.allowTo(new SecurityGroup(stack, "Db", { ingress: [] }), POSTGRES, "orders");
  expect(() => stack.runAllValidations()).toThrow(/require an agent pool that can run it.*must not have `ingress`/s);
});
