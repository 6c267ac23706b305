import { Fn, Token, type TerraformElement, type TerraformStack } from "cdktf";
import type { IConstruct } from "constructs";
import { ClusterNetwork, type ClusterNetworkAttributes, type ClusterNetworkProps } from "../../lib/network";
import { Synthesized } from "../support/cluster";
import { list, newStack, only, resolved, resources } from "./stack";

const PROPS: ClusterNetworkProps = {
  cidrBlock: "10.20.0.0/16",
  availabilityZones: ["eu-west-1a", "eu-west-1b", "eu-west-1c"],
  domainName: "mesos.example.internal",
};

const ATTRIBUTES: ClusterNetworkAttributes = {
  vpcId: "vpc-1",
  cidrBlock: "10.10.0.0/16",
  domainName: "example.internal",
  subnets: [
    { subnetId: "subnet-a", availabilityZone: "eu-west-1a", cidrBlock: "10.10.0.0/24" },
    { subnetId: "subnet-b", availabilityZone: "eu-west-1b", cidrBlock: "10.10.1.0/24" },
    { subnetId: "subnet-c", availabilityZone: "eu-west-1c", cidrBlock: "10.10.2.0/24" },
  ],
};

const aToken = () => Token.asString(Fn.upper("x"));
const create = (props: Partial<ClusterNetworkProps> = {}, stack: TerraformStack = newStack()) => {
  const network = new ClusterNetwork(stack, "Network", { ...PROPS, ...props });
  return { stack, network };
};
const importNetwork = (
  attributes: Partial<ClusterNetworkAttributes> = {},
  stack: TerraformStack = newStack(),
  id = "Network",
) => {
  const network = ClusterNetwork.fromAttributes(stack, id, { ...ATTRIBUTES, ...attributes });
  return { stack, network };
};

