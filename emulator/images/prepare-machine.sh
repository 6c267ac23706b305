#!/bin/sh
# Turns a container image into a system that boots with systemd and cloud-init.
set -eu
export DEBIAN_FRONTEND=noninteractive
. /etc/os-release
packages="apt-utils ca-certificates cloud-init curl dbus e2fsprogs iproute2 locales openssh-server procps sudo systemd-sysv"
[ "$ID" != ubuntu ] || packages="$packages gnupg iptables logrotate nftables xz-utils zstd"

rm -f /etc/apt/apt.conf.d/docker-*
echo 'Acquire::Languages "none";' > /etc/apt/apt.conf.d/90no-translations
apt-get update -qq
# shellcheck disable=SC2086
apt-get install -qq -y --no-install-recommends -o Dpkg::Options::=--force-unsafe-io $packages
# Container images keep packages from starting their services.
rm -f /usr/sbin/policy-rc.d /etc/ssh/ssh_host_* /var/lib/dbus/machine-id /var/cache/apt/archives/*.deb
: > /etc/machine-id
# The network is ready before the boot.
systemctl --quiet mask systemd-networkd-wait-online.service

# The machine's disk is a folder: nothing may look for its device.
cat > /etc/cloud/cloud.cfg.d/99-machine.cfg <<'C'
datasource_list: [NoCloud, None]
network: {config: disabled}
growpart: {mode: "off"}
resize_rootfs: false
locale: C.UTF-8
ssh_genkeytypes: [ecdsa, ed25519]
apt: {preserve_sources_list: true}
C

# Controllers of cgroup v1 are mounted read-only in a machine, but an agent needs them to limit tasks.
cat > /etc/systemd/system/writable-cgroups.service <<'C'
[Unit]
DefaultDependencies=no
Before=sysinit.target
[Service]
Type=oneshot
ExecStart=/bin/sh -c 'for hierarchy in $(findmnt -rno TARGET -t cgroup); do mount -o remount,bind,rw "$hierarchy"; done'
[Install]
WantedBy=sysinit.target
C
systemctl --quiet enable writable-cgroups.service
