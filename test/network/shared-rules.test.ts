import { DataAwsSecurityGroup } from "@cdktf/provider-aws/lib/data-aws-security-group";
import { SecurityGroup } from "@cdktf/provider-aws/lib/security-group";
import { Fn, TerraformStack, TerraformVariable } from "cdktf";
import { Construct } from "constructs";
import { Connections, FormerPaths, Port, TraefikDiscovery } from "../../lib";
import { newStack, Synthesized } from "../support/cluster";
import { needsCluster } from "../workloads/needs-cluster";

const PORT = Port.tcp(5432);
const GROUP = "sg-0aaaaaaaaaaaaaaaa";

/** The Terraform addresses of the rules for `PORT`. */
function addressesIn(stack: TerraformStack): string[] {
  const { resource = {} } = Synthesized.of(stack).json;
  return Object.entries(resource)
    .flatMap(([type, blocks]) => Object.entries(blocks).flatMap(([id, rule]) => (rule.from_port === 5432 ? `${type}.${id}` : [])))
    .sort();
}

function cluster() {
  const parts = needsCluster();
  const importGroup = (caller: string, id = GROUP) => Connections.fromSecurityGroupId(parts.stack, `${caller}Group`, id);
  return { ...parts, importGroup, pool: parts.addPool("Agents") };
}

test("the default description of a rule does not depend on its first caller", () => {
  const { stack, addApplication, importGroup } = cluster();
  const { connections } = addApplication("Shop");
  connections.allowTo(importGroup("Shop"), PORT);
  connections.allowToCidr("10.99.0.0/16", PORT);

  const rules = Object.values(Synthesized.of(stack).resources("aws_vpc_security_group_egress_rule"));
  expect(rules.filter((rule) => rule.from_port === PORT.fromPort)).toMatchObject(
    Array(2).fill({ description: "tasks to a server" }),
  );
});

/** Prepares what the callers share, and returns what each of them does. */
type Scenario = (parts: ReturnType<typeof cluster>) => (caller: string) => void;

describe("a shared rule keeps its address if its first caller leaves or is renamed", () => {
  test.each<[string, number, Scenario]>([
    [
      "applications that each import a server's group",
      2,
      ({ addApplication, importGroup }) =>
        (caller) =>
          addApplication(caller).connections.allowTo(importGroup(caller), PORT, caller),
    ],
    [
      "one application that passes a group, and one that imports it",
      2,
      ({ stack, addApplication, importGroup }) => {
        const group = new SecurityGroup(stack, "Db");
        return (caller) =>
          addApplication(caller).connections.allowTo(caller === "Shop" ? group : importGroup(caller, group.id), PORT, caller);
      },
    ],
    [
      "imported clients of Traefik",
      2,
      ({ stack, marathon, importGroup }) => {
        const traefik = new TraefikDiscovery(stack, "Traefik", { marathon, size: 1 });
        return (caller) => traefik.connections.allowFrom(importGroup(caller), PORT, caller);
      },
    ],
    [
      "imports of an external component",
      2,
      ({ stack, pool }) =>
        (caller) =>
          Connections._imported(new Construct(stack, caller), { securityGroupId: GROUP }).allowFrom(pool, PORT, caller),
    ],
    [
      "imports that connect to and from a network",
      2,
      ({ importGroup }) =>
        (caller) => {
          const group = importGroup(caller);
          group.allowToCidr("10.9.0.0/24", PORT, caller);
          group.allowFromCidr("10.9.0.0/24", PORT, caller);
        },
    ],
  ])("%s", (_, count, scenario) => {
    const addressesWith = (...callers: string[]) => {
      const parts = cluster();
      callers.forEach(scenario(parts));
      return addressesIn(parts.stack);
    };

    const shared = addressesWith("Shop", "Report");
    expect(shared).toHaveLength(count);
    expect(addressesWith("Report")).toEqual(shared);
    expect(addressesWith("Store", "Report")).toEqual(shared);
  });
});

test("the rule for a referenced network keeps its address if an earlier network leaves", () => {
  const addressesWith = (...callers: string[]) => {
    const { stack, addApplication } = cluster();
    for (const caller of callers) {
      const { stringValue: address } = new TerraformVariable(stack, `${caller}Server`, {});
      addApplication(caller).connections.allowToCidr(`${address}/32`, PORT, caller);
    }
    return addressesIn(stack);
  };

  expect(addressesWith("Shop", "Report")).toEqual([...addressesWith("Shop"), ...addressesWith("Report")].sort());
});

test("a former path keeps the address of a rule that refers to the user's construct", () => {
  const addressesAt = (id: string) => {
    const stack = newStack();
    FormerPaths.of(stack).add(`test/${id}`, "test/Shop");
    const scope = new Construct(stack, id);
    const { id: groupId } = new DataAwsSecurityGroup(scope, "Found", { name: "db" });
    Connections.fromSecurityGroupId(scope, "Db", groupId).allowFromCidr("10.9.0.0/24", PORT, "office");
    return addressesIn(stack);
  };

  expect(addressesAt("Store")).toEqual([expect.any(String)]);
  expect(addressesAt("Store")).toEqual(addressesAt("Shop"));
});

test("naming a rule leaves the logical IDs of other resources open", () => {
  const stack = newStack();
  const [other, group] = ["Other", "Db"].map((id) => new SecurityGroup(stack, id));
  Connections.fromSecurityGroupId(stack, "Imported", group.id).allowFromCidr("10.9.0.0/24", PORT, "office");
  other.overrideLogicalId("own");

  expect(other.friendlyUniqueId).toBe("own");
});

test("rules move only if their ends can name them, and their callers could differ", () => {
  const { stack, pool, masters, importGroup } = cluster();
  masters.connections.allowFrom(pool, PORT, "components");
  pool.connections.allowToCidr("10.9.0.0/24", PORT, "a literal network");
  importGroup("Computed", Fn.element([GROUP], 0)).allowFrom(pool, PORT, "a computed ID");

  expect(addressesIn(stack)).toHaveLength(5);
  expect(JSON.stringify(Synthesized.of(stack).json.moved)).not.toContain("security_group");
});
