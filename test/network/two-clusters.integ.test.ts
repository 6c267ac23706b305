import { Route53Zone } from "@cdktf/provider-aws/lib/route53-zone";
import { App, TerraformStack, Testing } from "cdktf";
import {
  AgentScaling,
  ClusterNetwork,
  ClusterNetworkAttributes,
  ClusterSecurity,
  IClusterNetwork,
  MesosAgentPool,
  MesosMasters,
  NodeGroup,
  ZooKeeperEnsemble,
} from "../../lib";
import { sharedPtrRecords } from "../../lib/network/dns/shared-ptr-records";
import { newNetwork, newStack, Synthesized, warnings } from "../support/cluster";
import { savedDirectory } from "../support/inputs/user-files";
import { evaluate } from "../support/terraform/evaluate";
import { Terraform } from "../support/terraform/terraform";

type Attributes = Partial<ClusterNetworkAttributes>;

const subnet = (cidrBlock: string) => ({
  subnets: [{ subnetId: `subnet-${cidrBlock}`, availabilityZone: "eu-west-1a", cidrBlock }],
});
const SHARED = { sharedPtrDomain: "example.internal" };

function importNetwork(app: App, name: string, attributes: Attributes = {}): IClusterNetwork {
  return ClusterNetwork.fromAttributes(newStack(name, app), "Network", {
    vpcId: "vpc-1",
    cidrBlock: "10.20.0.0/16",
    domainName: `${name}.example.internal`,
    reverseZoneId: "Z1",
    ...subnet("10.20.2.0/23"),
    ...attributes,
  });
}

function addCluster(network: IClusterNetwork, stack = TerraformStack.of(network)): TerraformStack {
  const name = stack.node.id;
  const nodes = new NodeGroup(stack, "Nodes", { network, size: 1, hostnamePrefix: name });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const masters = new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper,
    security: ClusterSecurity.closed({ parameters: `/${name}` }),
  });
  new MesosAgentPool(stack, "Workers", { masters, scaling: AgentScaling.between(1, 5), hostnamePrefix: `${name}-workers` });
  return stack;
}

function recordsOf(network: IClusterNetwork) {
  sharedPtrRecords(network);
  return Synthesized.of(TerraformStack.of(network)).resource("aws_route53_record", "Network/SharedPtr");
}

describe("the wildcard records of two networks", () => {
  const both = (first: Attributes, second: Attributes) => {
    const app = Testing.app();
    return [recordsOf(importNetwork(app, "staging", first)), recordsOf(importNetwork(app, "production", second))];
  };

  test("have the same value and different identifiers, even in one domain", () => {
    const attributes = { ...SHARED, domainName: `${"a".repeat(63)}.${"b".repeat(63)}.internal`, zoneId: "Z2" };
    const [staging, production] = both(attributes, attributes);
    expect(staging).toMatchObject({ records: ["agent.auto-scaling.example.internal"], weighted_routing_policy: { weight: 1 } });
    expect(staging.set_identifier).toHaveLength(128);
    expect(production.records).toEqual(staging.records);
    expect(production.set_identifier).not.toBe(staging.set_identifier);
  });

  test.each<[string, Attributes, Attributes]>([
    ["neither has sharedPtrDomain", {}, {}],
    ["only one has sharedPtrDomain", SHARED, {}],
    ["their sharedPtrDomain differs", SHARED, { sharedPtrDomain: "other.internal" }],
    ["their subnets are in one /24", subnet("10.20.2.0/25"), subnet("10.20.2.128/25")],
  ])("are an error if %s", (_, first, second) => {
    expect(() => both(first, second)).toThrow(
      "[production/Network] sharedPtrDomain must be set, and be the same as in staging/Network",
    );
  });

  test.each<[string, Attributes]>([
    ["subnets", subnet("10.20.4.0/23")],
    ["VPCs", { vpcId: "vpc-2", reverseZoneId: "Z2" }],
  ])("stay simple records in different %s", (_, second) => {
    expect(both({}, second).map((record) => record.set_identifier)).toEqual([undefined, undefined]);
  });
});

test("a new network can share its records too", () => {
  expect(recordsOf(newNetwork(newStack(), SHARED)).records).toEqual(["agent.auto-scaling.example.internal"]);
});

test("sharedPtrDomain must be a domain", () => {
  expect(() => importNetwork(Testing.app(), "staging", { sharedPtrDomain: 'a"b' })).toThrow(
    "sharedPtrDomain must be a lowercase domain",
  );
});

test("a deployed cluster that shares its own domain changes only its wildcard records", () => {
  const [before, after] = [{}, { sharedPtrDomain: "production.example.internal" }].map((attributes) => {
    const { json } = Synthesized.of(addCluster(importNetwork(Testing.app(), "production", attributes)));
    return JSON.stringify(json, (key, value) => (/^Network_SharedPtr_|^aws_route53_records$/.test(key) ? undefined : value));
  });
  expect(JSON.parse(after)).toEqual(JSON.parse(before));
});

