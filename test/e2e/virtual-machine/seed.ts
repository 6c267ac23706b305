import { mkdirSync, writeFileSync } from "fs";
import { join } from "path";
import { Vpc } from "../../support/machine";
import { output } from "../../support/tools";
import { Options } from "./options";
import { PACKAGE_HOST } from "./package-server";

export interface SeedProps extends Options {
  readonly vpc: Vpc;
  /** The address of the package server. */
  readonly serverAddress: string;
  /** The SSH key for root. */
  readonly publicKey: string;
}

/** The serial number of a volume's disk, as on EC2. */
export const serialOf = (volumeId: string): string => volumeId.replace("-", "");

/** Writes the disk from which cloud-init reads the machine's cloud-config. Returns its file. */
export function writeSeed(folder: string, props: SeedProps): string {
  const [{ hostname, userData }] = props.vpc.machines;
  const [files, disk] = [join(folder, "seed"), join(folder, "seed.iso")];
  mkdirSync(files);
  writeFileSync(join(files, "user-data"), userData);
  writeFileSync(join(files, "meta-data"), `instance-id: i-1\nlocal-hostname: ${hostname}\n`);
  writeFileSync(join(files, "vendor-data"), surroundings(props));
  output("genisoimage", ["-quiet", "-volid", "cidata", "-rock", "-joliet", "-output", disk, files]);
  return disk;
}

/** An early script that replaces what AWS provides: DNS, the names of volumes, a key for SSH, and the distribution's archive. */
function surroundings({ vpc, serverAddress, publicKey, operatingSystem, cloudImage }: SeedProps): string {
  const [{ hostname, privateIp, volumes }] = vpc.machines;
  const { name, codename } = operatingSystem;
  const components = name === "Ubuntu" ? "main universe" : "main";
  const suites = cloudImage === undefined ? [] : [codename, `${codename}-updates`];
  const disks = volumes.map(({ id }) => serialOf(id));
  return `#cloud-boothook
#!/bin/sh
set -e
echo '${privateIp} ${hostname}.${vpc.domainName} ${hostname}' >> /etc/hosts
echo '${serverAddress} ${PACKAGE_HOST}' >> /etc/hosts
[ -L /etc/resolv.conf ] || touch /etc/resolv.conf
mkdir -p /dev/disk/by-id /root/.ssh
for disk in ${disks.join(" ")}; do ln -sf "virtio-$disk" "/dev/disk/by-id/nvme-Amazon_Elastic_Block_Store_$disk"; done
chmod 700 /root/.ssh
echo '${publicKey}' > /root/.ssh/authorized_keys
rm -f /etc/apt/sources.list.d/debian.sources /etc/apt/sources.list.d/ubuntu.sources
printf '%s\\n' ${suites.map((suite) => `'deb http://${PACKAGE_HOST}/archive ${suite} ${components}'`).join(" ")} > /etc/apt/sources.list
printf '%s\\n' 'apt: {preserve_sources_list: true}' 'manage_etc_hosts: false' > /etc/cloud/cloud.cfg.d/99-tests.cfg
${FOR_EMULATION}`;
}

/** Fixed addresses let QEMU reuse translated code. An agent exits if `docker --version` takes five seconds, so dpkg answers instead. */
const FOR_EMULATION = `echo 0 > /proc/sys/kernel/randomize_va_space
install /dev/stdin /usr/local/bin/docker << 'SCRIPT'
#!/bin/sh
case $* in *--version) exec dpkg-query --show --showformat 'Docker version \${source:Upstream-Version}' docker.io ;; esac
exec /usr/bin/docker "$@"
SCRIPT
`;
