import { Construct } from "constructs";
import { SSH_PORT } from "../../contracts/manifests/access";
import { ConfigurationError } from "../../core/errors";
import { lastingId } from "../../core/lasting-path";
import { TerraformResource } from "../../core/terraform";
import { warn } from "../../core/warnings";
import { OutboundSettings } from "../../machine/outbound";
import { guardDefaultGroup } from "../../migrations/default-security-group";
import { ClusterNetwork, IClusterNetwork } from "../../network/cluster-network";
import { readableName } from "../../network/names";
import { networkContextOf } from "../../network/network-context";
import { ComponentSecurityGroup } from "../../network/security-groups/component-security-group";
import { Connections } from "../../network/security-groups/connections";
import { Port } from "../../network/security-groups/port";
import { addDependency, removeDependency } from "../../terraform/dependencies";
import { createUntraced } from "../../terraform/untraced";
import { MachineOptions } from "../machine-options";

/** Security groups of an interface: the default quota, and the largest possible one. */
const DEFAULT_MAX_SECURITY_GROUPS = 5;
const MAX_SECURITY_GROUPS = 16;

/** Security groups of machines: those of their components, the user's own groups, one for SSH, and one for outbound connections. */
export class NodeSecurityGroups {
  private readonly ids: string[] = [];

  /** The only group that is known to have no outbound rules. */
  private readonly sshGroupId?: string;

  /** Set while the machines have the group of `ensureOutboundRules()`. */
  private removeFallback?: () => void;

  public constructor(
    private readonly scope: Construct,
    private readonly network: IClusterNetwork,
    private readonly options: MachineOptions,
  ) {
    options.securityGroupIds?.forEach((id) => this.addId(id));
    if ((options.sshCidrs ?? []).length > 0) {
      const ssh = new ComponentSecurityGroup(scope, "Ssh", {
        networkContext: networkContextOf(network),
        name: `${lastingId(scope)}-ssh`,
        description: `SSH to ${readableName(lastingId(scope))}`,
        tags: options.tags,
        ingressOnly: true,
      });
      const port = Port.tcp(options.access?._ssh?.port ?? SSH_PORT);
      options.sshCidrs?.forEach((cidr) => ssh.connections.allowFromCidr(cidr, port, "SSH of operators"));
      this.add(ssh.connections);
      this.sshGroupId = ssh.connections.securityGroupId;
    }
  }

  public add(connections: Connections): void {
    this.removeFallback?.();
    this.addId(connections.securityGroupId);
  }

  /**
   * Gives machines a group with outbound rules until a component brings one. Every first boot needs packages and Systems Manager. An
   * aspect could not add this group later, because cdktf finds references to other stacks before aspects run.
   */
  public ensureOutboundRules(instances: readonly TerraformResource[], proxy: OutboundSettings["proxy"]): void {
    const { scope, network, ids } = this;
    if (ids.some((id) => id !== this.sshGroupId)) {
      return;
    }
    const group = createUntraced(ComponentSecurityGroup, scope, "Outbound", {
      networkContext: networkContextOf(network),
      name: `${lastingId(scope)}-outbound`,
      description: `Outbound connections of ${readableName(lastingId(scope))}`,
      tags: this.options.tags,
      proxy,
    });
    const rules = ComponentSecurityGroup.outboundRulesOf(group.connections);
    instances.forEach((instance) => addDependency(instance, rules));
    this.add(group.connections);

    this.removeFallback = () => {
      instances.forEach((instance) => rules.forEach((rule) => removeDependency(instance, rule)));
      ids.pop();
      scope.node.tryRemoveChild(group.node.id);
      this.removeFallback = undefined;
    };
    if (!(network instanceof ClusterNetwork) && this.sshGroupId === undefined) {
      guardDefaultGroup(scope, () => this.removeFallback !== undefined);
    }
  }

  public get groupIds(): string[] {
    return [...this.ids];
  }

  private addId(id: string): void {
    if (this.ids.includes(id)) {
      return;
    }
    this.ids.push(id);
    if (this.ids.length > MAX_SECURITY_GROUPS) {
      throw new ConfigurationError(this.scope.node.path, {
        what: `machines must have at most ${MAX_SECURITY_GROUPS} security groups`,
        got: this.ids.length,
        fix: "use the same securityGroupId for several components, or run them on different machines",
      });
    }
    // Warns once.
    if (this.ids.length === DEFAULT_MAX_SECURITY_GROUPS + 1) {
      warn(
        this.scope,
        "security-group-quota",
        `these machines have more than ${DEFAULT_MAX_SECURITY_GROUPS} security groups, the default quota of AWS; before you apply, increase the quota ` +
          `"Security groups per network interface" (L-2AFB9258) to at most ${MAX_SECURITY_GROUPS}, or use the same securityGroupId for several components`,
      );
    }
  }
}
