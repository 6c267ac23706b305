import { Fn, Token, type TerraformElement, type TerraformStack } from "cdktf";
import type { IConstruct } from "constructs";
import { ClusterNetwork, type ClusterNetworkProps } from "../../lib/network";
import { Synthesized } from "../support/cluster";
import { list, newStack, only, resolved, resources } from "./stack";

const PROPS: ClusterNetworkProps = {
  cidrBlock: "10.20.0.0/16",
  availabilityZones: ["eu-west-1a", "eu-west-1b", "eu-west-1c"],
  domainName: "mesos.example.internal",
};

const aToken = () => Token.asString(Fn.upper("x"));
const create = (props: Partial<ClusterNetworkProps> = {}, stack: TerraformStack = newStack()) => {
  const network = new ClusterNetwork(stack, "Network", { ...PROPS, ...props });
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
    expect(only(stack, "aws_nat_gateway").depends_on).toContain(`aws_route_table_association.${publicRoutes}`);
    expect(only(stack, "aws_nat_gateway").allocation_id).toBe(`\${aws_eip.${idOf(zone.findChild("NatAddress"))}.allocation_id}`);
    expect(only(stack, "aws_eip")).toMatchObject({ domain: "vpc", depends_on: expect.arrayContaining([toInternet]) });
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
    const taggable = types.filter(
      (type) => Object.keys(Synthesized.of(stack).resources(type)).length > 0 && !untagged.includes(type),
    );
    expect(taggable).toHaveLength(10);
    const Name = expect.stringMatching(/^(mesos\.example\.internal|20\.10\.in-addr\.arpa)/) as unknown;
    for (const type of taggable) {
      const own = type === "aws_vpc" ? { "mesos-constructs:s3-endpoint": "default" } : {};
      list(stack, type).forEach(({ tags }) => expect(tags).toEqual({ team: "data", Name, ...own }));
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
