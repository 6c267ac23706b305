#!/bin/bash
# centos.sh ROOT: imitates the parts of CentOS 7 that matter here: cloud-init's code for it, its package manager, and its archive. Java is absent
# until its package is installed.
set -euo pipefail
root=$1
here=$(cd "${BASH_SOURCE[0]%/*}" && pwd)

echo 'system_info: {distro: rhel}' > "$root/etc/cloud/cloud.cfg.d/98-distribution.cfg"
ln -s ../lib/cloud-init "$root/usr/libexec/cloud-init"
# On CentOS, cloud-init starts after the message bus, which it needs to set the host name.
sed -i '/^DefaultDependencies=no$/d; /^Before=sysinit.target$/d' "$root"/usr/lib/systemd/system/cloud-init{,-local}.service
ln -s dnf "$root/usr/bin/yum"
# CentOS 7 has a Python with this name, which yum uses.
ln -s python3 "$root/usr/bin/python2.7"
echo 7 > "$root/etc/dnf/vars/releasever"
rm "$root/usr/bin/java"
cp "$here/rpm/centos.spec" "$root/"
chroot "$root" sh -euc '
  rpmbuild --quiet -bb --define "_rpmdir /srv/centos" /centos.spec
  rpm --install --justdb /srv/centos/*/bash-*.rpm
  createrepo_c --quiet /srv/centos
  rm -r /centos.spec /root/rpmbuild'
mkdir "$root/etc/yum.repos.d"
printf '%s\n' '[base]' 'name=CentOS' 'baseurl=http://packages.example.com/centos' 'gpgcheck=0' > "$root/etc/yum.repos.d/CentOS-Base.repo"
