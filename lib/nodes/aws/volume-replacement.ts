// EC2 cannot delete an attached volume, so an apply that replaces only the volume would wait for its whole timeout.
import { EbsVolume, Instance, VolumeAttachment } from "../../core/aws";
import { COMMAND } from "../../core/command";
import { addDependency, terraformAddress } from "../../terraform/dependencies";
import { escapeTemplate } from "../../terraform/template-text";
import { DEVICES, VolumeName } from "../volumes/data-volumes";
import { isPlanned } from "../volumes/lost-volumes";

/** One data volume of each machine in a pool. */
interface PoolVolume {
  readonly name: VolumeName;
  readonly instance: Instance;
  readonly volume: EbsVolume;
  readonly attachment: VolumeAttachment;
}

/** Makes the replacement of a volume replace its instance too. */
export function replaceWithVolume(instance: Instance, volume: EbsVolume): void {
  const trigger = `${terraformAddress(volume)}${volume.forEach === undefined ? "" : "[each.key]"}.id`;
  const { lifecycle } = instance;
  instance.lifecycle = { ...lifecycle, replaceTriggeredBy: [...(lifecycle?.replaceTriggeredBy ?? []), trigger] };
}

/**
 * Fails a plan that creates a volume while its instance keeps the old one. Large pools need this in place of a trigger, which
 * gives each instance an edge to every volume.
 *
 * An additional volume passes, and so does the successor of a lost one. The disks of a new instance are unknown until the apply,
 * in which the volume already exists.
 */
export function refuseVolumeAlone(path: string, { name, instance, volume, attachment }: PoolVolume): void {
  // Terraform must terminate the instance first, even if an override has removed the volume from its user data.
  addDependency(instance, [volume]);

  const ownInstance = `${terraformAddress(instance)}[each.key]`;
  const ownVolume = `${terraformAddress(volume)}[each.key]`;

  // A deployed volume can have a device other than the one in `DEVICES`. Then only its tag identifies it.
  const isOldVolume = `disk.device_name == "${DEVICES[name]}" || try(endswith(disk.tags.Name, " ${name}"), false)`;
  const hasOldVolume = `anytrue([for disk in ${ownInstance}.ebs_block_device : ${isOldVolume}])`;

  const refusal = {
    condition: `\${${isPlanned(ownVolume)} ? !${hasOldVolume} : true}`,
    errorMessage:
      `[${escapeTemplate(path)}] the volume ${name} of \${each.key} must be replaced together with its instance, because EC2 cannot ` +
      `delete an attached volume. Undo this change and run \`${COMMAND} replace \${each.key} --volume ${name}\`, or add ` +
      `-replace='${terraformAddress(instance)}["\${each.key}"]', which drains no agent.`,
  };
  attachment.lifecycle = { ...attachment.lifecycle, precondition: [refusal] };
}
