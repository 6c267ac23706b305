import { Machine } from "../../../support/machine";

/** The size of the file system on a mount point. */
export async function volumeBytes(machine: Machine, mountPoint: string): Promise<number> {
  return Number(await machine.run(`echo $(($(stat -f -c '%b * %S' ${mountPoint})))`));
}

/** Takes all free space of a volume, and restarts the service that needs some. */
export async function fillVolume(machine: Machine, mountPoint: string, service: string): Promise<void> {
  await machine.run(`systemctl stop ${service}
    fallocate -l $(($(stat -f -c '%a * %S' ${mountPoint}))) ${mountPoint}/filler
    cat /dev/zero >> ${mountPoint}/filler 2> /dev/null
    systemctl start --no-block ${service}`);
}

/** Doubles the disk behind a mount point. The emulated AWS changes only its record of the volume. */
export async function enlargeVolume(machine: Machine, mountPoint: string): Promise<void> {
  machine.enlargeVolume((await machine.run(`findmnt -no SOURCE ${mountPoint}`)).trim());
}
