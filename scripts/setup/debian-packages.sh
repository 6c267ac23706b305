#!/usr/bin/env bash
# Installs the packages of debian-packages.txt on this system, and Podman unless Docker runs.
set -euo pipefail
# Elsewhere, each test names the programs that it lacks.
[ -e /etc/debian_version ] || exit 0
export DEBIAN_FRONTEND=noninteractive
# Podman's runtime would remove the one of Docker's own packages.
if docker info > /dev/null 2>&1; then engine=(); else engine=(podman runc netavark); fi
mapfile -t packages < <(grep -v '^#' "$(dirname "$0")/debian-packages.txt" | xargs -n 1)
packages+=("${engine[@]}")

# apt-get update does not wait for its lock, so two test runs on one computer would collide.
if states=$(dpkg-query -W -f '${db:Status-Status}\n' "${packages[@]}" 2> /dev/null) && ! grep -qvx installed <<< "$states"; then
  exit 0
fi
echo "Installing Debian packages" >&2
apt-get update -qq
apt-get install -qq -y --no-install-recommends -o DPkg::Lock::Timeout=300 "${packages[@]}" > /dev/null