describe("a new network", () => {
  test("has the properties of its subnets and zones", () => {
    const { network } = create();
    expect(network).toMatchObject(PROPS);
    expect(network.subnetCidrBlocks).toEqual(["10.20.0.0/20", "10.20.16.0/20", "10.20.32.0/20"]);
    expect(network.subnetIds).toHaveLength(3);
    expect(
      [...network.subnetIds, network.vpcId, network.zoneId, network.reverseZoneId].every((id) => Token.isUnresolved(id)),
    ).toBe(true);
  });

  test("has a VPC that resolves private zones", () => {
    expect(only(create().stack, "aws_vpc")).toMatchObject({
      cidr_block: "10.20.0.0/16",
      enable_dns_support: true,
      enable_dns_hostnames: true,
    });
  });

  test("has a private and a public subnet in each zone, without public addresses", () => {
    const subnets = list(create().stack, "aws_subnet");
    const named = subnets.map(
      (subnet) => `${(subnet.tags as { Name: string }).Name}: ${subnet.availability_zone} ${subnet.cidr_block}`,
    );
    expect(named.sort()).toEqual([
      "mesos.example.internal private eu-west-1a: eu-west-1a 10.20.0.0/20",
      "mesos.example.internal private eu-west-1b: eu-west-1b 10.20.16.0/20",
      "mesos.example.internal private eu-west-1c: eu-west-1c 10.20.32.0/20",
      "mesos.example.internal public eu-west-1a: eu-west-1a 10.20.128.0/20",
      "mesos.example.internal public eu-west-1b: eu-west-1b 10.20.144.0/20",
      "mesos.example.internal public eu-west-1c: eu-west-1c 10.20.160.0/20",
    ]);
    expect(subnets.filter((subnet) => "map_public_ip_on_launch" in subnet)).toEqual([]);
  });

  test("routes outbound traffic through the NAT gateway in the same zone", () => {
    const { stack, network } = create({ availabilityZones: ["eu-west-1a", "eu-west-1b"] });
    const routes = resources(stack, "aws_route");
    const associations = resources(stack, "aws_route_table_association");
    const gateways = resources(stack, "aws_nat_gateway");
    const subnets = resources(stack, "aws_subnet");
    for (const zone of ["eu-west-1a", "eu-west-1b"]) {
      const child = (id: string) =>
        String(stack.getLogicalId(network.node.findChild(zone).node.findChild(id) as TerraformElement));
      const [route, association, gateway] = ["PrivateRoute", "PrivateRoutes", "NatGateway"].map(child);
      expect(associations[association].subnet_id).toBe(`\${aws_subnet.${child("PrivateSubnet")}.id}`);
      expect(associations[association].route_table_id).toBe(`\${aws_route.${route}.route_table_id}`);
      expect(routes[route]).toMatchObject({
        destination_cidr_block: "0.0.0.0/0",
        route_table_id: `\${aws_route_table.${child("PrivateRouteTable")}.id}`,
        nat_gateway_id: `\${aws_nat_gateway.${gateway}.id}`,
      });
      expect(gateways[gateway].subnet_id).toBe(`\${aws_subnet.${child("PublicSubnet")}.id}`);
      expect(subnets[child("PublicSubnet")].availability_zone).toBe(zone);
      expect(subnets[child("PrivateSubnet")].availability_zone).toBe(zone);
    }
    const toInternet = Object.values(routes).filter((route) => "gateway_id" in route);
    expect(toInternet).toHaveLength(1);
    expect(only(stack, "aws_internet_gateway")).toBeDefined();
  });

  test("provides private subnets after their NAT route and DHCP options", () => {
    const { stack, network } = create({ availabilityZones: ["eu-west-1a"] });
    const [association] = Object.entries(resources(stack, "aws_route_table_association")).filter(([id]) =>
      id.includes("PrivateRoutes"),
    );
    expect(resolved(stack, network.subnetIds)).toEqual([`\${aws_route_table_association.${association[0]}.subnet_id}`]);
    const types = ["aws_vpc_dhcp_options_association", "aws_vpc_endpoint"];
    expect(association[1].depends_on).toEqual(types.map((type) => `${type}.${Object.keys(resources(stack, type))[0]}`));
  });

  test("creates a NAT gateway after its route to the internet", () => {
    const { stack, network } = create({ availabilityZones: ["eu-west-1a"] });
    const zone = network.node.findChild("eu-west-1a").node;
    const idOf = (child: IConstruct) => String(stack.getLogicalId(child as TerraformElement));
    const toInternet = `aws_route.${idOf(network.node.findChild("PublicRoute"))}`;
    const publicRoutes = idOf(zone.findChild("PublicRoutes"));
    expect(resources(stack, "aws_route_table_association")[publicRoutes]).toEqual({
      subnet_id: `\${aws_subnet.${idOf(zone.findChild("PublicSubnet"))}.id}`,
      route_table_id: `\${${toInternet}.route_table_id}`,
    });
    expect(only(stack, "aws_nat_gateway").depends_on).toEqual([`aws_route_table_association.${publicRoutes}`]);
    expect(only(stack, "aws_nat_gateway").allocation_id).toBe(`\${aws_eip.${idOf(zone.findChild("NatAddress"))}.allocation_id}`);
    expect(only(stack, "aws_eip")).toMatchObject({ domain: "vpc", depends_on: [toInternet] });
  });

  test("sets the domain name and the resolver with DHCP", () => {
    const { stack } = create();
    expect(only(stack, "aws_vpc_dhcp_options")).toMatchObject({
      domain_name: "mesos.example.internal",
      domain_name_servers: ["AmazonProvidedDNS"],
    });
    const [id] = Object.keys(resources(stack, "aws_vpc_dhcp_options"));
    expect(only(stack, "aws_vpc_dhcp_options_association").dhcp_options_id).toBe(`\${aws_vpc_dhcp_options.${id}.id}`);
  });

  test("has private zones for A and PTR records", () => {
    const { stack, network } = create();
    const [vpc] = Object.keys(resources(stack, "aws_vpc"));
    const zones = resources(stack, "aws_route53_zone");
    const [forward, reverse] = [network.zoneId, network.reverseZoneId].map((id) => {
      const [, logicalId] = /^\$\{aws_route53_zone\.(.+)\.zone_id\}$/.exec(resolved(stack, id)) ?? [];
      return zones[logicalId];
    });
    expect(forward).toMatchObject({ name: "mesos.example.internal", vpc: [{ vpc_id: `\${aws_vpc.${vpc}.id}` }] });
    expect(reverse).toMatchObject({ name: "20.10.in-addr.arpa", vpc: [{ vpc_id: `\${aws_vpc.${vpc}.id}` }] });
    expect(Object.keys(zones)).toHaveLength(2);
  });

  test("removes the rules of the default security group", () => {
    const group = only(create().stack, "aws_default_security_group");
    expect([group.ingress, group.egress]).toEqual([undefined, undefined]);
  });

  test("tags all resources", () => {
    const { stack } = create({ tags: { team: "data", Name: "not this" } });
    const untagged = ["aws_route", "aws_route_table_association", "aws_vpc_dhcp_options_association"];
    stack.prepareStack();
    const types = [
      ...new Set(
        stack.node.findAll().flatMap((child) => ("terraformResourceType" in child ? [String(child.terraformResourceType)] : [])),
      ),
    ];
    const taggable = types.filter((type) => type in Synthesized.of(stack).json.resource && !untagged.includes(type));
    expect(taggable).toHaveLength(10);
    for (const tags of taggable.flatMap((type) => list(stack, type).map((resource) => resource.tags))) {
      expect(tags).toMatchObject({ team: "data", Name: expect.stringMatching(/^(mesos\.example|20\.10\.in-addr\.arpa)/) });
    }
  });

  test("keeps subnets when a zone is added at the end", () => {
    const before = resources(create({ availabilityZones: ["eu-west-1a", "eu-west-1b"] }).stack, "aws_subnet");
    const after = resources(create().stack, "aws_subnet");
    expect(after).toMatchObject(before);
    expect(Object.keys(after)).toHaveLength(6);
  });

  test("can have 8 zones, which use the whole block", () => {
    const zones = [..."abcdefgh"].map((letter) => `eu-west-1${letter}`);
    const blocks = list(create({ availabilityZones: zones, cidrBlock: "10.20.3.0/24" }).stack, "aws_subnet").map(
      (subnet) => subnet.cidr_block,
    );
    expect(new Set(blocks).size).toBe(16);
    expect(blocks).toContain("10.20.3.240/28");
  });
});

