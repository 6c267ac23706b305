import { program } from "../bundler/program";
import { systemdUnit } from "./files/formats";
import { DataVolume, DropIn, MachineFile, Unit } from "./machine-fragment";
import { MachineConfig } from "./merge";
import { placeholder, volumeIdPlaceholder } from "./placeholders";
import { DISK_SANDBOX } from "./services/sandbox";
import { requiresDropIn } from "./services/setup-unit";

const SCRIPT = "/usr/local/sbin/mount-data-volume";

export function dataVolumeUnit(volume: DataVolume): string {
  return `data-volume-${volume.name}.service`;
}

/** The units that mount other disks than data volumes. */
export function diskUnits({ units }: MachineConfig): string[] {
  return units.filter(({ mountsDisks }) => mountsDisks === true).map(({ name }) => name);
}

export function volumeDevice({ name }: DataVolume): string {
  return `/dev/disk/by-id/nvme-Amazon_Elastic_Block_Store_${placeholder(volumeIdPlaceholder(name))}`;
}

/** The command that mounts a volume. It can run again while the volume is mounted. */
export function mountCommand(volume: DataVolume): string {
  const { mountPoint, owner = "-", mode = "-" } = volume;
  return `${SCRIPT} ${volumeDevice(volume)} ${mountPoint} ${owner} ${mode}`;
}

/** The unit that mounts a volume, and the drop-ins that make services require it. */
export function volumeMountUnit(volume: DataVolume): { readonly unit: Unit; readonly dropIns: DropIn[] } {
  const name = dataVolumeUnit(volume);
  return {
    unit: {
      name,
      content: systemdUnit({
        Unit: { Description: `Data volume on ${volume.mountPoint}` },
        Service: {
          Type: "oneshot",
          RemainAfterExit: true,
          ExecStart: mountCommand(volume),
          ...DISK_SANDBOX,
        },
      }),
    },
    dropIns: [volume.before].flat().map((service) => requiresDropIn(service, name, `data-volume-${volume.name}`)),
  };
}

/**
 * Formats a disk without data, mounts it, and grows its file system to the size of the disk. If that fails, the volume keeps its size.
 *
 * Terraform attaches disks one by one after all machines have started, so the wait has no limit. A signature counts only if there are runs of
 * equal bytes around it: real metadata has some, noise has none.
 *
 * The volume of a removed component stays mounted. If the component is added again, the mount point has the right volume.
 */
export const MOUNT_SCRIPT: MachineFile = {
  path: SCRIPT,
  mode: "0755",
  content: `#!/bin/sh\n${program("installed/mount-data-volume.sh")}`,
};

/** Replaces data volumes with directories, for machines that store data on their own disk. */
export function volumesAsDirectories(machine: MachineConfig): MachineConfig {
  const places = machine.volumes.map(({ mountPoint: path, mode = "0755", owner = "root" }) => ({ path, mode, owner }));
  const directories = [...machine.directories, ...places].sort((a, b) => (a.path < b.path ? -1 : 1));
  return { ...machine, volumes: [], directories };
}
