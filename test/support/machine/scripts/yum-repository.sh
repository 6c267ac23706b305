#!/bin/bash
# yum-repository.sh FOLDER: builds a repository like Mesosphere's for CentOS 7, from the mesos packages in DEBS plus a ZooKeeper
# package. The packages are signed with KEY/secret.asc, and built in BASE, the root file system of machines that use yum.
set -euo pipefail
here=$(cd "${BASH_SOURCE[0]%/*}" && pwd)
work=$(mktemp -d)
trap 'rm -rf --one-file-system "$work"' EXIT

cp "$here"/rpm/*.spec "$KEY/secret.asc" "$work/"
mkdir "$work/repository" "$work/payload"
for deb in "$DEBS"/mesos_*.deb; do
  payload=$work/payload/$(dpkg-deb --field "$deb" Version)
  dpkg-deb --extract "$deb" "$payload"
  mkdir -p "$payload/usr"
  cp -a "$payload/lib" "$payload/usr/"
  rm -r "$payload/lib"
done
cat > "$work/build.sh" <<'E2'
set -eu
cd /mnt
build() { rpmbuild --quiet -bb --define '_rpmdir /mnt/repository' "$@"; }
build mesosphere-zookeeper.spec
for payload in /mnt/payload/*; do
  version=${payload##*/}
  build --define "payload $payload" --define "mesos_version ${version%%-*}" --define "mesos_release ${version#*-}" mesos.spec
done
gpg --batch --quiet --import secret.asc
rpmsign --define '__gpg /usr/bin/gpg' --define '_gpg_name Test repository' --addsign repository/*/*.rpm > /dev/null
createrepo_c --quiet repository
E2
mkdir "$work/scratch"
# shellcheck disable=SC2016 # The inner shell expands them.
unshare --mount --net --pid --fork bash -euc 'mount -t tmpfs tmpfs "$0/scratch"; cd "$0/scratch"; mkdir upper work root
  mount -t overlay overlay -o "lowerdir=$BASE,upperdir=upper,workdir=work" root
  mount -t proc proc root/proc; mount --bind "$0" root/mnt; cp -a /dev/{null,random,urandom} root/dev
  exec chroot root env -i HOME=/root PATH=/usr/sbin:/usr/bin bash /mnt/build.sh' "$work" < /dev/null
mv "$work/repository" "$1"
