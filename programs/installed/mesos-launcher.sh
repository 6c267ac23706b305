# Runs before each start of mesos-containerizer. clusterd limits a container's cgroup, but runs the container in the child `leaf`, where
# runtimes such as Java find no limits. The agent starts this program inside the leaf, and the container starts only after it.
#
# The header sets `real`, the path of mesos-containerizer, and `root`, the parent of all containers' cgroups.

if [ "$1" != launch ] || [ ! -e "$root/cgroup.controllers" ]; then exec "$real" "$@"; fi
info=$MESOS_CONTAINERIZER_LAUNCH_INFO$*
# Executors call this again for their task, with more arguments.
[ $# = 1 ] && dir=$MESOS_CONTAINERIZER_RUNTIME_DIRECTORY || dir=
parent=${dir%/containers/*} cgroup=$root/${dir##*/} nested=
[ -d "$cgroup" ] || cgroup=$root/${parent##*/}/mesos/${dir##*/} nested=nested

for file in memory.max cpu.max; do
  [ -e "$cgroup/leaf/$file" ] || continue
  case $nested$info in
    *'"arguments":["mesos-default-executor"'*) ;;
    nested* | *'"arguments":["mesos-executor"'*)
      read -r limit < "$cgroup/$file" && echo "$limit" > "$cgroup/leaf/$file" ;;
    *)
      # Custom executors grow with each task, so a copy would soon be too low.
      [ "$(/bin/readlink /proc/self/ns/mnt)" != "$(/bin/readlink /proc/$PPID/ns/mnt)" ] ||
        exec /usr/bin/unshare -m --propagation unchanged "$0" "$@"
      /bin/mount --make-slave /sys/fs/cgroup && /bin/mount --bind "$cgroup/$file" "$cgroup/leaf/$file" ;;
  esac
done

# An image has the leaf at /sys/fs/cgroup, so /proc/self/cgroup must name the root.
case $info in *'"rootfs":"'*) exec /usr/bin/unshare -C "$real" "$@" ;; esac
exec "$real" "$@"
