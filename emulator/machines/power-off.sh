#!/bin/bash
# power-off.sh NAME: kills all processes of a machine at once. Peers receive no more packets, not even to close connections. Unlike
# in a real power cut, cached writes still reach the disks, because the machine shares the computer's kernel.
. "${BASH_SOURCE[0]%/*}/machine.sh" "$@"

[ -e "$here/nspawn" ] || exit 0
ip -n router route replace "$ADDRESS" dev void
ip -n router link delete "$WIRE" 2> /dev/null || true
# A frozen process of cgroup v1 would survive the signal.
find "/sys/fs/cgroup/freezer/$name" -name freezer.state -exec sh -c 'echo THAWED > "$0"' {} \; 2> /dev/null || true
kill -KILL "$(cat "$here/power")" 2> /dev/null || true
first=$(first_process) || first=
nspawn=$(cat "$here/nspawn")
# The first process ends last, and only then are the machine's volumes and cgroups free.
for process in $first "$nspawn"; do
  kill -KILL "$process" 2> /dev/null || true
  while kill -0 "$process" 2> /dev/null; do sleep 0.02; done
done
rm "$here/nspawn" "$here/power"
ip netns delete "$name"
