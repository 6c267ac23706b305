import { Construct } from "constructs";
import { Lb, LbListener, LbTargetGroup, VpcSecurityGroupIngressRule } from "../../core/aws";
import { ConfigurationError } from "../../core/errors";
import { isListToken } from "../../core/tokens";
import { isUnresolved } from "../../machine/unresolved";
import { restrictedTags } from "../../terraform/tags";
import { checkSourceBlock } from "../cidr";
import type { IClusterNetwork } from "../cluster-network";
import { readableName } from "../names";
import { networkContextOf } from "../network-context";
import { ComponentSecurityGroup } from "../security-groups/component-security-group";
import { ConnectionRule } from "../security-groups/connection-rule";
import type { Connections, IConnectable } from "../security-groups/connections";
import { Port } from "../security-groups/port";
import { HEALTH_TIMING } from "./health-timing";

export interface ApplicationLoadBalancerProps {
  readonly network: IClusterNetwork;
  /** Name of the component behind the load balancer. */
  readonly name: string;
  /** The user's property, for errors. */
  readonly property: string;
  readonly certificateArn: string;
  /** Whether it has public addresses in the public subnets. Otherwise, it is in the machines' subnets. */
  readonly internetFacing: boolean;
  /** IPv4 networks that can connect. Without them, an internet-facing load balancer allows all addresses. */
  readonly clientCidrs?: readonly string[];
  /** Port on the machines. */
  readonly port: number;
  /** Protocol of the machines. The load balancer does not verify their certificates. */
  readonly protocol: "HTTP" | "HTTPS";
  /** Time after which the load balancer closes a connection without traffic. */
  readonly idleSeconds?: number;
  /** Request that a healthy machine answers with status 200. */
  readonly healthCheck: { readonly port: number; readonly path: string };
  readonly tags?: Record<string, string>;
}

/** TLS 1.3, and TLS 1.2 with forward secrecy and without CBC. */
const TLS_POLICY = "ELBSecurityPolicy-TLS13-1-2-Res-2021-06";

/** AWS refuses smaller subnets. */
const MAX_PREFIX_LENGTH = 27;

/** An Application Load Balancer that terminates TLS, and redirects HTTP to HTTPS. */
export class ApplicationLoadBalancer extends Construct implements IConnectable {
  public readonly connections: Connections;
  public readonly dnsName: string;
  public readonly zoneId: string;
  /** Its dimension in CloudWatch. */
  public readonly arnSuffix: string;
  public readonly targetGroupArn: string;
  public readonly httpsListenerArn: string;

  public constructor(scope: Construct, id: string, props: ApplicationLoadBalancerProps) {
    super(scope, id);
    const { network, name, property, internetFacing, protocol, healthCheck } = props;
    const tags = {
      ...restrictedTags(scope, "the load balancer", props.tags),
      Name: `${readableName(name)} ${internetFacing ? "public" : "internal"} load balancer`,
    };

    this.connections = new ComponentSecurityGroup(this, "SecurityGroup", {
      networkContext: networkContextOf(network),
      name: `${name}-${internetFacing ? "public" : "internal"}-lb`,
      description: `${internetFacing ? "Public" : "Internal"} load balancer of ${readableName(name)}`,
      tags: props.tags,
      ingressOnly: true,
    }).connections;
    this.allowClients(scope.node.path, props);

    const balancer = new Lb(this, "Resource", {
      internal: !internetFacing,
      loadBalancerType: "application",
      subnets: (internetFacing ? publicSubnets : privateSubnets)(scope.node.path, property, network),
      securityGroups: [this.connections.securityGroupId],
      dropInvalidHeaderFields: true,
      idleTimeout: props.idleSeconds,
      tags,
    });
    this.dnsName = balancer.dnsName;
    this.zoneId = balancer.zoneId;
    this.arnSuffix = balancer.arnSuffix;

    this.targetGroupArn = new LbTargetGroup(this, "Targets", {
      port: props.port,
      protocol,
      // Addresses persist when an instance is replaced.
      targetType: "ip",
      vpcId: network.vpcId,
      deregistrationDelay: "60",
      healthCheck: { protocol, port: String(healthCheck.port), path: healthCheck.path, matcher: "200", ...HEALTH_TIMING },
      // A new port or protocol replaces the group, and AWS cannot delete a group that a listener uses.
      lifecycle: { createBeforeDestroy: true },
      tags,
    }).arn;

    this.httpsListenerArn = new LbListener(this, "Https", {
      loadBalancerArn: balancer.arn,
      port: 443,
      protocol: "HTTPS",
      sslPolicy: TLS_POLICY,
      certificateArn: props.certificateArn,
      defaultAction: [{ type: "forward", targetGroupArn: this.targetGroupArn }],
    }).arn;

    new LbListener(this, "Http", {
      loadBalancerArn: balancer.arn,
      port: 80,
      protocol: "HTTP",
      defaultAction: [{ type: "redirect", redirect: { protocol: "HTTPS", port: "443", statusCode: "HTTP_301" } }],
    });
  }

  private allowClients(path: string, { property, internetFacing, clientCidrs }: ApplicationLoadBalancerProps): void {
    clientCidrs?.forEach((cidr, index) => checkSourceBlock(path, `${property}.clientCidrs[${index}]`, cidr));
    for (const port of [80, 443]) {
      clientCidrs?.forEach((cidrBlock) =>
        ConnectionRule.fromCidr(this, { cidrBlock, to: this.connections, port: Port.tcp(port), description: "clients" }),
      );
      if (internetFacing && clientCidrs === undefined) {
        new VpcSecurityGroupIngressRule(this, `Internet${port}`, {
          securityGroupId: this.connections.securityGroupId,
          cidrIpv4: "0.0.0.0/0",
          fromPort: port,
          toPort: port,
          ipProtocol: "tcp",
          description: "clients on the internet",
        });
      }
    }
  }
}

function publicSubnets(
  path: string,
  property: string,
  { publicSubnetIds = [], _publicSubnetCidrBlocks: blocks, node }: IClusterNetwork,
): string[] {
  if (publicSubnetIds.length < 2 && !isListToken(publicSubnetIds)) {
    throw new ConfigurationError(path, {
      what: `${property} requires public subnets in at least two availability zones`,
      got: publicSubnetIds.length,
      fix:
        blocks === undefined
          ? `set publicSubnetIds of ${node.path}`
          : `add a zone at the end of availabilityZones of ${node.path}`,
    });
  }
  if (blocks !== undefined && isTooSmall(blocks[0])) {
    throw new ConfigurationError(path, {
      what: `${property} requires public subnets of /${MAX_PREFIX_LENGTH} or larger`,
      got: blocks[0],
      fix: `use a cidrBlock of /23 or larger for ${node.path}`,
    });
  }
  return publicSubnetIds;
}

function privateSubnets(path: string, property: string, { subnetIds, subnetCidrBlocks, node }: IClusterNetwork): string[] {
  if (subnetIds.length < 2) {
    throw new ConfigurationError(path, {
      what: `${property} requires subnets in at least two availability zones`,
      got: subnetIds.length,
      fix: `add a zone at the end of the list in ${node.path}`,
    });
  }
  const small = subnetCidrBlocks.find(isTooSmall);
  if (small !== undefined) {
    throw new ConfigurationError(path, {
      what: `${property} requires subnets of /${MAX_PREFIX_LENGTH} or larger`,
      got: small,
      fix: `use larger subnets for ${node.path}`,
    });
  }
  return subnetIds;
}

function isTooSmall(block: string): boolean {
  return !isUnresolved(block) && Number(block.split("/")[1]) > MAX_PREFIX_LENGTH;
}
