import { Construct } from "constructs";
import { SecurityGroup, VpcSecurityGroupEgressRule } from "../../core/aws";
import { checkLater } from "../../core/check-later";
import { checkValue } from "../../settings/check-value";
import type { IClusterNetwork } from "../cluster-network";
import { DESCRIPTION, readableName } from "../names";
import type { NetworkContext } from "../network-context";
import { ConnectionRule } from "./connection-rule";
import { Connections, type IConnectable } from "./connections";
import { Port } from "./port";
import { ruleQuotaWarnings } from "./rule-quota";

export interface ComponentSecurityGroupProps {
  /** Network of the component's machines. Existing hosts have none, and get no group. */
  readonly networkContext: NetworkContext;
  readonly name: string;
  readonly description: string;
  /** The user's own security group. Connection rules are added to it, and no new group is created. */
  readonly securityGroupId?: string;
  readonly tags?: Record<string, string>;
  /** The proxy of the machines. */
  readonly proxy?: { readonly port: number; readonly cidrBlock: string };
  /** For a group with inbound rules only. */
  readonly ingressOnly?: boolean;
}

const ANYWHERE = "0.0.0.0/0";

/** Connections to package repositories, APIs of AWS, and the network's own servers. */
function defaultEgress({ domainNameServers = [], ntpServers = [] }: IClusterNetwork, { proxy }: ComponentSecurityGroupProps) {
  return [
    { id: "Http", port: Port.tcp(80), cidr: ANYWHERE, description: "package repositories" },
    { id: "Https", port: Port.tcp(443), cidr: ANYWHERE, description: "package repositories and AWS" },
    // AWS rejects a duplicate of the rules above.
    ...(proxy === undefined || [80, 443].includes(proxy.port)
      ? []
      : [{ id: "Proxy", port: Port.tcp(proxy.port), cidr: proxy.cidrBlock, description: "proxy" }]),
    ...domainNameServers.flatMap((address, index) => [
      { id: `Dns${index}`, port: Port.udp(53), cidr: `${address}/32`, description: "name server" },
      // For long responses.
      { id: `DnsTcp${index}`, port: Port.tcp(53), cidr: `${address}/32`, description: "name server" },
    ]),
    ...ntpServers.map((address, index) => ({
      id: `Ntp${index}`,
      port: Port.udp(123),
      cidr: `${address}/32`,
      description: "time server",
    })),
  ];
}

/** The security group of one component. `ConnectionRule` adds the rules between components. */
export class ComponentSecurityGroup extends Construct implements IConnectable {
  /** The outbound rules that the library created with a component's group. Machines need them from their first boot to their last step. */
  public static outboundRulesOf({ _scope: group }: Connections): VpcSecurityGroupEgressRule[] {
    return group instanceof ComponentSecurityGroup ? group.outboundRules : [];
  }

  public readonly connections: Connections;

  private readonly outboundRules: VpcSecurityGroupEgressRule[] = [];

  public constructor(scope: Construct, id: string, props: ComponentSecurityGroupProps) {
    super(scope, id);
    const { name, networkContext } = props;
    const securityGroupId = props.securityGroupId ?? (networkContext.network && this.create(props, networkContext.network));
    this.connections =
      securityGroupId === undefined
        ? Connections._fromCidrBlocks(this, name, networkContext.cidrBlocks)
        : Connections._fromSecurityGroup(this, name, securityGroupId);
    this.connections._isImported = false;

    if (securityGroupId !== undefined) {
      checkLater(this, () => {
        const { inbound, outbound } = ConnectionRule.countIn(this.connections);
        return { warnings: ruleQuotaWarnings({ inbound, outbound: outbound + this.outboundRules.length }) };
      });
    }
  }

  private create(props: ComponentSecurityGroupProps, network: IClusterNetwork): string {
    checkValue(this.node.path, { description: props.description }, DESCRIPTION);
    const name = readableName(props.name);
    const group = new SecurityGroup(this, "Resource", {
      vpcId: network.vpcId,
      // AWS cannot rename a group. Terraform creates the replacement, with a different name, before it deletes the old group.
      namePrefix: `${name}-`,
      lifecycle: { createBeforeDestroy: true },
      // AWS refuses to delete two groups that refer to each other.
      revokeRulesOnDelete: true,
      description: props.description,
      tags: { ...props.tags, Name: name },
    });
    const { id } = group;
    for (const rule of props.ingressOnly === true ? [] : defaultEgress(network, props)) {
      const outbound = new VpcSecurityGroupEgressRule(this, rule.id, {
        securityGroupId: id,
        cidrIpv4: rule.cidr,
        fromPort: rule.port.fromPort,
        toPort: rule.port.toPort,
        ipProtocol: rule.port.protocol,
        description: rule.description,
      });
      this.outboundRules.push(outbound);
    }
    return id;
  }
}
