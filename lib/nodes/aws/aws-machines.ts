import { Construct } from "constructs";
import { checkLater } from "../../core/check-later";
import { checkTags } from "../../core/tags";
import { TerraformResource } from "../../core/terraform";
import { MachineFile } from "../../machine/machine-fragment";
import { OutboundSettings } from "../../machine/outbound";
import { fillPlaceholders } from "../../machine/placeholders";
import { SecretReference } from "../../machine/secret";
import { IClusterNetwork } from "../../network/cluster-network";
import { Connections } from "../../network/connections";
import { networkContextOf } from "../../network/network-context";
import { RemoteTarget } from "../../remote/management-host";
import { commandSizeError } from "../../remote/systems-manager-command";
import { followNetwork } from "../../terraform/aws-provider";
import { insideNetwork } from "../defaults/outbound-settings";
import { MachineOptions } from "../machine-options";
import { VolumeRequest } from "../volumes/data-volumes";
import { MachineVolumes } from "../volumes/machine-volumes";
import { FileStore } from "./file-store";
import { InstanceProfile } from "./instance-profile";
import { regionOf } from "./location";
import { MachineResources } from "./machine-resources";
import { MachineSpec } from "./machine-spec";
import { NodeSecurityGroups } from "./node-security";
import { reportPendingChanges } from "./pending-configuration";
import { checkSubnets } from "./plan-checks";
import { listSecrets, SecretList } from "./secret-list";
import { reportStoppedInstances } from "./stopped-instances";
import { storablePrograms } from "./storable-programs";

type Booted = Pick<MachineResources, "builder" | "userData">;

/** About what the download of stored files adds to the user data, in characters. Shorter programs are not worth moving. */
const DOWNLOAD_LENGTH = 6000;

/** What the machines of a group or a pool share in AWS: instance type, image, IAM role, and security groups. */
export class AwsMachines {
  public readonly security: NodeSecurityGroups;
  public readonly instanceProfile: InstanceProfile;
  public readonly imageId: string;
  public readonly volumes: MachineVolumes;

  /** The proxy and the additional authorities. */
  public readonly outbound?: OutboundSettings;

  /** The members of a group, or one entry for all machines of a pool. Their nodes add them. Empty for an Auto Scaling group. */
  public readonly machines: MachineResources[] = [];

  private readonly userFiles = new Map<string, MachineFile>();
  /** The library's programs that have moved to the store. */
  private programs?: readonly MachineFile[];
  private store?: FileStore;
  private template?: Booted;

  /** @param own the options without inherited defaults */
  public constructor(
    private readonly nodes: Construct,
    public readonly network: IClusterNetwork,
    public readonly spec: MachineSpec,
    own: MachineOptions,
  ) {
    followNetwork(nodes, network);
    checkTags(nodes, spec.options.tags);
    this.security = new NodeSecurityGroups(nodes, network, spec.options);
    this.instanceProfile = new InstanceProfile(nodes, spec.options);
    this.outbound = insideNetwork(spec.outbound, networkContextOf(network));
    this.imageId = spec.image._imageId(nodes, spec.rootVolumeGibibytes);
    this.volumes = new MachineVolumes(nodes, this);
    if (own.backup !== undefined) {
      this.volumes.expectBackup();
    }
  }

  /** Name of the region. Its data source is created on first use. */
  public get region(): string {
    return regionOf(this.nodes);
  }

  /** Tags for resources of the machines. */
  public get tags(): Record<string, string> | undefined {
    return this.spec.options.tags;
  }

  /** How Systems Manager finds an instance. Undefined with any other access. */
  public targetFor(resource: TerraformResource, id: string): RemoteTarget["instance"] {
    const { access } = this.spec.options;
    return access === undefined || access._ssh !== undefined ? undefined : { id, region: this.region, resource };
  }

  /** Takes the members of a group, or one entry for a pool. Plans then report those that need attention. */
  public setMachines(machines: readonly MachineResources[]): void {
    this.machines.push(...machines);
    reportPendingChanges(this.nodes, this);
    reportStoppedInstances(this.nodes, this);
  }

  /** Takes the content of a launch template instead of machines. */
  public setTemplate(template: Booted): void {
    this.template = template;
  }

  /** Adds the security group of a component, and checks the zones that its volumes need. */
  public add(connections: Connections | undefined, volumes: readonly VolumeRequest[]): void {
    if (connections !== undefined) {
      this.security.add(connections);
    }
    if (volumes.length > 0) {
      checkSubnets(this.nodes, this.network);
    }
  }

  /**
   * Moves the user's files to S3 as soon as the user data of a machine is too large. If that is not enough, the library's programs follow. Call it
   * after every change of the machines.
   */
  public fitUserData(userFiles: readonly MachineFile[] = []): void {
    userFiles.forEach((file) => this.userFiles.set(file.path, file));
    const isTight = () => this.booted.some(({ userData }) => !userData.hasRetries);
    if (this.store === undefined && this.userFiles.size > 0 && isTight()) {
      this.useStore();
    }
    if (this.programs !== undefined || isTight()) {
      const programs = storablePrograms(this.booted.map(({ builder }) => builder.config));
      if (this.store !== undefined || this.isWorthAStore(programs)) {
        this.programs = programs;
        this.useStore();
      }
    }
  }

  /** Lets the machines read only these secrets, and lists the generated ones for `create-secrets`. */
  public allowSecrets(secrets: readonly SecretReference[], pool?: SecretList["pool"]): void {
    this.instanceProfile.allowSecrets(
      pool === undefined ? secrets : secrets.map((secret) => ofEveryMachine(secret, pool.prefix)),
    );
    listSecrets(this.nodes, secrets, pool);
  }

  private get booted(): readonly Booted[] {
    return this.template === undefined ? this.machines : [this.template];
  }

  private isWorthAStore(programs: readonly MachineFile[]): boolean {
    // The user's own role cannot read a new bucket, so its machines go without retries for as long as they fit.
    const hasOwnRole = this.spec.options.instanceProfileName !== undefined;
    return (
      programs.reduce((sum, { content }) => sum + content.length, 0) > DOWNLOAD_LENGTH &&
      (!hasOwnRole || this.booted.some(({ userData }) => userData.validate().length > 0))
    );
  }

  private useStore(): void {
    const store = (this.store ??= this.createStore());
    this.booted.forEach(({ builder }) => builder.storeFiles(store));
  }

  private createStore(): FileStore {
    const { options } = this.spec;
    const forTemplate = this.template !== undefined;
    if (options.access !== undefined && options.access._ssh === undefined && !forTemplate) {
      // An update names every file that restarts a service, even if the file is stored.
      const fix = "pack many files into one archive for `downloads`";
      checkLater(this.nodes, () => ({ errors: [commandSizeError(this.machines[0].builder.shortScript, fix)] }));
    }
    const files = () => [...this.userFiles.values(), ...(this.programs ?? []).filter(({ path }) => !this.userFiles.has(path))];
    return new FileStore(this.nodes, options, files, forTemplate);
  }
}

/** All machines of a pool share a role, so it allows the secret of every possible host name. A longer pattern could match another pool. */
function ofEveryMachine(secret: SecretReference, prefix: string): SecretReference {
  return secret.kind === "parameter" ? { ...secret, name: fillPlaceholders(secret.name, () => `${prefix}-????`) } : secret;
}
