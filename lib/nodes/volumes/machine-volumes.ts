import { Construct } from "constructs";
import type { NodesManifest } from "../../contracts/manifests/nodes";
import { BACKUP_TAG } from "../../contracts/stack/backup-tag";
import { EbsVolume } from "../../core/aws";
import { checkLater } from "../../core/check-later";
import { ConfigurationError } from "../../core/errors";
import { WarningDetails } from "../../core/warning-ids";
import { terraformAddress } from "../../terraform/dependencies";
import type { AwsMachines } from "../aws/aws-machines";
import { Backup } from "./backup";
import { BackupProps } from "./backup-props";
import { VolumeName, VolumeRequest } from "./data-volumes";
import { MembersRecord, refuseEmptyMajority } from "./lost-volumes";
import { restoreVolumes } from "./restore";

/** Volumes with state that a cluster cannot rebuild. */
const BACKED_UP: readonly VolumeName[] = ["zookeeper", "mesos-master", "jenkins", "framework"];

interface ComponentVolumes {
  readonly path: string;
  readonly request: VolumeRequest;
  /** By host name. */
  readonly volumes: ReadonlyMap<string, EbsVolume>;
}

/** Backups and restores of the data volumes of a group or a pool. */
export class MachineVolumes {
  /** By the construct path of a quorum. It adds its record before its volumes. */
  public readonly membersRecords = new Map<string, MembersRecord>();

  /** The volumes that can contain persistent volumes. An agent pool adds its `mountDisks` before it creates them. */
  public readonly ofAgents = new Set<string>(["mesos-agent"]);

  private backup?: Backup;
  private readonly backupVisits: Array<(backup: Backup) => void> = [];
  /** The names in `ofAgents` that get snapshots. */
  private readonly includedOfAgents = new Set<string>();
  private readonly components: ComponentVolumes[] = [];

  public constructor(
    private readonly nodes: Construct,
    private readonly aws: AwsMachines,
  ) {}

  /** The part of the manifest that `status` and `restore` read. */
  public get manifest(): Pick<NodesManifest, "backup" | "restorable" | "voterRecords" | "zooKeeperVersion"> {
    const restorable = this.components.map(({ path, request, volumes }) => ({
      path,
      name: request.name,
      resources: Object.fromEntries([...volumes].map(([hostname, volume]) => [hostname, terraformAddress(volume)])),
      snapshotIds: request.props.snapshotIds,
    }));
    const voterRecords = [...this.membersRecords.values()].map(({ resource }) => terraformAddress(resource));
    return {
      voterRecords: voterRecords.length === 0 ? undefined : voterRecords,
      zooKeeperVersion: [...this.membersRecords.values()].flatMap(({ zooKeeperVersion }) => zooKeeperVersion ?? [])[0],
      backup: this.backup && {
        tag: BACKUP_TAG,
        intervalHours: this.backup.intervalHours,
        ...(this.includedOfAgents.size > 0 && { agentVolumes: [...this.includedOfAgents] }),
      },
      restorable: restorable.length === 0 ? undefined : restorable,
    };
  }

  /**
   * Warns if a `backup` that the user set on these machines does nothing. It is no error, because components can share their options. With
   * `includeAgents`, the user counts on snapshots of these machines, so it is one.
   */
  public expectBackup({ includeAgents }: BackupProps): void {
    const warning: WarningDetails = {
      id: "nothing-to-back-up",
      what: "backup has no effect, because these machines have no data volume that it includes",
      fix: "set it on the machines of ZooKeeper, masters, fixed agents, Jenkins, or a framework, or in MachineDefaults",
    };
    const error = {
      what: "backup.includeAgents requires agents with data volumes, and these machines have none",
      fix: "remove `backup` here, and keep persistent volumes in a fixed pool",
    };
    const findings = includeAgents === true ? { errors: [error] } : { warnings: [warning] };
    checkLater(this.nodes, () => (this.backup === undefined ? findings : {}));
  }

  /** The tags that select a new volume for backups, if it gets any. */
  public backupTags(name: VolumeName, kmsKeyArn: string | undefined): Record<string, string> {
    const { network, spec } = this.aws;
    const { backup } = spec.options;
    if (backup?.includeAgents === true && this.ofAgents.has(name)) {
      this.includedOfAgents.add(name);
    } else if (backup === undefined || !BACKED_UP.includes(name)) {
      return {};
    }
    if (this.backup === undefined) {
      const created = new Backup(this.nodes, network.zoneId, spec.options);
      this.backup = created;
      this.backupVisits.forEach((visit) => visit(created));
    }
    return this.backup.include(kmsKeyArn);
  }

  /** Visits the snapshot policy now, or when the first volume needs it. */
  public withBackup(visit: (backup: Backup) => void): void {
    if (this.backup === undefined) {
      this.backupVisits.push(visit);
    } else {
      visit(this.backup);
    }
  }

  /** Records a component's volume after all machines have it, and restores it from `snapshotIds`. */
  public add(path: string, request: VolumeRequest): void {
    const { name, props } = request;
    const { snapshotIds } = props;
    const machines = this.aws.machines.filter(({ volumes }) => volumes.has(name));
    if (machines.some(({ resource }) => resource.forEach !== undefined)) {
      if (snapshotIds !== undefined) {
        throw new ConfigurationError(path, {
          what: "snapshotIds is not available for a pool, whose machines start with empty volumes",
          fix: "remove it, or use a NodeGroup",
        });
      }
      return;
    }
    const volumes = new Map(machines.map((each) => [each.builder.config.hostname, each.volumes.get(name)?.volume as EbsVolume]));
    if (snapshotIds !== undefined) {
      const instances = machines.map(({ resource }) => resource);
      restoreVolumes(this.nodes, { path, name, network: this.aws.network, snapshotIds, volumes, instances });
    }
    const record = this.membersRecords.get(path);
    if (record !== undefined && snapshotIds === undefined && BACKED_UP.includes(name)) {
      refuseEmptyMajority(path, volumes, record);
    }
    if (snapshotIds !== undefined || BACKED_UP.includes(name)) {
      this.components.push({ path, request, volumes });
    }
  }
}
