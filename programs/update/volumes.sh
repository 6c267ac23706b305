# mount_volume UNIT_FILE COMMAND...: mounts a data volume. If the mount point has changed, the volume gets a second one until the next boot.
# A restart of the unit would stop its service without a check of the quorum.
mount_volume() {
  step="mounting the data volumes"
  unit=$1
  shift
  if is_changed "$unit" && systemctl --quiet is-active "${unit##*/}"; then "$@"; else start_setup_unit "${unit##*/}" '^data volume of '; fi
}

# is_larger DEVICE: whether a volume is larger than its file system, which can leave a few blocks unused
is_larger() {
  dumpe2fs -h "$1" 2> /dev/null | awk -F : -v bytes="$(blockdev --getsize64 "$1")" '/^Block count/ { count = $2 } /^Block size/ { size = $2 }
    END { exit !(count && bytes - count * size > 2 ^ 24) }'
}

# has_grown NAME DEVICE MOUNT_POINT: whether a mounted volume has room for its file system to grow
has_grown() {
  step="growing the volume on $3"
  findmnt --source "$2" > /dev/null 2>&1 || return 1
  wanted=0 waited=0
  for size in $VOLUME_SIZES; do [ "${size%=*}" != "$1" ] || wanted=${size#*=}; done
  # Terraform can continue before EC2 has changed the volume from one whole number of GiB to the next.
  while bytes=$(blockdev --getsize64 "$2") && [ $((bytes % (1 << 30))) -eq 0 ] && [ $((bytes >> 30)) -lt "$wanted" ]; do
    [ "$waited" -lt "$HEALTH_SECONDS" ] || fail "the volume on $3 still has $((bytes >> 30)) GiB instead of $wanted; $AGAIN when EC2 has modified it"
    sleep 1
    waited=$((waited + 1))
  done
  is_larger "$2"
}

# grow_volume NAME DEVICE MOUNT_POINT: grows a file system while it is in use
grow_volume() {
  if has_grown "$@"; then
    : > "$STATE/grown"
    resize2fs "$2" || fail "the file system on $3 cannot grow while it is in use; reboot this machine, and $AGAIN"
    log "the file system on $3 has grown"
  fi
  # The file outlives a failed run. Only an update may act on it, not `rotate`.
  [ ! -e "$STATE/grown" ] || grown=yes
}

# report_growth NAME DEVICE MOUNT_POINT: for an agent that would lose its ID and its tasks with a larger disk
report_growth() {
  ! has_grown "$@" ||
    log "the file system on $3 keeps its size, because the agent would get a new ID; run \`npx --no-install mesos-constructs reboot $HOST\`, which drains it first"
}
