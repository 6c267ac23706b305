import { Construct } from "constructs";
import { SSH_PORT } from "../../contracts/manifests/access";
import { checkLater } from "../../core/check-later";
import { ConfigurationError } from "../../core/errors";
import { lastingId } from "../../core/lasting-path";
import { WarningDetails } from "../../core/warning-ids";
import { warn } from "../../core/warnings";
import { IClusterNetwork } from "../../network/cluster-network";
import { readableName } from "../../network/names";
import { networkContextOf } from "../../network/network-context";
import { ComponentSecurityGroup } from "../../network/security-groups/component-security-group";
import { Connections } from "../../network/security-groups/connections";
import { Port } from "../../network/security-groups/port";
import { MachineOptions } from "../machine-options";

/** Security groups of an interface: the default quota, and the largest possible one. */
const DEFAULT_MAX_SECURITY_GROUPS = 5;
const MAX_SECURITY_GROUPS = 16;

const NO_OUTBOUND_RULES: WarningDetails = {
  id: "no-outbound-rules",
  what: "these machines have content but get no security group with outbound rules, which they need to reach packages and Systems Manager",
  fix: "set securityGroupIds to a group with such rules, or use `connections` of a MachineContent on these machines, which creates one",
};

/** Security groups of machines: those of their components, the user's own groups, and one for SSH if `sshCidrs` is set. */
export class NodeSecurityGroups {
  private readonly ids: string[] = [];

  /** The only group that is known to have no outbound rules. */
  private readonly sshGroupId?: string;

  public constructor(
    private readonly scope: Construct,
    network: IClusterNetwork,
    options: MachineOptions,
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
    this.addId(connections.securityGroupId);
  }

  /** For content that brings no group. Only warns if the machines get none, because a new group would change deployed stacks. */
  public expectOutboundRules(): void {
    checkLater(this.scope, () => ({ warnings: this.ids.every((id) => id === this.sshGroupId) ? [NO_OUTBOUND_RULES] : [] }));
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