describe("a plan refuses to change the name of deployed wildcard records", () => {
  /** The pin, without the records that it waits for. */
  function pinWith(attributes: Attributes) {
    const network = importNetwork(Testing.app(), "staging", attributes);
    sharedPtrRecords(network);
    const { resource, moved } = Synthesized.of(TerraformStack.of(network)).json;
    const [[name, { depends_on: after, ...pin }]] = Object.entries(resource.terraform_data).filter(([, block]) =>
      JSON.stringify(block).includes("set sharedPtrDomain to"),
    );
    expect(after).toEqual([expect.stringMatching(/^aws_route53_record\.Network_SharedPtr_/)]);
    return { resource: { terraform_data: { [name]: pin } }, moved };
  }

  const notice = { triggers_replace: { "IMPACT: keep the property": "example.internal" } };

  test.each([
    ["this version", () => pinWith(SHARED)],
    ["0.6.0", () => ({ resource: { terraform_data: { Network_SharedPtrNotice_75A22CA8: notice } } })],
  ])("after a deployment by %s", async (_, deployed) => {
    const terraform = new Terraform(savedDirectory({}), { environment: (base = process.env) => base });
    const apply = (json: object) => {
      terraform.writeJson(json);
      return terraform.apply();
    };
    await apply(deployed());
    await expect(apply(pinWith({}))).rejects.toThrow(/set\s+sharedPtrDomain\s+to\s+"example.internal"/);
    expect(await apply(pinWith(SHARED))).toContain("0 added, 0 changed, 0 destroyed");
  });
});

test("a plan fails only for wildcard records of its subnets with a different name", () => {
  const network = importNetwork(Testing.app(), "staging", SHARED);
  sharedPtrRecords(network);
  const [check] = Object.values(Synthesized.of(TerraformStack.of(network)).json.data.aws_route53_records);
  const [postcondition] = (check.lifecycle as { postcondition: object[] }).postcondition;
  const set = (block: number, domain: string, type = "PTR") => ({
    name: `\\052.${block}.20.10.in-addr.arpa.`,
    type,
    resource_records: [{ value: `agent.auto-scaling.${domain}` }],
  });
  const zones = {
    empty: null,
    agreeing: [set(2, "example.internal"), set(3, "example.internal.")],
    unrelated: [set(4, "other.internal"), set(2, "other.internal", "TXT")],
    different: [set(2, "example.internal"), set(3, "other.internal")],
  };
  const inZone = (name: string) =>
    JSON.parse(JSON.stringify(postcondition).replaceAll("self.resource_record_sets", `tolist(var.${name})`));
  expect(evaluate(Object.keys(zones).map(inZone), zones)).toMatchObject([
    { condition: true },
    { condition: true },
    { condition: true },
    {
      condition: false,
      error_message: expect.stringMatching(/^\[staging\/Network\] .*, got example.internal; use other.internal$/),
    },
  ]);
  const isRead = (name: string) => new RegExp(String(check.name_regex)).test(name);
  expect([set(2, "").name, "*.2.20.10.in-addr.arpa.", "7.2.20.10.in-addr.arpa."].map(isRead)).toEqual([true, true, false]);
});

describe("the warning about the zone of a different cluster", () => {
  const WARNING = expect.stringContaining(
    "production/Masters: the network's DNS zones come from the stack staging, so this cluster",
  );

  function zoneWarnings(stack: TerraformStack): string[] {
    stack.runAllValidations();
    return warnings(stack).filter((text) => text.includes("DNS zones come from"));
  }

  test("names the cluster that reads it, and not its owner", () => {
    const app = Testing.app();
    const staging = importNetwork(app, "staging", { ...SHARED, reverseZoneId: undefined });
    const production = addCluster(importNetwork(app, "production", { ...SHARED, reverseZoneId: staging.reverseZoneId }));
    expect([addCluster(staging), production].map(zoneWarnings)).toEqual([[], [WARNING]]);
  });

  test("covers the zone of a secondary block, which the first network creates for both", () => {
    const app = Testing.app();
    const attributes = { ...SHARED, ...subnet("100.64.0.0/24"), secondaryCidrBlocks: ["100.64.0.0/16"] };
    addCluster(importNetwork(app, "staging", attributes));
    expect(zoneWarnings(addCluster(importNetwork(app, "production", attributes)))).toEqual([WARNING]);
  });

  test("covers a network of the other cluster's stack, which has the wildcard records", () => {
    const app = Testing.app();
    const network = importNetwork(app, "staging", { zoneId: "Z2" });
    addCluster(network);
    expect(zoneWarnings(addCluster(network, newStack("production", app)))).toEqual([WARNING]);
  });

  test("does not apply to a stack without a cluster", () => {
    const app = Testing.app();
    const { zoneId } = new Route53Zone(newStack("dns", app), "zone", { name: "20.10.in-addr.arpa" });
    expect(zoneWarnings(addCluster(importNetwork(app, "production", { reverseZoneId: zoneId })))).toEqual([]);
  });
});
