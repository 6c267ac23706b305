import { VpcEndpoint } from "@cdktf/provider-aws/lib/vpc-endpoint";
import { ClusterNetworkProps } from "../../lib/network";
import { newNetwork, Synthesized } from "../support/cluster";
import { list, newStack, only } from "./stack";

function create(props: Partial<ClusterNetworkProps> = {}) {
  const stack = newStack();
  return { stack, network: newNetwork(stack, props) };
}

test("routes the private subnets to S3 through a gateway endpoint, unless it is turned off", () => {
  const { vpc_endpoint_type: type, route_table_ids: tables, count } = only(create().stack, "aws_vpc_endpoint");
  expect([type, count]).toEqual(["Gateway", undefined]);
  expect(String(tables).match(/P[a-z]+(?=RouteTable)/g)).toEqual(["Private", "Private", "Private"]);
  expect(list(create({ s3Endpoint: false }).stack, "aws_vpc_endpoint")).toEqual([]);
});

test.each([
  ["s3", undefined, 0],
  ["s3", "Interface", undefined],
  ["dynamodb", undefined, undefined],
])("leaves S3 to the app's own endpoint for %s of type %s only if they would conflict", (service, vpcEndpointType, count) => {
  const { stack, network } = create();
  new VpcEndpoint(stack, "Own", { vpcId: network.vpcId, serviceName: `com.amazonaws.eu-west-1.${service}`, vpcEndpointType });
  expect(Synthesized.of(stack).resource("aws_vpc_endpoint", "Network/S3GatewayEndpoint").count).toBe(count);
});

test("a VPC with the most tags gets no further one", () => {
  const { stack } = create({ tags: Object.fromEntries(Array.from({ length: 49 }, (_, index) => [`tag${index}`, "a"])) });
  expect(Object.keys(only(stack, "aws_vpc").tags as object)).toHaveLength(50);
});
