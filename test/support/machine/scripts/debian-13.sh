#!/bin/bash
# debian-13.sh ROOT: like base.sh, in the machines' image of Debian 13. It also sets up what Ubuntu's image on EC2 runs, as that image does.
set -euo pipefail
root=$1
"${BASH_SOURCE[0]%/*}/base.sh" "$root"

# This version of cloud-init runs all stages in one process by itself.
cp /usr/bin/cloud-init "$root/usr/bin/cloud-init"

echo 'system_info: {default_user: {name: ubuntu}}' > "$root/etc/cloud/cloud.cfg.d/99-ubuntu.cfg"

# Debian's needrestart would only list the services.
echo "\$nrconf{restart} = 'a';" > "$root/etc/needrestart/conf.d/00-as-on-ubuntu.conf"

# A security update of a library that Java, Python, and sshd load.
mkdir "$root/srv/security"
cd "$root/srv/security"
apt-get -qq download zlib1g
dpkg-deb --raw-extract zlib1g_*.deb tree
rm zlib1g_*.deb
sed -i 's/^Version: .*/&+security1/' tree/DEBIAN/control
dpkg-deb --root-owner-group --build tree zlib1g.deb > /dev/null
rm -r tree
apt-ftparchive packages . > Packages
apt-ftparchive -o APT::FTPArchive::Release::Origin=Debian -o APT::FTPArchive::Release::Label=Debian-Security \
  -o APT::FTPArchive::Release::Codename=trixie-security release . > ../Release
mv ../Release .
echo "deb [trusted=yes] http://packages.example.com/security ./" >> "$root/etc/apt/sources.list"

# The emulator writes the VPC's resolver into resolv.conf. On EC2, DHCP gives it to the link, and the file names only systemd-resolved.
cat > "$root/usr/local/sbin/use-resolved" <<'S'
#!/bin/sh
set -eu
[ ! -L /etc/resolv.conf ] || exit 0
{
  printf '[Match]\nName=ens5\n[Network]\nKeepConfiguration=yes\nLLMNR=no\n'
  sed 's/^nameserver /DNS=/; s/^search /Domains=/' /etc/resolv.conf
} > /etc/systemd/network/10-ens5.network
ln -sf ../run/systemd/resolve/stub-resolv.conf /etc/resolv.conf
S
chmod +x "$root/usr/local/sbin/use-resolved"
cat > "$root/etc/systemd/system/use-resolved.service" <<'S'
[Unit]
DefaultDependencies=no
Before=systemd-networkd.service systemd-resolved.service
[Service]
Type=oneshot
ExecStart=/usr/local/sbin/use-resolved
[Install]
WantedBy=sysinit.target
S
systemctl --quiet --root="$root" enable use-resolved systemd-networkd systemd-resolved
