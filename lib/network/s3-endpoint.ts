import { Construct } from "constructs";
import { Vpc, VpcEndpoint } from "../core/aws";
import { Lazy, ref, TerraformResource, Token } from "../core/terraform";
import { markNewVpc } from "../migrations/vpc-routes";
import { addDependency, terraformAddress } from "../terraform/dependencies";
import { ZoneSubnets } from "./zone-subnets";

const ID = "S3GatewayEndpoint";

export interface S3EndpointProps {
  readonly vpc: Vpc;
  readonly region: string;
  readonly zones: readonly ZoneSubnets[];
  /** The user's choice. */
  readonly isWanted?: boolean;
  readonly tags: Record<string, string>;
}

/** Routes the private subnets' requests to S3 past the NAT gateways, which bill them. */
export function addS3Endpoint(network: Construct, { vpc, region, zones, isWanted, tags }: S3EndpointProps): void {
  const isRoutedByDefault = markNewVpc(vpc);
  if (isWanted === false) {
    return;
  }
  const tables = zones.map(({ routeTable }) => `${terraformAddress(routeTable)}.id`).join(", ");
  const isRouted = isWanted ?? isRoutedByDefault;
  const endpoint = new VpcEndpoint(network, ID, {
    vpcId: vpc.id,
    serviceName: `com.amazonaws.${region}.s3`,
    vpcEndpointType: "Gateway",
    routeTableIds: Token.asList(ref(isRouted === true ? `[${tables}]` : `${isRouted} ? [${tables}] : []`)),
    tags,
  });
  // A route table can have only one route to S3.
  const hasRival = () => network.node.root.node.findAll().some(isRival);
  endpoint.addOverride("count", Lazy.anyValue({ produce: () => (isWanted === undefined && hasRival() ? 0 : undefined) }));
  // A new route ends open connections, such as the downloads of a first boot.
  zones.forEach(({ association }) => addDependency(association, [endpoint]));
}

/** Whether it is the user's gateway endpoint for S3. Any reference can be this network's VPC. */
function isRival(construct: Construct): boolean {
  if (!TerraformResource.isTerraformResource(construct) || construct.terraformResourceType !== "aws_vpc_endpoint") {
    return false;
  }
  const { node, vpcIdInput, vpcEndpointTypeInput: type = "Gateway", serviceNameInput: service } = construct as VpcEndpoint;
  return node.id !== ID && Token.isUnresolved(vpcIdInput) && type === "Gateway" && service?.endsWith(".dynamodb") !== true;
}
