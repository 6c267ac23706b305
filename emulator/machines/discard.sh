#!/bin/bash
# discard.sh NAME: deletes the root file system of a powered-off machine, and keeps its volumes.
. "${BASH_SOURCE[0]%/*}/machine.sh" "$@"
for folder in "$root" "$here/files"; do
  if mountpoint -q "$folder"; then umount --recursive --lazy "$folder"; fi
done
rm -rf --one-file-system "$here/files" "$here/console"
