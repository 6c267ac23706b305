#!/bin/bash
# base.sh ROOT: runs in the machines' image of Debian 12, and copies it to ROOT as a system that works offline. It installs from an archive in
# ROOT/srv/debian, which has the packages in ARCHIVE and their dependencies, but not their recommendations.
set -euo pipefail
root=$1
here=$(cd "${BASH_SOURCE[0]%/*}" && pwd)

cp -ax / "$root"
rm -rf "$root"/.dockerenv "$root"/var/lib/apt/lists/* "$root"/var/cache/apt/*.bin

archive=$root/srv/debian
mkdir -p "$archive/partial"
apt-get -qq update
apt-get -qq --yes --no-install-recommends --download-only --option Dir::Cache::Archives="$archive" install $ARCHIVE
rm -rf "$archive/partial" "$archive/lock"

# Debian's zookeeper package pulls in 400 others. These stubs let tests detect whether anything installs it.
for name in zookeeper zookeeperd; do
  mkdir -p "$root/stub/DEBIAN"
  printf '%s\n' "Package: $name" "Version: 3.8.0-11" "Architecture: all" "Maintainer: Tests <root@localhost>" "Description: stand-in" \
    > "$root/stub/DEBIAN/control"
  dpkg-deb --root-owner-group --build "$root/stub" "$archive" > /dev/null
  rm -r "$root/stub"
done
cd "$archive"

# Every machine unpacks the packages again. With zstd, large ones unpack in a tenth of the time.
export work=$root/repack
mkdir "$work"
find . -name '*.deb' -size +4M -printf '%f\0' | xargs -0 -r -n 1 -P "$(nproc)" sh -euc '
  dpkg-deb --raw-extract "$1" "$work/$1"
  dpkg-deb -Zzstd -z3 --build "$work/$1" "$1" > /dev/null
  rm -r "$work/$1"' -
rmdir "$work"

apt-ftparchive packages . > Packages
apt-ftparchive release . > ../Release
mv ../Release .

rm -rf "$root"/etc/apt/sources.list.d/*
echo "deb [trusted=yes] http://packages.example.com/debian ./" > "$root/etc/apt/sources.list"

mkdir -p "$root/etc/systemd/system.conf.d"
# With cgroup v1, systemd sometimes waits for a service that has stopped. Tests have even less patience with that than the emulator.
printf '[Manager]\nDefaultTimeoutStopSec=10\n' > "$root/etc/systemd/system.conf.d/stop.conf"
# Servers that run for minutes gain nothing from the optimizing compiler or from parallel garbage collection.
printf '[Manager]\nDefaultEnvironment="JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1 -XX:ActiveProcessorCount=1"\n' > "$root/etc/systemd/system.conf.d/java.conf"

# If a thread of a simulated daemon dies, the rest keeps running. Exit instead, as a real daemon does, so that systemd restarts it.
cat > "$root/usr/lib/python3/dist-packages/whole_daemons.py" <<'P'
import os
import sys
import threading


def end(thread_exception, report=threading.excepthook):
    report(thread_exception)
    if os.path.basename(sys.argv[0]).startswith("mesos-"):
        sys.stderr.flush()
        os._exit(1)


threading.excepthook = end
P
echo 'import sys; any("/mesos-" in word for word in sys.orig_argv) and __import__("whole_daemons")' \
  > "$root/usr/lib/python3/dist-packages/whole_daemons.pth"

install "$here/cloud-init.py" "$root/usr/bin/cloud-init"
