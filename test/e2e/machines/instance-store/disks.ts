import { chmodSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "fs";
import { dirname, join, resolve } from "path";
import { savedDirectory } from "../../../support/inputs/user-files";
import { Volume } from "../../../support/machine/vpc";
import { output } from "../../../support/tools";

const fake = (name: string) => readFileSync(resolve(__dirname, "../../../fakes/instance-store", name), "utf8");

/** The bench has only one kind of disk. `present-disks` gives each its model. */
export const DISKS: readonly Volume[] = [
  { id: "vol-first", sizeMiB: 256 },
  { id: "vol-second", sizeMiB: 256 },
  { id: "vol-array", sizeMiB: 512 },
  { id: "vol-blank", sizeMiB: 256 },
];

export const device = (name: string) => `/dev/disk/by-id/nvme-Amazon_Elastic_Block_Store_vol${name}`;

/** With this file, the next boot finds its local disks erased, as after a stop. */
export const STOPPED = "/var/lib/stopped";

/** With this file, the next boot finds no local disks. */
export const NO_DISKS = "/var/lib/no-disks";

const HARDWARE = `#!/bin/sh
set -eu
[ -e ${device("array")} ] || exit 0
if [ -e ${STOPPED} ]; then
  for disk in ${["first", "second", "array"].map(device).join(" ")}; do blkdiscard -f $disk; done
  rm ${STOPPED}
fi
kind=local
[ ! -e ${NO_DISKS} ] || kind=ebs
present-disks ${device("array")} ebs:${device("blank")} $kind:${device("first")} $kind:${device("second")}
`;

/** Stands in for a daemon of the image, which records each start in its directory. */
const daemon = (name: string, order = "") =>
  `[Unit]\n${order}\n[Service]\nExecStartPre=/bin/sh -c 'echo >> /var/lib/${name}/starts'\nExecStart=/bin/sleep infinity\n`;

function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = savedDirectory({});
  chmodSync(folder, 0o755);
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content, { mode: content.startsWith("#!") ? 0o755 : 0o644 });
  }
  return folder;
}

/** A layer that presents the disks early in each boot, and has stand-ins for Docker and containerd. */
export function imageWithDisks(): string {
  const units = "etc/systemd/system";
  const image = folderWith({
    "usr/local/bin/present-disks": fake("present-disks"),
    "usr/local/bin/hardware": HARDWARE,
    "usr/local/bin/docker":
      '#!/bin/sh\ncase $* in *version*) echo "Docker version 28.5.2, build 0" ;; *) echo "CONTAINER ID" ;; esac\n',
    [`${units}/hardware.service`]:
      "[Unit]\nDefaultDependencies=no\nBefore=sysinit.target\n[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/usr/local/bin/hardware\n",
    [`${units}/containerd.service`]: daemon("containerd"),
    [`${units}/docker.service`]: daemon("docker", "Requires=containerd.service\nAfter=containerd.service"),
  });
  for (const [target, unit] of Object.entries({ sysinit: "hardware", "multi-user": "docker" })) {
    mkdirSync(join(image, units, `${target}.target.wants`));
    symlinkSync(`../${unit}.service`, join(image, units, `${target}.target.wants/${unit}.service`));
  }
  return image;
}

/** A folder with the fake mdadm as a package. The bench shares this computer's kernel, which need not have md. */
export function mdadmPackage(): string {
  const control = "Package: mdadm\nVersion: 1\nArchitecture: all\nMaintainer: Tests <root@localhost>\nDescription: stand-in\n";
  const source = folderWith({ "DEBIAN/control": control, "usr/sbin/mdadm": fake("mdadm") });
  const folder = savedDirectory({});
  // The same bytes in each run keep the repository in the cache.
  output("env", ["SOURCE_DATE_EPOCH=1", "dpkg-deb", "--root-owner-group", "--build", source, folder]);
  return folder;
}
