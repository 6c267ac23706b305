import { Construct } from "constructs";
import { asJinjaTemplate } from "../../cloud-init/jinja";
import { AwsCredentials } from "../../contracts/manifests/access";
import { largestPlannedSize, ScalingGroup } from "../../contracts/manifests/scaling-group";
import { AutoscalingGroup } from "../../core/aws";
import { checkLater } from "../../core/check-later";
import { ConfigurationError } from "../../core/errors";
import { Size } from "../../core/size";
import { WarningDetails } from "../../core/warning-ids";
import { volumesAsDirectories } from "../../machine/data-volume";
import { OperatingSystem } from "../../machine/operating-system";
import { MachineFacts } from "../../machine/placeholders";
import { isUnresolved } from "../../machine/unresolved";
import { IClusterNetwork } from "../../network/cluster-network";
import { checkPrefix } from "../../network/dns/host-names";
import { networkContextOf } from "../../network/network-context";
import { takeAddresses } from "../../network/placement";
import { registerHostname } from "../../network/unique-names";
import { awsCredentials } from "../../remote/aws-credentials";
import { requireHostKeys } from "../../remote/unknown-host-keys";
import { conflicts } from "../../settings/check-value";
import { AwsMachines } from "../aws/aws-machines";
import { regionOf } from "../aws/location";
import { machineSpec, MachineSpec, oldCloudInit } from "../aws/machine-spec";
import { checkInstanceType, checkInstanceTypes } from "../aws/plan-checks";
import { UserData } from "../aws/user-data";
import { withBuiltInDefaults } from "../defaults/built-in-defaults";
import { vendorKeysOf } from "../defaults/machine-defaults";
import { addDescription, firstBootOf } from "../description-local";
import { MachineBuilder } from "../machine-builder";
import { MachineOptions } from "../machine-options";
import { MachineSet } from "../machine-set";
import { INodes } from "../nodes";
import { DEVICES, VolumeRequest } from "../volumes/data-volumes";
import { AgentScaling } from "./agent-scaling";
import { Capacity } from "./capacity";
import { createGroup } from "./group-resources";
import { MachineTemplate } from "./launch-template";
import { BOOT_VALUES, scalingFacts } from "./machine-names";
import { addReplacementStep } from "./replacement-step";
import { groupPermissions } from "./scaling-group";

export interface AutoScalingNodesProps extends MachineOptions {
  readonly network: IClusterNetwork;
  /** Names the group. */
  readonly hostnamePrefix: string;
  readonly scaling: AgentScaling;
  readonly capacity?: Capacity;
  /** Time that a machine can take to kill its tasks. */
  readonly drainSeconds: number;
}

/** The root disk and the work volume of a fixed pool together. */
const ROOT_VOLUME = Size.gibibytes(70);

/** With the VPC's ID and a prefix, the name must fit into the 255 characters of a metric's namespace. */
const MAX_NAME_LENGTH = 220;

/** Identical machines in an Auto Scaling group. They have no fixed names and no data volumes, and a change replaces them. */
export class AutoScalingNodes extends Construct implements INodes {
  public readonly operatingSystem: OperatingSystem;

  /** @internal */
  public readonly _machines: MachineSet;

  public readonly group: AutoscalingGroup;

  /** The prefix with the network's domain. Unlike the group's name, it has no references. */
  public readonly sharedName: string;

  public constructor(scope: Construct, id: string, own: AutoScalingNodesProps) {
    super(scope, id);
    const { path } = this.node;
    const { network, hostnamePrefix: prefix, scaling, capacity, drainSeconds, ...options } = withBuiltInDefaults(this, own);
    const spec = scalingSpec(path, options, capacity);
    requireHostKeys(this, options.access);
    this.operatingSystem = spec.operatingSystem;
    checkLater(this, () => ({ warnings: [keyPolicyWarning(options), neverWakesWarning(scaling)] }));

    const instanceTypes = capacity?._instanceTypes ?? [spec.instanceType];
    if (instanceTypes.length === 1) {
      checkInstanceType(this, spec.instanceType, network.availabilityZones);
    } else {
      checkInstanceTypes(this, instanceTypes);
    }

    const networkContext = networkContextOf(network);
    checkPrefix(path, prefix);
    registerHostname(this, networkContext, prefix);
    takeAddresses(this, network, scaling._max);

    const aws = new AwsMachines(this, network, spec, own);
    const facts = scalingFacts(this, network, prefix);
    const { builder, userData } = templateContent(this, aws, facts);
    aws.setTemplate({ builder, userData });

    // Two VPCs can have the same domain.
    const name = `${facts.shared.name.slice(0, MAX_NAME_LENGTH)}-${network.vpcId}`;
    const group: ScalingGroup = {
      name,
      min: scaling._min,
      max: scaling._max,
      timetable: scaling._timetable,
      instanceTypes,
      onDemandBase: capacity?._onDemandBase,
    };
    const template = new MachineTemplate(this, { aws, name: facts.shared.name, instanceTypes, builder, userData });
    const resource = createGroup(this, {
      group,
      scaling,
      template,
      subnetIds: network.subnetIds,
      drainSeconds,
    });
    this.node.defaultChild = resource;
    this.group = resource;
    this.sharedName = facts.shared.name;

    const lastStep = addReplacementStep(this, {
      group,
      resource,
      template,
      prefix,
      drainSeconds,
      access: options.access,
      // The machines fill in all placeholders themselves.
      descriptionTrigger: addDescription(this, builder, template.resource, { setUp: firstBootOf, known: () => [] }),
    });

    aws.instanceProfile.addPermissions(groupPermissions(group, aws.instanceProfile.partition));
    this._machines = new MachineSet(this, {
      kind: "scaling",
      machines: [{ builder, resource, records: [], addVolumes: (volumes) => this.refuseVolumes(volumes) }],
      networkContext,
      architecture: spec.architecture,
      privateIps: [],
      aws,
      scaling: group,
      lastStep,
    });
  }

