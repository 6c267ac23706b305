import { ConfigurationError } from "../../../core/errors";
import { Size } from "../../../core/size";
import { DEFAULT_VOLUME_SIZE } from "../../../nodes/content/content-model";
import { AdditionalVolume } from "../../../nodes/content/content-props";
import { MesosResource, MesosResources } from "../../resources/mesos-resources";
import { hasRootDisk } from "../../resources/resource-model";
import { detectedDisk } from "../offers/agent-offer";

/** A data volume that agents offer as a disk of type `MOUNT`. A framework uses the whole disk for one persistent volume. */
export interface MesosMountDisk extends AdditionalVolume {
  /**
   * Role that the disk is statically reserved for.
   *
   * @default - the flag `defaultRole` of the agent
   */
  readonly role?: string;
}

/** The rest of a volume is for the metadata of ext4, and for its blocks that only root can use. */
const USABLE = 0.9;

/**
 * Adds the disks to the resources of agents.
 *
 * @param workVolume undefined on existing hosts
 */
export function withMountDisks(
  path: string,
  disks: readonly MesosMountDisk[],
  workVolume: Size | undefined,
  resources = MesosResources.of([]),
): MesosResources {
  if (workVolume === undefined) {
    throw new ConfigurationError(path, {
      what: "mountDisks needs volumes of AWS, which existing hosts lack",
      fix: "mount your own disks, and add MesosResource.mountDisk() to `resources`",
    });
  }
  const usable = (size = DEFAULT_VOLUME_SIZE) => Size.mebibytes(Math.floor(size.toMebibytes() * USABLE));
  // Agents with any disk resource no longer detect the disk of their work directory, which sandboxes need.
  const hasDisk = hasRootDisk(resources._checked(path));
  return [
    ...(hasDisk ? [] : [MesosResource.scalar("disk", Math.floor(detectedDisk(usable(workVolume)) ?? 0))]),
    ...disks.map((disk) => MesosResource.mountDisk(disk.mountPoint, usable(disk.size), { role: disk.role })),
  ].reduce((all, resource) => all._with(path, resource), resources);
}
