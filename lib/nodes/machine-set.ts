import { Construct, IConstruct } from "constructs";
import { NodesManifest } from "../contracts/manifests/nodes";
import { ServiceManifest } from "../contracts/manifests/operations";
import { ScalingGroup } from "../contracts/manifests/scaling-group";
import { Lock, requirementsOf } from "../contracts/software/lock-file";
import { SoftwareList, softwareOf } from "../contracts/software/software-list";
import { Route53Record } from "../core/aws";
import { TerraformResource } from "../core/terraform";
import { ExpectedDefinition } from "../in-place-update/adoption";
import { MachineRole } from "../machine/machine-fragment";
import { Architecture } from "../machine/placeholders";
import { SecretReference } from "../machine/secrets/secret";
import { protectNames } from "../network/network-assets";
import { NetworkContext } from "../network/network-context";
import { ComponentSecurityGroup } from "../network/security-groups/component-security-group";
import { DeletionProtection } from "../record/deletion-protection";
import { MachineAccess } from "../remote/machine-access";
import { anyOf, ManagementHost, RemoteTarget } from "../remote/management-host";
import { addDependency } from "../terraform/dependencies";
import { checkStackOf } from "../terraform/stack-checks";
import { SharedTexts } from "../terraform/texts/shared-texts";
import type { BatchPause } from "./auto-scaling/replacement-step";
import { AwsMachines } from "./aws/aws-machines";
import { neededPermissions, Permission, permissionText, reportPermissions } from "./aws/permissions";
import { fromMirror } from "./defaults/from-mirror";
import { lockOf } from "./defaults/software-mirror";
import { holdIfMoving, MachineBuilder } from "./machine-builder";
import { MachineOptions } from "./machine-options";
import { MachineSetProps } from "./machine-set-props";
import { addManifest } from "./manifest";
import { NodeComponent } from "./node-component";
import { checkBatchSize } from "./updates/batch-size";
import { operationsManifest } from "./updates/operations-manifest";
import { Rollout } from "./updates/rollout";
import { DeviceOwners } from "./volumes/device-owners";
import { protectVolumes } from "./volumes/volume-assets";

const HOSTS_NEED = "the hosts must be EC2 instances with a role that allows";

/** The machines behind every kind of nodes. Components use only this class, so that they run on all kinds. */
export class MachineSet {
  /** Network and domain of the machines. */
  public readonly networkContext: NetworkContext;

  public readonly architecture: Architecture;

  /** Addresses of the machines. For a pool, this is a Terraform reference to a list. */
  public readonly privateIps: string[];

  /** What the machines have in AWS. Undefined for existing hosts. */
  public readonly aws?: AwsMachines;

  /** Rolling updates of the machines, if they have `access`. */
  public readonly rollout?: Rollout;

  /** The Auto Scaling group that starts and terminates the machines, if they have one. */
  public readonly scaling?: ScalingGroup;

  /** Only the replacement of an Auto Scaling group reads this. */
  public readonly batchPause: BatchPause = {};

  /** Components add what the commands `status` and `replace` must know about them. */
  public readonly services: ServiceManifest[] = [];

  /** Construct path of the manifest that describes the machines. */
  public readonly manifestPath: string;

  private readonly parts: MachineSet[] = [];

  private lock?: Lock;

  private anyTarget?: RemoteTarget;

  private readonly devices = new DeviceOwners();

  public constructor(
    public readonly nodes: Construct,
    private readonly props: MachineSetProps,
  ) {
    const { kind, pool, scaling, machines } = props;
    this.networkContext = props.networkContext;
    this.architecture = props.architecture;
    this.privateIps = props.privateIps;
    this.aws = props.aws;
    this.rollout = props.rollout;
    this.scaling = scaling;
    this.manifestPath = props.whole?.manifestPath ?? nodes.node.path;

    if (props.whole !== undefined) {
      return;
    }

    checkStackOf(nodes);
    SharedTexts.of(nodes).addNodes(nodes);
    if (this.aws !== undefined) {
      protectNames(this.aws.network, machines[0].resource, this.aws.tags);
    }
    holdIfMoving(nodes, this.builders);
    this.startAfter(this.records);

    // Certificates alone can exceed the user data.
    if (this.aws?.outbound !== undefined) {
      this.aws.fitUserData();
      this.allow([]);
    }

    addManifest(
      nodes,
      { kind, pool, scaling },
      machines.map(({ resource }) => resource),
      () => ({
        software: this.software,
        secrets: this.builders.flatMap(({ secrets }) => secrets),
        volumes: this.aws?.volumes.manifest,
        operations: operationsManifest(
          nodes,
          props,
          [...this.services, ...this.parts.flatMap((part) => part.ownServices)],
          this.lastSteps,
        ),
      }),
    );
    this.useMirror(lockOf(nodes));
  }