describe("a new network is an error if", () => {
  const message = (props: Partial<ClusterNetworkProps>) => expect(() => create(props));

  test("cidrBlock is a Terraform reference", () => {
    message({ cidrBlock: aToken() }).toThrow(
      '[stack/Network] cidrBlock must be an IPv4 network in CIDR notation, from /16 to /24, got "<token>"',
    );
  });

  test.each([
    ["10.20.0.0/15", "10.20.0.0/16"],
    ["10.20.0.0/25", "10.20.0.0/24"],
    ["10.20.1.0/16", "10.20.0.0/16"],
    ["10.20.0.0", "10.20.0.0/24"],
  ])("cidrBlock is %s, and suggests a valid block", (cidrBlock, suggestion) => {
    message({ cidrBlock }).toThrow(`[stack/Network] cidrBlock must be an IPv4 network in CIDR notation, from /16 to /24`);
    message({ cidrBlock }).toThrow(`got "${cidrBlock}"; use ${suggestion}`);
    expect(create({ cidrBlock: suggestion }).network.subnetIds).toHaveLength(3);
  });

  test("domainName is a Terraform reference", () => {
    message({ domainName: aToken() }).toThrow(/^\[stack\/Network\] domainName must be a lowercase domain name .*, got "<token>"/);
  });

  test.each([
    "",
    "mesos..internal",
    "mesos.internal.",
    ".internal",
    "mesos_1.internal",
    "-a.internal",
    "a-.internal",
    "a b",
    "Mesos.internal",
    `${"a".repeat(64)}.internal`,
  ])("domainName is %p", (domainName) => {
    message({ domainName }).toThrow(
      `[stack/Network] domainName must be a lowercase domain name of at most 189 characters, without a dot at the end, got "${domainName}"`,
    );
  });

  test("domainName is too long for host names", () => {
    const label = "a".repeat(62);
    create({ domainName: `${label}.${label}.${label}` });
    const domainName = `${label}.${label}.${label}a`;
    expect(domainName).toHaveLength(189);
    create({ domainName });
    message({ domainName: `${label}.${label}a.${label}a` }).toThrow("[stack/Network] domainName must be");
  });

  test("there are no zones", () => {
    message({ availabilityZones: [] }).toThrow(
      '[stack/Network] availabilityZones must be in 1 to 8 different availability zones, got "none"; use each zone once',
    );
  });

  test("there are too many zones", () => {
    const availabilityZones = [..."abcdefghi"].map((letter) => `eu-west-1${letter}`);
    message({ availabilityZones }).toThrow("[stack/Network] availabilityZones must be in 1 to 8 different availability zones");
  });

  test("a zone is listed twice", () => {
    message({ availabilityZones: ["eu-west-1a", "eu-west-1b", "eu-west-1a"] }).toThrow(
      'different availability zones, got "eu-west-1a, eu-west-1b, eu-west-1a"; use each zone once',
    );
  });

  test.each([[[aToken()]], [Token.asList("${data.aws_availability_zones.all.names}")]])(
    "zones or tags are Terraform references",
    (zones) => {
      message({ availabilityZones: zones }).toThrow(
        /\[stack\/Network\] availabilityZones(\[0\] must be the name of an availability zone| must be a list with a known number)/,
      );
      message({ tags: Token.asStringMap("${var.tags}") }).toThrow("[stack/Network] tags must be a map with literal keys");
    },
  );
});

