#!/bin/bash
# start.sh COMMAND...: the first process of the container. It prepares an empty VPC, which has no link to the container's own network, and runs
# the command. When that ends, the kernel removes all machines, with their mounts, links, and loop devices.
set -euo pipefail
. "${BASH_SOURCE[0]%/*}/router.sh"

[ $$ = 1 ] || { echo "start.sh must be the first process of a container" >&2; exit 1; }
# A privileged container has the devices of the computer's disks, and nothing here needs them.
find /dev -xdev -type b -delete 2> /dev/null || true
mount -t tmpfs tmpfs /run
mkdir -p /var/lib/emulator/{machines,volumes,snapshots}

# With cgroup v2, a group can pass on its controllers only if it has no processes itself.
if [ -e /sys/fs/cgroup/cgroup.controllers ]; then
  mkdir /sys/fs/cgroup/emulator
  echo $$ > /sys/fs/cgroup/emulator/cgroup.procs
  sed -E 's/[^ ]+/+&/g' /sys/fs/cgroup/cgroup.controllers > /sys/fs/cgroup/cgroup.subtree_control
fi

ip netns add router
ip netns exec router sysctl -q net.ipv4.ip_forward=1
# The link void silently drops packets for powered-off machines and unknown addresses.
ip -n router -batch - <<'C'
link set lo up
link add void type veth peer name hole
link set void arp off up
link set hole up
route add default dev void
C

# The internet and the load balancers have their own namespaces, so that the security groups apply to them too.
for namespace in internet balancers; do
  ip netns add "$namespace"
  ip -n router link add name "$namespace" type veth peer name eth0 netns "$namespace"
  wire "$namespace"
  ip -n "$namespace" link set lo up
  ip -n "$namespace" link set eth0 up
done

# This shell stays, because it must reap the processes that lose their parent.
trap 'exit 143' INT TERM
"$@" <&0 &
wait $!