  /** The machines at these positions. They stay in the rolling update of this set. */
  public part(nodes: Construct, indexes: readonly number[]): MachineSet {
    checkBatchSize(this.nodes, this.props, "select()", "a batch would mix machines with different components");
    const pick = <Item>(items: readonly Item[]) => indexes.map((index) => items[index]);
    const part = new MachineSet(nodes, {
      ...this.props,
      machines: pick(this.props.machines),
      fqdns: () => pick(this.fqdns ?? []),
      privateIps: pick(this.privateIps),
      targets: pick(this.targets),
      whole: this,
    });
    this.parts.push(part);
    return part;
  }

  /** This set, or the one that it is a part of. */
  public get whole(): MachineSet {
    return this.props.whole ?? this;
  }

  private get ownServices(): ServiceManifest[] {
    const hostnames = this.builders.map(({ original }) => original.hostname);
    return this.services.map((service) => ({ ...service, hostnames }));
  }

  /** Lets the check before an adoption compare a definition with the running one. */
  public expectDefinition(definition: () => ExpectedDefinition): void {
    this.props.machines[0].definitions?.push(definition);
  }

  /** One for each named machine, or one for a whole pool. */
  public get builders(): MachineBuilder[] {
    return this.props.machines.map(({ builder }) => builder);
  }

  /** Undefined for existing hosts. */
  public get network(): NetworkContext["network"] {
    return this.networkContext.network;
  }

  /** How the machines reach the internet. It is the same for all of them. */
  public get outbound(): MachineBuilder["outbound"] {
    return this.builders[0].outbound;
  }

  /** False for existing hosts, even if they are EC2 instances. */
  public get isInAws(): boolean {
    return this.aws !== undefined;
  }

  /** The options of the instances, with their inherited defaults. Existing hosts have none. */
  public get options(): MachineOptions {
    return this.aws?.spec.options ?? {};
  }

  public get tags(): Record<string, string> | undefined {
    return this.options.tags;
  }

  /** The user's instance profile, whose role the library cannot change. */
  public get userInstanceProfile(): string | undefined {
    return this.options.instanceProfileName;
  }

  public get hasUserImage(): boolean {
    return this.options.image !== undefined;
  }

  /** The user's key for the machines' disks and secrets. */
  public get kmsKeyArn(): string | undefined {
    return this.options.kmsKeyArn;
  }

  /** Whether the machines have `securityGroupIds`, whose rules the library does not know. */
  public get hasUserSecurityGroups(): boolean {
    return (this.options.securityGroupIds ?? []).length > 0;
  }

  /** The names and the size of a `NodePool`. */
  public get pool(): NodesManifest["pool"] {
    return this.props.pool;
  }

  /** Number of machines that a rolling update restarts together. Undefined for a `NodeGroup`, and without `access`. */
  public get batchSize(): number | undefined {
    return this.props.batchSize;
  }

  /** Host names with their domain. Undefined if AWS chooses them. */
  public get fqdns(): readonly string[] | undefined {
    return this.props.fqdns?.();
  }

  /** How Terraform connects to running machines. */
  public get access(): MachineAccess | undefined {
    return this.rollout?.access;
  }

  /** The last steps of the rolling update or the replacement. Without `access`, the instances. */
  public get lastSteps(): readonly TerraformResource[] {
    const { lastStep, machines } = this.props;
    return lastStep === undefined ? (this.rollout?.lastSteps ?? machines.map(({ resource }) => resource)) : [lastStep];
  }

  /** Connection data of the machines. Empty for a pool. */
  public get targets(): readonly RemoteTarget[] {
    return this.props.targets ?? [];
  }

  /** The machines that run steps for the whole cluster. They need `access` and names, so a pool has none. */
  public get managementHost(): ManagementHost | undefined {
    const { access, targets } = this;
    if (access === undefined || targets.length === 0) {
      return undefined;
    }
    this.anyTarget ??= anyOf(this.nodes, access, targets);
    return { access, target: this.anyTarget, dependsOn: this.lastSteps };
  }

  /** Users that the library creates. Undefined if the machines can have others, because they run the user's own image. */
  public get users(): readonly string[] | undefined {
    const hasDefaultImage = this.isInAws && !this.hasUserImage;
    return hasDefaultImage ? this.builders[0].original.users.map(({ name }) => name) : undefined;
  }

  /** URLs of the objects that the machines download from S3. */
  public get s3Urls(): string[] {
    return this.builders.flatMap(({ s3Urls }) => s3Urls);
  }

  /** The origins of the software. Roles install the same software on every machine. */
  public get software(): SoftwareList {
    return softwareOf(this.builders[0].original, this.architecture);
  }

