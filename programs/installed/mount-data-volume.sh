# mount-data-volume DEVICE MOUNT_POINT OWNER MODE: - keeps the owner or the mode
set -eu
device=$1 mount_point=$2 owner=$3 mode=$4

fail() {
  echo "data volume of $mount_point ($device): $1" >&2
  exit 1
}

# unwritten encrypted blocks are noise, which can look like a signature
has_runs() {
  "$@" "$device" | od -An -tx8 | grep -Eq ' (..)\1{7}'
} 2> /dev/null

waited=0
until [ -b "$device" ]; do
  [ $((waited % 60)) -ne 0 ] || echo "waiting for the data volume of $mount_point ($device)"
  sleep 1
  waited=$((waited + 1))
done

if ! mountpoint -q "$mount_point"; then
  # blkid reports an unreadable disk as blank
  head -c 4M "$device" > /dev/null || fail "cannot be read"
  if [ "$(blkid -p -n ext4 -s TYPE -o value "$device")" != ext4 ] || ! has_runs head -c 4M; then
    found=0
    type=$(blkid -p -s TYPE -o value "$device") || found=$?
    [ "$found" -ne 0 ] || has_runs head -c 4M || has_runs tail -c 1M || found=2
    # ext4 that lost its first superblock has a copy
    if [ "$found" -ne 2 ] || dumpe2fs -h -o superblock=32768 -o blocksize=4096 "$device" > /dev/null 2>&1; then
      fail "contains data (${type:-unknown type}) and was not formatted. To erase it, run: mkfs.ext4 -F $device"
    fi
    mkfs.ext4 -qF "$device" || fail "cannot be formatted"
  fi
  mkdir -p "$mount_point"
  mount -t ext4 "$device" "$mount_point" || fail "cannot be mounted"
  # growing in use is safer, but the kernel can refuse it
  if ! resize2fs "$device" && umount "$mount_point"; then
    e2fsck -fp "$device" || :
    resize2fs "$device" || echo "data volume of $mount_point: file system cannot grow" >&2
    mount -t ext4 "$device" "$mount_point" || fail "cannot be mounted"
  fi
fi
[ "$(mountpoint -d "$mount_point")" = "$(mountpoint -x "$device")" ] ||
  fail "another volume is mounted there. Run umount $mount_point and apply again"
# a new image may have another number for the same user
[ "$owner" = - ] || [ "$(stat -c %U "$mount_point")" = "$owner" ] || chown -R "$owner:$owner" "$mount_point"
! command -v restorecon >/dev/null || restorecon "$mount_point"
[ "$mode" = - ] || chmod "$mode" "$mount_point"
