import { readlinkSync, statSync, truncateSync } from "fs";
import { join } from "path";
import { Bench, Machine } from "../support/machine";
import { output } from "../support/tools";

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
export async function enlargeVolume(bench: Bench, machine: Machine, mountPoint: string): Promise<void> {
  const id = (await machine.run(`findmnt -no SOURCE ${mountPoint}`)).trim().split("_").at(-1) as string;
  const file = join(bench.namespaces.internet, "../../bench", id);
  truncateSync(file, statSync(file).size * 2);
  output("losetup", ["--set-capacity", readlinkSync(`${file}.device`)]);
}
