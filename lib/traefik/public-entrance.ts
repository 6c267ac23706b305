import { Construct } from "constructs";
import { IClusterNetwork } from "../network/cluster-network";
import { ConnectionRule } from "../network/connection-rule";
import { Connections } from "../network/connections";
import { Port } from "../network/port";
import { createAliasRecords, createCertificate } from "../network/public-domain";
import { PublicLoadBalancer } from "../network/public-load-balancer";
import { INodes } from "../nodes/nodes";
import { PublicModel } from "./public-model";

export interface PublicEntranceProps {
  readonly model: PublicModel;
  readonly network: IClusterNetwork;
  readonly nodes: INodes;
  /** Security group of Traefik's machines. */
  readonly machines: Connections;
}

/** The AWS resources between the internet and the public Traefik. */
export class PublicEntrance extends Construct {
  public readonly balancer: PublicLoadBalancer;

  public constructor(scope: Construct, id: string, { model, network, nodes, machines }: PublicEntranceProps) {
    super(scope, id);
    const { domainName, hostedZoneId, port, healthPort } = model;
    const { aws } = nodes._machines;
    const domain = hostedZoneId === undefined ? undefined : { domainName, hostedZoneId };
    const balancer = new PublicLoadBalancer(this, "LoadBalancer", {
      network,
      name: scope.node.id,
      certificateArn: model.certificateArn ?? (domain && createCertificate(this, domain, aws?.tags)) ?? "",
      port,
      idleSeconds: model.idleSeconds,
      healthCheck: { port: healthPort, path: "/ping" },
      tags: aws?.tags,
    });
    this.balancer = balancer;
    const targets = new Construct(balancer, "Machines");
    aws?.machines.forEach((machine) => machine.addToTargetGroup(targets, balancer.targetGroupArn));
    for (const each of [port, healthPort]) {
      const description = "public load balancer to Traefik";
      ConnectionRule.between(this, { from: balancer.connections, to: machines, port: Port.tcp(each), description });
    }
    if (domain !== undefined) {
      createAliasRecords(this, domain, balancer);
    }
  }
}
