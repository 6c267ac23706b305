import { Construct } from "constructs";
import { Lb, LbListener, LbTargetGroup } from "../../core/aws";
import { restrictedTags } from "../../terraform/tags";
import type { IClusterNetwork } from "../cluster-network";
import { readableName } from "../names";
import { networkContextOf } from "../network-context";
import { ComponentSecurityGroup } from "../security-groups/component-security-group";
import type { Connections, IConnectable } from "../security-groups/connections";
import { DRAINING_SECONDS, INTERNAL_HEALTH_TIMING } from "./health-timing";

export interface NetworkLoadBalancerProps {
  readonly network: IClusterNetwork;
  /** Name of the component behind the load balancer. */
  readonly name: string;
  /** TCP ports, the same on the load balancer and on the machines. */
  readonly ports: readonly number[];
  /** HTTP request that a healthy machine answers with status 200. */
  readonly healthCheck: { readonly port: number; readonly path: string };
  readonly tags?: Record<string, string>;
}

/** An internal load balancer for TCP connections, in the subnets of the machines. */
export class NetworkLoadBalancer extends Construct implements IConnectable {
  public readonly connections: Connections;
  public readonly dnsName: string;
  public readonly zoneId: string;

  /** ARN of the target group for each port, in the order of the ports. */
  public readonly targetGroupArns: string[];

  /** Selects the metrics of the health checks. All target groups have the same machines and checks, so the first stands for all. */
  public readonly healthDimensions: Record<string, string>;

  public constructor(scope: Construct, id: string, { network, name, ports, healthCheck, tags }: NetworkLoadBalancerProps) {
    super(scope, id);
    const what = `${readableName(name)} load balancer`;
    this.connections = new ComponentSecurityGroup(this, "SecurityGroup", {
      networkContext: networkContextOf(network),
      name: `${name}-lb`,
      description: `Load balancer of ${readableName(name)}`,
      tags,
      ingressOnly: true,
    }).connections;

    const balancer = new Lb(this, "Resource", {
      internal: true,
      loadBalancerType: "network",
      subnets: network.subnetIds,
      securityGroups: [this.connections.securityGroupId],
      // Some zones can have no machine.
      enableCrossZoneLoadBalancing: true,
      tags: { ...restrictedTags(scope, "the load balancer", tags), Name: what },
    });
    this.dnsName = balancer.dnsName;
    this.zoneId = balancer.zoneId;

    const groups = ports.map((port) => {
      const group = new LbTargetGroup(this, `Targets${port}`, {
        port,
        protocol: "TCP",
        // Addresses persist when an instance is replaced, and allow a machine to reach itself through the load balancer.
        targetType: "ip",
        vpcId: network.vpcId,
        deregistrationDelay: "60",
        // A stopping machine fails its health check while it still serves. By default, AWS would reset its connections.
        targetHealthState: [{ enableUnhealthyConnectionTermination: false, unhealthyDrainingInterval: DRAINING_SECONDS }],
        healthCheck: {
          protocol: "HTTP",
          port: String(healthCheck.port),
          path: healthCheck.path,
          matcher: "200",
          ...INTERNAL_HEALTH_TIMING,
        },
        tags: { ...tags, Name: `${what} ${port}` },
      });
      new LbListener(this, `Listener${port}`, {
        loadBalancerArn: balancer.arn,
        port,
        protocol: "TCP",
        defaultAction: [{ type: "forward", targetGroupArn: group.arn }],
      });
      return group;
    });
    this.targetGroupArns = groups.map(({ arn }) => arn);
    this.healthDimensions = { LoadBalancer: balancer.arnSuffix, TargetGroup: groups[0].arnSuffix };
  }
}
