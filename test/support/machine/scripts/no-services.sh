#!/bin/bash
# no-services.sh ROOT FILES: fails if a layer contains services. They would start before cloud-init, which decides which services
# run.
set -euo pipefail
services=$(find "$2" -path '*/systemd/system/*' -o -path '*/etc/init.d/*')
if [ -n "$services" ]; then
  echo "an image must not have the services of packages: $services" >&2
  exit 1
fi
