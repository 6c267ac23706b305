import { Route53VpcAssociationAuthorization } from "@cdktf/provider-aws/lib/route53-vpc-association-authorization";
import { Route53Zone } from "@cdktf/provider-aws/lib/route53-zone";
import { Route53ZoneAssociation } from "@cdktf/provider-aws/lib/route53-zone-association";
import { App, TerraformStack } from "cdktf";
import { IClusterNetwork } from "../../lib";
import { WildcardDnsZone } from "../../lib/network/dns/wildcard-zone";
import { newNetwork, newStack, Synthesized } from "../support/cluster";

const [NAMES, ADDRESSES, ROUTES] = ["mesos.example.internal", "20.10.in-addr.arpa", "marathon"];

const associate = (stack: TerraformStack, zoneId: string, vpcId = "vpc-2") =>
  new Route53ZoneAssociation(stack, "Office", { zoneId, vpcId });
const zoneOf = ({ node }: IClusterNetwork) => node.findChild("Zone") as Route53Zone;

test.each<[string, string[], (stack: TerraformStack, network: IClusterNetwork) => unknown]>([
  ["no association", [], () => undefined],
  ["an association", [NAMES], (stack, { zoneId }) => associate(stack, zoneId)],
  ["an association of the reverse zone", [ADDRESSES], (stack, { reverseZoneId }) => associate(stack, reverseZoneId)],
  ["an association in a different stack", [NAMES], (stack, { zoneId }) => associate(newStack("hub", App.of(stack)), zoneId)],
  ["a literal ID", [ADDRESSES, ROUTES, NAMES], (stack) => associate(stack, "Z1")],
  ["a company's zone for the cluster's VPC", [], (stack, { vpcId }) => associate(stack, "Z1", vpcId)],
  [
    "an authorization",
    [NAMES],
    (stack, { zoneId }) => new Route53VpcAssociationAuthorization(stack, "Office", { zoneId, vpcId: "vpc-2" }),
  ],
  ["the manual's override", [NAMES], (_, network) => zoneOf(network).addOverride("lifecycle.ignore_changes", ["vpc"])],
  [
    "the user's own list of VPCs",
    [ADDRESSES, ROUTES],
    (stack, network) => [associate(stack, "Z1"), zoneOf(network).putVpc([{ vpcId: network.vpcId }, { vpcId: "vpc-3" }])],
  ],
])("with %s, the zones %j keep other VPCs, and check their own", (_, names, edit) => {
  const stack = newStack();
  const network = newNetwork(stack);
  new WildcardDnsZone(stack, "Routes", { network, domain: ROUTES, target: ["10.20.0.9"] });
  edit(stack, network);

  const zones = Object.values(Synthesized.of(stack).resources("aws_route53_zone")).filter(
    ({ lifecycle }) => lifecycle !== undefined,
  );
  expect(zones.map(({ name }) => name).sort()).toEqual(names);
  for (const { lifecycle } of zones) {
    expect(lifecycle).toMatchObject({
      ignore_changes: ["vpc"],
      postcondition: [{ condition: expect.stringMatching(/contains\(self\.vpc\[\*\]\.vpc_id, .*aws_vpc\.Network/) }],
    });
  }
});
