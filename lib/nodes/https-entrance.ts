import { Construct } from "constructs";
import { ErrorDetails } from "../core/errors";
import { lastingId } from "../core/lasting-path";
import { Certificate, createAliasRecords, createCertificate, PublicDomain } from "../network/dns/public-domain";
import { ApplicationLoadBalancer, ApplicationLoadBalancerProps } from "../network/load-balancers/application-load-balancer";
import { HttpsAddress } from "../network/load-balancers/https-address";
import { ConnectionRule } from "../network/security-groups/connection-rule";
import { Connections } from "../network/security-groups/connections";
import { Port } from "../network/security-groups/port";
import { comparable } from "../terraform/references";
import { INodes } from "./nodes";

export interface HttpsEntranceProps extends Omit<ApplicationLoadBalancerProps, "name" | "certificateArn" | "tags"> {
  readonly address: HttpsAddress;
  /** Whether the certificate and the records also cover the names one label below the address. */
  readonly hasWildcard: boolean;
  readonly nodes: INodes;
  /** Security group of the component's machines. */
  readonly machines: Connections;
  /** Description of the rules between the load balancer and the machines. */
  readonly description: string;
}

/** The AWS resources between clients and a component's machines: a certificate, a load balancer, and DNS records. */
export class HttpsEntrance extends Construct {
  public readonly address: HttpsAddress;
  public readonly balancer: ApplicationLoadBalancer;

  private readonly nodes: INodes;

  public constructor(scope: Construct, id: string, props: HttpsEntranceProps) {
    super(scope, id);
    const { address, hasWildcard, nodes, machines, description, ...options } = props;
    const { domainName, hostedZoneId, certificateArn } = address;
    const { aws } = nodes._machines;
    const domain = hostedZoneId === undefined ? undefined : { domainName, hostedZoneId, hasWildcard };
    this.nodes = nodes;
    const balancer = new ApplicationLoadBalancer(this, "LoadBalancer", {
      ...options,
      name: lastingId(scope),
      certificateArn: certificateArn ?? (domain && this.certify(this, domain).arn) ?? "",
      tags: aws?.tags,
    });
    this.address = address;
    this.balancer = balancer;
    const targets = new Construct(balancer, "Machines");
    aws?.machines.forEach((machine) => machine.addToTargetGroup(targets, balancer.targetGroupArn));
    for (const port of new Set([options.port, options.healthCheck.port])) {
      ConnectionRule.between(this, { from: balancer.connections, to: machines, port: Port.tcp(port), description });
    }
    if (domain !== undefined) {
      createAliasRecords(this, domain, balancer);
    }
  }

  public certify(scope: Construct, domain: PublicDomain): Certificate {
    const machines = this.nodes._machines;
    // For a domain that is not delegated yet, the wait for the certificate would prolong the apply by 75 minutes after a failed boot.
    const boots = () => machines.rollout?.allBoots ?? [];
    return createCertificate(scope, domain, boots, machines.aws?.tags);
  }

  /** Refuses a name whose record a different entrance of the app creates. Call it during synthesis. */
  public takenRecord(property: string, { domainName, hostedZoneId }: HttpsAddress): ErrorDetails | undefined {
    if (hostedZoneId === undefined) {
      return undefined;
    }

    const isSame = (other: HttpsAddress) =>
      other.domainName === domainName && comparable(other.hostedZoneId ?? "") === comparable(hostedZoneId);
    const holder = this.node.root.node
      .findAll()
      .filter((each) => each instanceof HttpsEntrance)
      .find((each) => each !== this && [each.address, ...(each.address.aliases ?? [])].some(isSame));
    return (
      holder && {
        what: `${property} must be unique, and ${holder.node.scope?.node.path} has the same record`,
        got: domainName,
        fix: "use a different name for one of them",
      }
    );
  }
}