describe("an imported network", () => {
  test("creates no resources if it has both zone IDs", () => {
    const { stack, network } = importNetwork({ zoneId: "Z1", reverseZoneId: "Z2" });
    expect(network).toMatchObject({
      vpcId: "vpc-1",
      cidrBlock: "10.10.0.0/16",
      domainName: "example.internal",
      availabilityZones: ["eu-west-1a", "eu-west-1b", "eu-west-1c"],
      subnetIds: ["subnet-a", "subnet-b", "subnet-c"],
      subnetCidrBlocks: ["10.10.0.0/24", "10.10.1.0/24", "10.10.2.0/24"],
      zoneId: "Z1",
      reverseZoneId: "Z2",
    });
    expect(network.node.findAll()).toHaveLength(1);
    expect(list(stack, "aws_route53_zone")).toEqual([]);
  });

  test("creates missing zones", () => {
    const { stack, network } = importNetwork({ zoneId: "Z1" });
    expect(only(stack, "aws_route53_zone")).toMatchObject({ name: "10.10.in-addr.arpa", vpc: [{ vpc_id: "vpc-1" }] });
    const [id] = Object.keys(resources(stack, "aws_route53_zone"));
    expect([network.zoneId, resolved(stack, network.reverseZoneId)]).toEqual(["Z1", `\${aws_route53_zone.${id}.zone_id}`]);
    const both = list(importNetwork().stack, "aws_route53_zone").map((zone) => zone.name);
    expect(both.sort()).toEqual(["10.10.in-addr.arpa", "example.internal"]);
  });

  test("uses the subnets of availabilityZones, in this order", () => {
    const { network } = importNetwork({ availabilityZones: ["eu-west-1c", "eu-west-1a"] });
    expect([network.availabilityZones, network.subnetIds, network.subnetCidrBlocks]).toEqual([
      ["eu-west-1c", "eu-west-1a"],
      ["subnet-c", "subnet-a"],
      ["10.10.2.0/24", "10.10.0.0/24"],
    ]);
  });

  test("accepts Terraform references for all other attributes", () => {
    const subnets = [
      { subnetId: aToken(), availabilityZone: aToken(), cidrBlock: aToken() },
      { subnetId: aToken(), availabilityZone: aToken(), cidrBlock: aToken() },
    ];
    const { stack, network } = importNetwork({ vpcId: aToken(), subnets });
    expect(network.subnetCidrBlocks).toEqual(subnets.map((subnet) => subnet.cidrBlock));
    expect(list(stack, "aws_route53_zone")).toHaveLength(2);
  });

  test("can share the DNS zones of another network in the same VPC", () => {
    const { stack, network } = importNetwork();
    const other = importNetwork({ zoneId: network.zoneId, reverseZoneId: network.reverseZoneId }, stack, "Other").network;
    expect(other.zoneId).toBe(network.zoneId);
    expect(list(stack, "aws_route53_zone")).toHaveLength(2);
  });
});