  /** Installs the software from the user's bucket. Existing hosts have no role to read it. */
  public useMirror(lock: Lock | undefined): void {
    if (lock !== undefined && this.aws !== undefined) {
      this.lock = lock;
      this.builders.forEach((builder) => builder.useMirror((machine) => fromMirror(machine, this.architecture, lock)));
      this.aws.fitUserData();
      this.allow([]);
    }
  }

  /** The roles with which a construct starts services on these machines. If it has none, those of its children. */
  public serviceRolesOf({ node: { path } }: IConstruct): MachineRole[] {
    const roles = [...new Set(this.builders.flatMap(({ serviceRoles }) => serviceRoles))];
    const own = roles.filter(({ name }) => name === path);
    return own.length > 0 ? own : roles.filter(({ name }) => name.startsWith(`${path}/`));
  }

  /** Adds a component to every machine. */
  public add({
    role,
    connections,
    volumes = [],
    deletionProtection,
    serialUpdates,
    leaderLast = false,
    hooks = {},
    connectsTo = [],
    permissions = [],
    userFiles,
  }: NodeComponent): void {
    if (serialUpdates !== undefined) {
      checkBatchSize(this.nodes, this.props, serialUpdates);
    }
    this.devices.claim(role, volumes);

    // First, because it throws an error if roles conflict.
    this.builders.forEach((builder) => builder.addRole(role));
    const attachments = this.props.machines.flatMap((machine) => machine.addVolumes(volumes));
    this.aws?.add(connections, volumes);
    this.startAfter(connections === undefined ? [] : ComponentSecurityGroup.outboundRulesOf(connections));
    volumes.forEach((volume) => this.aws?.volumes.add(role.name, volume));
    protectVolumes(role.name, this, volumes);
    if (deletionProtection !== undefined && volumes.length > 0 && this.isInAws) {
      DeletionProtection.of(this.nodes).addData(deletionProtection);
    }
    this.aws?.fitUserData(userFiles);
    this.allow(permissions);

    const servers = connectsTo.flatMap((other) => other?._machines ?? []);
    this.startAfter(servers.flatMap(({ records }) => records));
    // A new configuration reaches the servers first, and they are still there when a destroy kills the tasks.
    this.startAfter(this.scaling === undefined ? [] : servers.flatMap(({ lastSteps }) => lastSteps));

    if (leaderLast) {
      this.rollout?.updateLeaderLast();
    }
    this.rollout?.waitFor(attachments);
    this.rollout?.order(
      [...servers, hooks.at?._machines].flatMap((other) => other?.rollout ?? []),
      hooks,
      this.props.whole && this.targets,
    );
  }

  /** Merges the roles again, because something that they read has changed. */
  public refresh(): void {
    this.builders.forEach((builder) => builder.refresh());
    this.aws?.fitUserData();
    this.allow([]);
  }

  /** Lets steps on the machines read secrets, without a change of the machines. Returns the resources that the steps must wait for. */
  public grantSecrets(secrets: readonly SecretReference[]): TerraformResource[] {
    this.aws?.checkSecretFiles(secrets);
    if (this.aws === undefined) {
      reportPermissions(this.nodes, HOSTS_NEED, neededPermissions(secrets));
    }
    return this.aws?.instanceProfile.addStepSecrets(secrets) ?? [];
  }

  /** Creates instances, or sets up existing hosts, only after these resources. */
  public startAfter(resources: readonly TerraformResource[]): void {
    this.props.machines.forEach(({ resource }) => addDependency(resource, resources));
  }

  /**
   * Machines start after the records of the names that they look up. Otherwise, their resolver caches the failure for minutes, and old ZooKeeper
   * versions never retry.
   */
  private get records(): Route53Record[] {
    return this.props.machines.flatMap(({ records }) => records);
  }

  /** Lets the machines read their secrets and downloads, and grants further permissions. Lists what the user must grant to existing hosts. */
  private allow(permissions: readonly Permission[]): void {
    const secrets = this.builders.flatMap((builder) => builder.secrets);
    this.aws?.checkSecretFiles(secrets);
    if (this.aws === undefined) {
      const needed = [...neededPermissions(secrets), ...permissions.map(permissionText)];
      reportPermissions(this.nodes, HOSTS_NEED, needed);
    } else {
      this.aws.allowSecrets(secrets, this.props.pool);
      // One pattern, because the objects of Jenkins' plugins alone would fill the policy.
      const mirrored = this.lock !== undefined && requirementsOf(this.software).length > 0 ? [`${this.lock.location}/*`] : [];
      this.aws.instanceProfile.allowObjects("s3:GetObject", [...this.s3Urls, ...mirrored]);
      this.aws.instanceProfile.addPermissions(permissions);
    }
  }
}
