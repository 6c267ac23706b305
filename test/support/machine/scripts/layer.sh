#!/bin/bash
# layer.sh LAYER: installs PACKAGES on the root file system BASE, from the archive in BASE. LAYER/files receives the added files. Then runs
# the script FINISH with the merged file system and LAYER/files as arguments. BASE can be several folders, in the format of overlayfs.
set -euo pipefail
export layer=$1 here=${BASH_SOURCE[0]%/*}
mkdir "$layer" "$layer"/{files,work,root}

# shellcheck disable=SC2016 # The inner shell expands them.
# The mounts end with this shell. Files that apt and the packages need only during the installation go to a tmpfs.
unshare --mount bash -euo pipefail -c '
  root=$layer/root
  mount -t overlay overlay -o "lowerdir=$BASE,upperdir=$layer/files,workdir=$layer/work" "$root"
  mount -t proc proc "$root/proc"
  for folder in dev tmp run var/log; do mount -t tmpfs tmpfs "$root/$folder"; done
  cp -a /dev/{null,random,urandom} "$root/dev"
  mkdir -p "$root"/tmp/{lists,cache/archives}/partial
  echo "deb [trusted=yes] file:/srv/debian ./" > "$root/tmp/archive.list"
  apt() {
    chroot "$root" env DEBIAN_FRONTEND=noninteractive LC_ALL=C.UTF-8 apt-get -qq --option Dir::Etc::SourceList=/tmp/archive.list \
      --option Dir::State::Lists=/tmp/lists --option Dir::Cache=/tmp/cache --option Dir::Log=/tmp --option Dpkg::Use-Pty=false "$@"
  }
  apt update
  apt install --yes --no-install-recommends $PACKAGES
  "$here/$FINISH" "$root" "$layer/files"
'
rm -r "$layer/root" "$layer/work"
