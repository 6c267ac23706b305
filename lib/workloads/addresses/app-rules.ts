import { IConstruct } from "constructs";
import { TerraformResource } from "../../core/terraform";
import { hasToken, isNumberToken } from "../../core/tokens";
import { overlapsAny } from "../../network/cidr";
import { ComponentSecurityGroup } from "../../network/security-groups/component-security-group";
import { covers } from "../../network/security-groups/port-ranges";
import { INodes } from "../../nodes/nodes";
import { comparable, referenceOf } from "../../terraform/references";

/** A rule of a security group, whichever resource defines it. */
interface Rule {
  readonly isOutbound: boolean;
  readonly group: string;
  /** The other end, if it is a security group. */
  readonly peerGroup?: string;
  /** The other end, if it consists only of IPv4 networks. */
  readonly peerBlocks?: readonly string[];
  /** Whether it is one of the rules that every component gets, such as that for package repositories. */
  readonly isDefault: boolean;
  covers(port: number): boolean;
}

/** The destination of a connection. */
export interface Server {
  /** Undefined if it is unknown. */
  readonly port?: number;
  /** IDs of its security groups. Undefined if they are unknown. */
  readonly groups?: readonly string[];
}

const RULE_TYPES = /^aws_(vpc_security_group_(in|e)gress|security_group)_rule$/;

/** The security group rules of an app during synthesis, including the user's. If a value is unknown, a connection counts as allowed. */
export class AppRules {
  private readonly rules: readonly Rule[];

  /** The groups that the library creates. They have no other rules, and no servers of the user. */
  private readonly componentGroups: ReadonlySet<string>;

  public constructor(scope: IConstruct) {
    const resources = scope.node.root.node.findAll().filter(TerraformResource.isTerraformResource);
    this.rules = resources.filter(({ terraformResourceType }) => RULE_TYPES.test(terraformResourceType)).map(ruleOf);

    const groups = resources.filter((each) => each.terraformResourceType === "aws_security_group" && isOfComponent(each));
    this.componentGroups = new Set(groups.map((group) => comparable(group.getStringAttribute("id"))));
  }

  /** Whether no outbound rule lets the machines connect to a server. */
  public blocksOutbound(nodes: INodes, { port, groups }: Server): boolean {
    const own = this.knownGroupsOf(nodes);
    const hasPort = (rule: Rule) => (port === undefined ? !rule.isDefault : rule.covers(port));
    const hasServer = ({ peerGroup }: Rule) => peerGroup === undefined || this.canBeServer(peerGroup, groups);
    return (
      own !== undefined &&
      !this.rules.some((rule) => rule.isOutbound && canBeComponent(rule.group, own) && hasPort(rule) && hasServer(rule))
    );
  }

  /** Whether no inbound rule of a component's group admits the machines. */
  public blocksInbound(nodes: INodes, group: string, port: number): boolean {
    const own = this.knownGroupsOf(nodes);
    const subnets = nodes._machines.network?.subnetCidrBlocks;
    if (own === undefined || subnets === undefined || !this.componentGroups.has(comparable(group))) {
      return false;
    }

    const hasClient = ({ peerGroup, peerBlocks }: Rule) =>
      peerGroup === undefined ? peerBlocks === undefined || overlapsAny(peerBlocks, subnets) : canBeComponent(peerGroup, own);
    return !this.rules.some(
      (rule) => !rule.isOutbound && canBeComponent(rule.group, [comparable(group)]) && rule.covers(port) && hasClient(rule),
    );
  }

  /** Undefined on existing hosts, and if the machines have a group of the user, which can have further rules. */
  private knownGroupsOf(nodes: INodes): string[] | undefined {
    const groups = nodes._machines.aws?.security.groupIds.map(comparable);
    return groups?.every((group) => this.componentGroups.has(group)) === true ? groups : undefined;
  }

  private canBeServer(group: string, groups?: readonly string[]): boolean {
    if (groups?.map(comparable).includes(comparable(group)) === true) {
      return true;
    }
    // A literal, a variable, and a lookup can all name the same group.
    const differs = isCreatedByApp(group) && groups?.every(isCreatedByApp) === true;
    return !differs && !this.componentGroups.has(comparable(group));
  }
}

/** An expression of the user, such as an item of `forEach`, can stand for any group. */
function canBeComponent(group: string, components: readonly string[]): boolean {
  return components.includes(comparable(group)) || (hasToken(group) && !isCreatedByApp(group));
}

function isOfComponent({ node }: IConstruct): boolean {
  return node.scope instanceof ComponentSecurityGroup;
}

function isCreatedByApp(group: string): boolean {
  return /^aws_security_group\.[\w-]+\.id$/.test(referenceOf(group)?.identifier ?? "");
}

function ruleOf(resource: TerraformResource): Rule {
  const input = <Value = string>(name: string) => Reflect.get(resource, `${name}Input`) as Value | undefined;
  const protocol = input("ipProtocol") ?? input("protocol");
  const [fromPort, toPort] = [input<number>("fromPort"), input<number>("toPort")];
  const hasAnyPort = protocol === "-1" || protocol === "all" || [fromPort, toPort].some((port) => isNumberToken(port ?? 0));

  const group = input("securityGroupId") ?? "";
  const block = input("cidrIpv4");
  const hasOtherPeers = (input("prefixListIds") ?? input("selfAttribute")) !== undefined;
  return {
    isOutbound: resource.terraformResourceType.includes("egress") || input("type") === "egress",
    group,
    peerGroup: input("referencedSecurityGroupId") ?? input("sourceSecurityGroupId"),
    peerBlocks: hasOtherPeers ? undefined : block === undefined ? input<string[]>("cidrBlocks") : [block],
    isDefault: isOfComponent(resource),
    covers: (port) => hasAnyPort || covers({ protocol, fromPort, toPort }, port),
  };
}
