import { Construct } from "constructs";
import { stagesIn } from "../contracts/voters/stages";
import { ConfigurationError } from "../core/errors";
import { OperatingSystem } from "../machine/operating-system";
import { IClusterNetwork } from "../network";
import { checkHostNames, checkPrefix, hostnamePrefixOf } from "../network/dns/host-names";
import { networkContextOf } from "../network/network-context";
import { checkProperties } from "../properties/check-properties";
import { requireHostKeys } from "../remote/unknown-host-keys";
import { checkValue } from "../settings/check-value";
import { integer, literal } from "../settings/value-types";
import { createUntraced } from "../terraform/untraced";
import { AwsMachines } from "./aws/aws-machines";
import { machineSpec } from "./aws/machine-spec";
import { Member } from "./aws/member";
import { NodeRole } from "./aws/node-role";
import { checkInstanceType } from "./aws/plan-checks";
import { PolicyStatement } from "./aws/policy-statement";
import { placeMembers, Spread } from "./aws/spread";
import { withBuiltInDefaults } from "./defaults/built-in-defaults";
import { MachineOptions } from "./machine-options";
import { MachineSet } from "./machine-set";
import { INamedNodes } from "./nodes";
import { Rollout } from "./updates/rollout";

/** One named machine of a group. */
export interface NodeGroupMember {
  /** Host name without the domain: 1 to 63 lowercase letters, digits, and inner hyphens. */
  readonly hostname: string;

  /**
   * IPv4 address of the machine's interface, in one of the network's subnets.
   *
   * @default - an address that EC2 chooses once; it persists when you replace the instance
   */
  readonly privateIp?: string;
}

/** Properties of a group of named machines. */
export interface NodeGroupProps extends NodeGroupOptions {
  /** Network of the machines. */
  readonly network: IClusterNetwork;
}

/** Options of a group of machines, without its network. */
export interface NodeGroupOptions extends MachineOptions {
  /**
   * Number of machines, which are spread over the zones of the network. An alternative to `members`.
   *
   * @default - the number of `members`, or 3
   */
  readonly size?: number;

  /**
   * Prefix for generated host names. For example, `zk` results in zk-1, zk-2, and zk-3. Ignored if `members` is set.
   *
   * @default - the ID of the construct in lowercase
   */
  readonly hostnamePrefix?: string;

  /**
   * Names and addresses of the machines. The host name identifies a machine. With `access`, keep their order, and add new ones at the end.
   *
   * A `privateIp` chooses the zone of its machine. In a group of up to nine machines, any other new machine goes to a zone with the fewest
   * machines that stay. In a larger group, the machines take the zones in turn.
   *
   * @default - `size` machines with generated names
   */
  readonly members?: NodeGroupMember[];
}

const SIZE = literal(integer({ min: 1, example: 3 }));

/**
 * Named machines, for services with a quorum and services that clients find by name.
 *
 * Pass the group as `nodes` to components that share its machines. For many agents, use `MesosAgentPool` with `size` instead.
 *
 * Each machine keeps its IP address, data volumes, and DNS records when you replace its instance. An apply never replaces instances because of a
 * changed configuration, image, instance type, or key, so it cannot restart all members at once. Rolling updates apply a changed configuration to
 * running machines. Every plan lists the other changes as pending, until you replace the instance.
 *
 * With AWS provider 6, the plan for a new interface names `availability_zone` as the reason for the new instance, but the zone stays.
 *
 * @example
 * new NodeGroup(stack, "Nodes", { network });
 */
export class NodeGroup extends Construct implements INamedNodes {
  /** Network of the machines. */
  public readonly network: IClusterNetwork;

  public readonly operatingSystem: OperatingSystem;

  public readonly hostnames: string[];

  /** @internal */
  public readonly _machines: MachineSet;

  public constructor(scope: Construct, id: string, props: NodeGroupProps) {
    super(scope, id);
    const own = checkProperties(this, "NodeGroupProps", props);
    props = withBuiltInDefaults(this, own);
    const { path } = this.node;
    const { network, access, size = 3, hostnamePrefix = hostnamePrefixOf(this) } = props;
    if (props.members === undefined) {
      checkPrefix(path, hostnamePrefix);
    }
    const spec = machineSpec(path, props);

    if (props.members !== undefined && props.size !== undefined) {
      throw new ConfigurationError(path, { what: "size and members exclude each other", fix: "remove size" });
    }
    checkValue(path, { size }, SIZE);

    const wanted: readonly NodeGroupMember[] =
      props.members ?? Array.from({ length: size }, (_, index) => ({ hostname: `${hostnamePrefix}-${index + 1}` }));
    const stage = stagesIn(this)?.groups[path];
    const members =
      stage?.machines.map((hostname) => wanted.find((each) => each.hostname === hostname) ?? { hostname }) ?? wanted;
    this.hostnames = members.map(({ hostname }) => hostname);
    checkHostNames(path, "members", this.hostnames);

    this.network = network;
    this.operatingSystem = spec.operatingSystem;

    const aws = createUntraced(AwsMachines, this, network, spec, own);
    const placed = placeMembers(path, network, wanted);
    const spread = Spread.of(this, network, placed);
    // The program's list chooses the zone of a new machine, even in a stage.
    const machines = members.map((member, index) =>
      wanted.includes(member)
        ? createUntraced(Member, this, aws, member, placed[wanted.indexOf(member)].zone, spread)
        : createUntraced(Member, this, aws, member, index),
    );
    aws.setMachines(machines.map(({ resources }) => resources));

    checkInstanceType(
      this,
      spec.instanceType,
      aws.machines.flatMap(({ availabilityZone }) => availabilityZone ?? []),
    );

    const rollout =
      access &&
      new Rollout(
        access,
        machines.map((member) => member.addBootStep(access)),
      );
    if (rollout !== undefined) {
      requireHostKeys(this, rollout.access, this.hostnames);
      // Updates start after all instances exist, because voters need each other at their first start.
      const instances = aws.machines.map(({ resource }) => resource);
      machines.forEach((member) => member.roll(rollout, instances));
    }

    this._machines = new MachineSet(this, {
      kind: "group",
      machines: aws.machines,
      networkContext: networkContextOf(network),
      architecture: spec.architecture,
      fqdns: () => this.fqdns,
      privateIps: machines.map(({ privateIp }) => privateIp),
      targets: machines.map(({ target }) => target),
      aws,
      rollout,
    });
  }

  public get fqdns(): string[] {
    return this.hostnames.map((hostname) => `${hostname}.${this.network.domainName}`);
  }

  public get addresses(): string[] {
    return [...this._machines.privateIps];
  }

  /** IAM role of the machines. Throws an error if they have `instanceProfileName`. */
  public get role(): NodeRole {
    return NodeRole.of(this);
  }

  /**
   * Adds a statement to the IAM role of the machines.
   *
   * @param statement actions and their resources
   */
  public addToRolePolicy(statement: PolicyStatement): void {
    this.role.addToPolicy(statement);
  }
}
