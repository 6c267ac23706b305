import { Construct } from "constructs";
import { Lb, LbListener, LbTargetGroup, VpcSecurityGroupIngressRule } from "../core/aws";
import { ConfigurationError } from "../core/errors";
import { restrictedTags } from "../core/tags";
import { isListToken } from "../core/tokens";
import type { IClusterNetwork } from "./cluster-network";
import { ComponentSecurityGroup } from "./component-security-group";
import type { Connections, IConnectable } from "./connections";
import { HEALTH_TIMING } from "./health-timing";
import { readableName } from "./names";
import { networkContextOf } from "./network-context";

export interface PublicLoadBalancerProps {
  readonly network: IClusterNetwork;
  /** Name of the component behind the load balancer. */
  readonly name: string;
  readonly certificateArn: string;
  /** Port for plain HTTP on the machines. */
  readonly port: number;
  /** Time after which the load balancer closes a connection without traffic. */
  readonly idleSeconds?: number;
  /** HTTP request that a healthy machine answers with status 200. */
  readonly healthCheck: { readonly port: number; readonly path: string };
  readonly tags?: Record<string, string>;
}

/** TLS 1.3, and TLS 1.2 with forward secrecy and without CBC. */
const TLS_POLICY = "ELBSecurityPolicy-TLS13-1-2-Res-2021-06";

/** AWS refuses smaller subnets. */
const MAX_PREFIX_LENGTH = 27;

/** An internet-facing Application Load Balancer that terminates TLS, and redirects HTTP to HTTPS. */
export class PublicLoadBalancer extends Construct implements IConnectable {
  public readonly connections: Connections;
  public readonly dnsName: string;
  public readonly zoneId: string;
  /** Its dimension in CloudWatch. */
  public readonly arnSuffix: string;
  public readonly targetGroupArn: string;

  public constructor(scope: Construct, id: string, props: PublicLoadBalancerProps) {
    super(scope, id);
    const { network, name, healthCheck } = props;
    const tags = {
      ...restrictedTags(scope, "the load balancer", props.tags),
      Name: `${readableName(name)} public load balancer`,
    };
    this.connections = new ComponentSecurityGroup(this, "SecurityGroup", {
      networkContext: networkContextOf(network),
      name: `${name}-public-lb`,
      description: `Public load balancer of ${readableName(name)}`,
      tags: props.tags,
      ingressOnly: true,
    }).connections;
    const { securityGroupId } = this.connections;
    for (const port of [80, 443]) {
      new VpcSecurityGroupIngressRule(this, `Internet${port}`, {
        securityGroupId,
        cidrIpv4: "0.0.0.0/0",
        fromPort: port,
        toPort: port,
        ipProtocol: "tcp",
        description: "clients on the internet",
      });
    }
    const balancer = new Lb(this, "Resource", {
      internal: false,
      loadBalancerType: "application",
      subnets: publicSubnets(scope.node.path, network),
      securityGroups: [securityGroupId],
      dropInvalidHeaderFields: true,
      idleTimeout: props.idleSeconds,
      tags,
    });
    this.dnsName = balancer.dnsName;
    this.zoneId = balancer.zoneId;
    this.arnSuffix = balancer.arnSuffix;
    this.targetGroupArn = new LbTargetGroup(this, "Targets", {
      port: props.port,
      protocol: "HTTP",
      // Addresses persist when an instance is replaced.
      targetType: "ip",
      vpcId: network.vpcId,
      deregistrationDelay: "60",
      healthCheck: { protocol: "HTTP", port: String(healthCheck.port), path: healthCheck.path, matcher: "200", ...HEALTH_TIMING },
      // A new port replaces the group, and AWS cannot delete a group that a listener uses.
      lifecycle: { createBeforeDestroy: true },
      tags,
    }).arn;
    new LbListener(this, "Https", {
      loadBalancerArn: balancer.arn,
      port: 443,
      protocol: "HTTPS",
      sslPolicy: TLS_POLICY,
      certificateArn: props.certificateArn,
      defaultAction: [{ type: "forward", targetGroupArn: this.targetGroupArn }],
    });
    new LbListener(this, "Http", {
      loadBalancerArn: balancer.arn,
      port: 80,
      protocol: "HTTP",
      defaultAction: [{ type: "redirect", redirect: { protocol: "HTTPS", port: "443", statusCode: "HTTP_301" } }],
    });
  }
}

function publicSubnets(path: string, { publicSubnetIds = [], _publicSubnetCidrBlocks: blocks, node }: IClusterNetwork): string[] {
  if (publicSubnetIds.length < 2 && !isListToken(publicSubnetIds)) {
    throw new ConfigurationError(path, {
      what: "publicHttps requires public subnets in at least two availability zones",
      got: publicSubnetIds.length,
      fix:
        blocks === undefined
          ? `set publicSubnetIds of ${node.path}`
          : `add a zone at the end of availabilityZones of ${node.path}`,
    });
  }
  if (blocks !== undefined && Number(blocks[0].split("/")[1]) > MAX_PREFIX_LENGTH) {
    throw new ConfigurationError(path, {
      what: `publicHttps requires public subnets of /${MAX_PREFIX_LENGTH} or larger`,
      got: blocks[0],
      fix: `use a cidrBlock of /23 or larger for ${node.path}`,
    });
  }
  return publicSubnetIds;
}
