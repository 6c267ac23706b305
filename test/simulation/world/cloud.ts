import { Volume } from "./machine";
import { Data } from "./quorum";
import type { World } from "./world";

export interface Snapshot {
  readonly id: string;
  readonly volumeId: string;
  readonly started: number;
  readonly completed: number;
  readonly tags: Readonly<Record<string, string>>;
  readonly data?: Data;
}

/** The volumes, snapshots, and parameters in AWS. */
export class Cloud {
  public readonly volumes = new Map<string, Volume>();
  public readonly snapshots = new Map<string, Snapshot>();
  /** All versions of each parameter that commands write. */
  public readonly parameters = new Map<string, ReadonlyArray<{ readonly value: string; readonly modified: number }>>();
  /** Whether the AWS CLI gets errors from EC2. Terraform retries until it gets an answer. */
  public isEc2Silent = false;

  private lastId = 0;

  public constructor(private readonly world: World) {}

  public newId(prefix: string): string {
    return `${prefix}-${(++this.lastId).toString(16).padStart(17, "0")}`;
  }

  public createVolume(tags: Record<string, string>, snapshotId = ""): Volume {
    const volume = { id: this.newId("vol"), created: this.world.clock.now, tags, data: this.snapshots.get(snapshotId)?.data };
    this.volumes.set(volume.id, volume);
    return volume;
  }

  public createSnapshot({ id: volumeId, data }: Volume, tags: Snapshot["tags"], seconds: number): Snapshot {
    const { now } = this.world.clock;
    const snapshot = { id: this.newId("snap"), volumeId, started: now, completed: now + seconds, tags: { ...tags }, data };
    this.snapshots.set(snapshot.id, snapshot);
    return snapshot;
  }

  /** One run of the backup's schedule. */
  public backUp(): void {
    this.world.settle();
    for (const volume of this.volumes.values()) {
      if ("mesos-constructs:backup" in volume.tags) {
        this.createSnapshot(volume, volume.tags, 0);
      }
    }
  }
}