describe("an imported network is an error if", () => {
  const message = (attributes: Partial<ClusterNetworkAttributes>) => expect(() => importNetwork(attributes));
  const [a, b, c] = ATTRIBUTES.subnets;

  test("cidrBlock or domainName is a Terraform reference", () => {
    message({ cidrBlock: aToken() }).toThrow("[stack/Network] cidrBlock must be an IPv4 network");
    message({ domainName: aToken() }).toThrow("[stack/Network] domainName must be a lowercase domain name");
  });

  test("cidrBlock is too small", () => {
    message({ cidrBlock: "10.10.0.0/29", subnets: [] }).toThrow("from /16 to /28");
  });

  test("domainName ends with a dot", () => {
    message({ domainName: "example.internal." }).toThrow("[stack/Network] domainName must be a lowercase domain name");
  });

  test("there are no subnets", () => {
    message({ subnets: [] }).toThrow("[stack/Network] subnets must be in one or more different availability zones");
  });

  test("availabilityZones is empty", () => {
    message({ availabilityZones: [] }).toThrow(
      "[stack/Network] availabilityZones must be in one or more different availability zones",
    );
  });

  test("two subnets are in one zone", () => {
    message({ subnets: [a, b, { ...c, availabilityZone: "eu-west-1a" }] }).toThrow(
      'different availability zones, got "eu-west-1a, eu-west-1b, eu-west-1a"; use each zone once',
    );
  });

  test("availabilityZones lists a zone twice", () => {
    message({ availabilityZones: ["eu-west-1b", "eu-west-1b"] }).toThrow('got "eu-west-1b, eu-west-1b"');
  });

  test("a zone has no subnet", () => {
    message({ subnets: [a], availabilityZones: ["eu-west-1a", "eu-west-1b", "eu-west-1c"] }).toThrow(
      '[stack/Network] subnets must include one for each of availabilityZones, got "subnets in eu-west-1a"; ' +
        "add a subnet in eu-west-1b and eu-west-1c, or remove the zone from availabilityZones",
    );
  });

  test("a subnet is outside the VPC", () => {
    message({ subnets: [a, { ...b, cidrBlock: "10.11.0.0/24" }] }).toThrow(
      '[stack/Network] cidrBlock of a subnet must be in the network 10.10.0.0/16, got "10.11.0.0/24"; list all blocks of the VPC',
    );
  });

  test.each([
    ["10.10.0.0/16", "10.10.0.0/24"],
    ["10.10.0.128/25", "10.10.0.0/24"],
  ])("two subnets overlap: %s and %s", (one, other) => {
    for (const [first, second] of [
      [one, other],
      [other, one],
    ]) {
      message({
        subnets: [
          { ...a, cidrBlock: first },
          { ...b, cidrBlock: second },
        ],
      }).toThrow(`[stack/Network] subnets must not overlap, got "${first}", "${second}"; correct`);
    }
  });

  test("the block of a subnet is invalid", () => {
    message({ subnets: [{ ...a, cidrBlock: "10.10.0.5/24" }] }).toThrow(
      /^\[stack\/Network\] cidrBlock of a subnet must be an IPv4 network .*, got "10\.10\.0\.5\/24"; use 10\.10\.0\.0\/24$/,
    );
    message({ subnets: [{ ...a, cidrBlock: "10.10.0.0/29" }] }).toThrow('got "10.10.0.0/29"; use 10.10.0.0/28');
  });

  test("another network creates the same zone in the same VPC", () => {
    const { stack } = importNetwork();
    expect(() => importNetwork({}, stack, "Other")).toThrow(
      '[stack/Other] this private zone is already created in the same VPC by stack/Network, got "example.internal"; ' +
        "use that network here too, or set zoneId",
    );
    expect(() => importNetwork({ zoneId: "Z1" }, stack, "Third")).toThrow(
      'stack/Network, got "10.10.in-addr.arpa"; use that network here too, or set reverseZoneId',
    );
  });
});
