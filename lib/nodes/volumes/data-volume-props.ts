import { Size } from "../../core/size";

/**
 * An encrypted EBS volume for data that must persist when the machine is replaced.
 *
 * At the first boot, the machine formats the volume if it is empty. With `access`, an apply grows its file system to a larger size, unless an
 * agent would get a new ID. Otherwise, the file system grows at the next boot. EBS volumes cannot shrink.
 *
 * If a volume has data but no ext4 file system, the boot stops. If you change `dataDir` or `workDir`, the update mounts the same volume at the
 * new path.
 *
 * In a fixed pool with more than 20 machines, a plan refuses to replace a volume without its instance. It can miss this if you pass
 * `-refresh=false`, target only the volume, or override `multi_attach_enabled`. The apply then waits for the attached volume.
 */
export interface DataVolumeProps {
  /**
   * Size of the volume in whole GiB.
   *
   * @default - depends on the component
   */
  readonly size?: Size;

  /**
   * EBS volume type: `gp3`, `gp2`, `io1`, `io2`, `st1`, or `sc1`.
   *
   * @default "gp3"
   */
  readonly volumeType?: string;

  /**
   * Provisioned I/O operations per second, for gp3, io1, and io2.
   *
   * @default - 3,000 for gp3; required for io1 and io2
   */
  readonly iops?: number;

  /**
   * Provisioned throughput in MiB/s, for gp3. Each MiB/s needs 4 `iops`.
   *
   * @default - 125 MiB/s
   */
  readonly throughput?: number;

  /**
   * ARN of the KMS key that encrypts the volume. Most users want `kmsKeyArn` of `MachineDefaults` instead, which covers all disks. Existing
   * volumes keep their key.
   *
   * @default - `kmsKeyArn` of the machines, or the account's default key for EBS
   */
  readonly kmsKeyId?: string;

  /**
   * Whether to take a snapshot before Terraform deletes the volume, because you destroy the stack or remove the machine. Snapshots stay in
   * your account until you delete them. An existing volume of a type other than gp3 cannot turn it off, and plans say so. Turning it
   * on for such a volume works, but that apply fails and must be repeated.
   *
   * @default true
   */
  readonly finalSnapshot?: boolean;

  /**
   * Snapshots to create the volumes from, by host name, with one for every machine of the component. `npx --no-install mesos-constructs restore`
   * finds a matching set. Pools do not support it.
   *
   * Adding, changing, or removing it never replaces a volume. A plan that would create a volume fails while the component has machines or
   * other volumes, because a member with an old copy can make its quorum lose writes. Remove it after the restore.
   *
   * @default - new volumes are empty
   */
  readonly snapshotIds?: Record<string, string>;
}
