#!/usr/bin/env bash
# Installs the packages of debian-packages.txt on this system.
set -euo pipefail
export DEBIAN_FRONTEND=noninteractive
# The machines' file system is built from these lists too.
apt-get update -qq
grep -v '^#' "$(dirname "$0")/debian-packages.txt" | xargs apt-get install -qq -y --no-install-recommends -o DPkg::Lock::Timeout=300 > /dev/null
