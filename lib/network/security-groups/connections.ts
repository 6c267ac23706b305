import { Construct } from "constructs";
import { ConfigurationError } from "../../core/errors";
import { lastingId, markAsLibraryConstruct } from "../../core/lasting-path";
import { followNetwork, ProviderOwner } from "../../terraform/aws-provider";
import { checkSourceBlock } from "../cidr";
import { readableName } from "../names";
import { ConnectionRule } from "./connection-rule";
import type { Port } from "./port";

/** What represents a component in security group rules: its security group, or the IPv4 blocks of machines without one. */
export type Peer = { readonly securityGroupId: string } | { readonly cidrBlocks: readonly string[] };

/** A component that accepts connections, such as a ZooKeeper ensemble or a pool of agents. */
export interface IConnectable {
  /** Security group of the component, and methods that add rules to it. */
  readonly connections: Connections;
}

/**
 * Inbound and outbound connections of a component, as rules of its security group. A component on `ExistingHosts` has no security group. Rules of
 * other components use the addresses of its machines, and every synthesis lists the connections that your firewalls must allow.
 *
 * The library adds the rules that its own components need when you pass one construct to another. Use these methods to allow more connections.
 *
 * In a rule's description, Terraform evaluates references such as `${var.team}`. To keep one as text, write `$${var.team}`. By default, a
 * security group can have 60 rules in each direction (quota `L-0EA8095F`). A pool needs one for each server and port that its tasks connect
 * to, and synthesis warns above 60.
 */
export class Connections implements IConnectable {
  /**
   * Uses an existing security group, such as that of a load balancer or of bastion hosts.
   *
   * The library only adds rules to it. If you manage the group with Terraform, define its rules as separate resources
   * (`aws_vpc_security_group_ingress_rule`). Rules inside `aws_security_group` would remove the added ones. The rules use the AWS
   * provider of the first component that you connect the group to.
   *
   * @param scope parent construct of the added rules
   * @param id id under `scope`, and the name of the group in descriptions of rules
   * @param securityGroupId ID of the group, such as `sg-0123456789abcdef0`
   */
  public static fromSecurityGroupId(scope: Construct, id: string, securityGroupId: string): Connections {
    const group = new Construct(scope, id);
    markAsLibraryConstruct(group);
    return Connections._fromSecurityGroup(group, lastingId(group), securityGroupId);
  }

  /** @internal */
  public static _fromSecurityGroup(scope: Construct, name: string, securityGroupId: string): Connections {
    return new Connections(scope, readableName(name), { securityGroupId });
  }

  /** Connections of machines without a security group. @internal */
  public static _fromCidrBlocks(scope: Construct, name: string, cidrBlocks: readonly string[]): Connections {
    return new Connections(scope, readableName(name), { cidrBlocks });
  }

  /** Connections of an external component. @internal */
  public static _imported(
    scope: Construct & { readonly network?: ProviderOwner },
    { securityGroupId, cidrBlocks }: ConnectionsAttributes,
  ): Connections {
    const { path } = scope.node;
    if ((securityGroupId === undefined) === (cidrBlocks === undefined || cidrBlocks.length === 0)) {
      throw new ConfigurationError(path, {
        what: "an external component needs either securityGroupId or cidrBlocks",
        fix: "set securityGroupId, or cidrBlocks for machines without a security group",
      });
    }
    followNetwork(scope, scope.network);
    cidrBlocks?.forEach((block) => checkSourceBlock(path, "cidrBlocks", block));
    return securityGroupId === undefined
      ? Connections._fromCidrBlocks(scope, lastingId(scope), cidrBlocks ?? [])
      : Connections._fromSecurityGroup(scope, lastingId(scope), securityGroupId);
  }

  /** Short name of the component, for descriptions of rules. */
  public readonly name: string;

  /** @internal */
  public readonly _peer: Peer;

  /** Owner of the group, and the parent construct of rules that are added here. @internal */
  public readonly _scope: Construct;

  /** Whether other objects can stand for the same group. Only the group of a component in this app has just one. @internal */
  public _isImported = true;

  /** Runs after the group has got an inbound rule. @internal */
  public _onNewClient?: () => void;

  private constructor(scope: Construct, name: string, end: Peer) {
    this._scope = scope;
    this.name = name;
    this._peer = end;
  }

  /**
   * These connections, so that you can pass them wherever a component is expected.
   *
   * @jsii suppress JSII5019 IConnectable requires this name
   */
  public get connections(): Connections {
    return this;
  }

  /** ID of the security group. Throws an error for a component on `ExistingHosts`, which has none. */
  public get securityGroupId(): string {
    if ("cidrBlocks" in this._peer) {
      throw new ConfigurationError(this._scope.node.path, {
        what: "existing hosts and external machines at cidrBlocks have no security group",
        fix: "allow connections with connections.allowFrom(), or set the machines' securityGroupId",
      });
    }
    return this._peer.securityGroupId;
  }

  /**
   * Allows connections from another component, with an inbound rule here and an outbound rule there.
   *
   * Both rules belong to this component, so its stack depends on the other stack. Duplicate rules are ignored.
   *
   * @param other the client: a component, or its `Connections`
   * @param port ports of this component
   * @param description purpose of the connection, as AWS shows it: 1 to 255 unaccented letters, digits, spaces, and
   * `._-:/()#,@[]+=&;{}!$*`
   */
  public allowFrom(other: IConnectable, port: Port, description: string): void {
    ConnectionRule.between(this._scope, { from: other.connections, to: this, port, description, isShared: true });
  }

  /**
   * Allows connections from a network, such as the operators' network.
   *
   * @param cidrBlock IPv4 network such as `10.0.0.0/8`, or `10.0.0.7/32` for one address; 0.0.0.0/0 is an error
   * @param port ports of this component
   * @param description purpose of the connection, as AWS shows it: 1 to 255 unaccented letters, digits, spaces, and
   * `._-:/()#,@[]+=&;{}!$*`
   */
  public allowFromCidr(cidrBlock: string, port: Port, description: string): void {
    ConnectionRule.fromCidr(this._scope, { cidrBlock, to: this, port, description });
  }

  /**
   * Allows connections to a network, such as that of a metrics server. By default, machines can reach ports 80 and 443 everywhere, and the
   * components that the library connects them to.
   *
   * @param cidrBlock IPv4 network such as `10.0.0.0/8`, or `10.0.0.7/32` for one address
   * @param port ports in that network
   * @param description purpose of the connection, as AWS shows it: 1 to 255 unaccented letters, digits, spaces, and
   * `._-:/()#,@[]+=&;{}!$*`
   */
  public allowToCidr(cidrBlock: string, port: Port, description: string): void {
    ConnectionRule.toCidr(this._scope, { from: this, cidrBlock, port, description });
  }
}

/** Network location of an external component. Set one of the two properties. */
export interface ConnectionsAttributes {
  /**
   * ID of the component's security group. The library adds rules for inbound connections to it.
   *
   * @default - no security group; set `cidrBlocks`
   */
  readonly securityGroupId?: string;

  /**
   * IPv4 networks of the component's machines if they have no security group, such as `10.10.0.92/32` for one host. Security groups of
   * connected components allow these networks. Every synthesis lists the connections that your firewalls must allow.
   *
   * @default - no networks; set `securityGroupId`
   */
  readonly cidrBlocks?: string[];
}
