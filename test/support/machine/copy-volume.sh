#!/bin/bash
# copy-volume.sh DEVICE FILE: copies the volume of a powered-off machine.
set -euo pipefail

# The machine's processes take a moment to end. Only then does the kernel write their cached data and unmount the volume, and an earlier copy
# would have damaged files. A mounted device refuses exclusive access.
until python3 -c 'import os, sys; os.open(sys.argv[1], os.O_RDONLY | os.O_EXCL)' "$(readlink -e "$1")" 2> /dev/null; do sleep 0.1; done
dd if="$1" of="$2" bs=1M conv=sparse