  /** What the AWS CLI needs to find the group. Call this during synthesis. */
  public groupInAws(): AwsCredentials & { readonly name: string; readonly region: string } {
    const access = this._machines.options.access ?? {};
    return { name: this.group.name, region: regionOf(this), ...awsCredentials(this, access, this.group) };
  }

  public get hostnames(): string[] {
    throw new ConfigurationError(this.node.path, {
      what: "machines of an autoscaling pool have no fixed host names, because AWS starts and terminates them",
      fix: "use a fixed pool for anything that needs their names",
    });
  }

  public get fqdns(): string[] {
    return this.hostnames;
  }

  private refuseVolumes(volumes: readonly VolumeRequest[]): [] {
    if (volumes.length > 0) {
      throw new ConfigurationError(this.node.path, {
        what: "machines of an autoscaling pool cannot have data volumes, because AWS deletes their disks with them",
        got: DEVICES[volumes[0].name],
        fix: "increase rootVolumeSize for temporary data, or use a fixed pool",
      });
    }
    return [];
  }
}

/** Only machines report the allocation. This is no error, because a pipeline or the user's own policy can set the size. */
function neverWakesWarning({ _min: min, _timetable: timetable }: AgentScaling): WarningDetails | undefined {
  if (largestPlannedSize({ min, timetable }) > 0) {
    return undefined;
  }
  return {
    id: "pool-never-wakes",
    what: "this pool starts empty and stays empty, because min of scaling is 0, and waiting tasks do not wake a pool",
    fix: "add a schedule with minCapacity or desiredCapacity, or acknowledge this warning if you set the group's desired capacity yourself",
  };
}

/** Auto Scaling launches machines with its own role. The default policy of a key excludes that role, and synthesis cannot read the policy. */
function keyPolicyWarning({ rootVolumeKmsKeyId, kmsKeyArn }: MachineOptions): WarningDetails | undefined {
  const key = rootVolumeKmsKeyId ?? kmsKeyArn;
  if (key === undefined || key.endsWith("alias/aws/ebs")) {
    return undefined;
  }
  return {
    id: "key-policy-for-scaling",
    what: `with scaling, every launch fails unless the key policy of ${rootVolumeKmsKeyId === undefined ? "kmsKeyArn" : "rootVolumeKmsKeyId"} allows the role AWSServiceRoleForAutoScaling`,
    got: isUnresolved(key) ? undefined : key,
    fix: "let that role use the key and create grants, which a default key policy does not",
  };
}

function scalingSpec(path: string, options: MachineOptions, capacity: Capacity | undefined): MachineSpec {
  if (capacity !== undefined && options.instanceType !== undefined) {
    throw conflicts(path, "instanceType", "capacity");
  }

  const spec = machineSpec(path, {
    ...options,
    instanceType: capacity?._instanceTypes[0] ?? options.instanceType,
    rootVolumeSize: options.rootVolumeSize ?? ROOT_VOLUME,
  });
  const cloudInit = oldCloudInit(spec);
  if (cloudInit !== undefined) {
    throw new ConfigurationError(path, {
      what: "image needs cloud-init 19.4 or later with scaling, to fill in each machine's address",
      got: `cloud-init ${cloudInit}`,
      fix: "use a newer image, or a fixed pool",
    });
  }
  return spec;
}

/** What all machines of the group boot with. */
function templateContent(
  nodes: Construct,
  aws: AwsMachines,
  facts: MachineFacts,
): { builder: MachineBuilder; userData: UserData } {
  const { spec } = aws;
  const builder = new MachineBuilder({
    path: nodes.node.path,
    operatingSystem: spec.operatingSystem,
    machine: facts,
    memory: spec.memory,
    hasIamRole: true,
    outbound: aws.outbound,
    vendorKeys: vendorKeysOf(nodes),
    // Programs look up the system's host name, and the network's search domain has no record for the short one.
    transform: (machine) => ({ ...volumesAsDirectories(machine), hostname: machine.fqdn }),
  });
  Object.entries(BOOT_VALUES).forEach(([name, reference]) =>
    builder.setPlaceholder(name, { reference, longest: reference.length }),
  );

  const userData = new UserData(builder, "", asJinjaTemplate);
  checkLater(nodes, () => ({ errors: userData.validate() }));
  return { builder, userData };
}
