# The layout of Mesosphere's ZooKeeper package for CentOS 7, with Debian's ZooKeeper in it.
Name: mesosphere-zookeeper
Version: 3.4.6
Release: 0.1.20141204175332.centos7
Summary: Repackaged for tests
License: Apache-2.0
BuildArch: noarch
AutoReqProv: no
Requires: java >= 1.6
Conflicts: zookeeper

%description
Repackaged for tests.

%install
home=%{buildroot}/opt/mesosphere/zookeeper
conf=%{buildroot}/etc/zookeeper/conf
units=%{buildroot}/usr/lib/systemd/system
mkdir -p "$home/bin" "$home/lib" "$conf" "$units"
ln -s /usr/share/java/zookeeper.jar "$home/zookeeper-%{version}.jar"
for jar in slf4j-api slf4j-log4j12 log4j-1.2; do ln -s "/usr/share/java/$jar.jar" "$home/lib/"; done
cat > "$home/bin/zkServer.sh" <<'SCRIPT'
#!/bin/sh
# zkServer.sh start-foreground
exec java -cp "$ZOOCFGDIR:/opt/mesosphere/zookeeper/*:/opt/mesosphere/zookeeper/lib/*" \
  org.apache.zookeeper.server.quorum.QuorumPeerMain "$ZOOCFGDIR/zoo.cfg"
SCRIPT
chmod 755 "$home/bin/zkServer.sh"
printf '%%s\n' maxClientCnxns=50 tickTime=2000 initLimit=10 syncLimit=5 dataDir=/var/lib/zookeeper clientPort=2181 > "$conf/zoo.cfg"
printf '%%s\n' 'log4j.rootLogger=INFO, CONSOLE' 'log4j.appender.CONSOLE=org.apache.log4j.ConsoleAppender' \
  'log4j.appender.CONSOLE.layout=org.apache.log4j.SimpleLayout' > "$conf/log4j.properties"
printf '%%s\n' '<configuration/>' > "$conf/configuration.xsl"
printf '%%s\n' tickTime=2000 dataDir=/tmp/zookeeper clientPort=2181 > "$conf/zoo_sample.cfg"
cat > "$units/zookeeper.service" <<'UNIT'
[Unit]
Description=ZooKeeper (stand-in)
ConditionPathExists=/etc/zookeeper/conf/zoo.cfg
ConditionPathExists=/etc/zookeeper/conf/log4j.properties
After=network.target

[Service]
User=root
Environment=ZOOCFGDIR=/etc/zookeeper/conf
WorkingDirectory=/opt/mesosphere/zookeeper
ExecStart=/opt/mesosphere/zookeeper/bin/zkServer.sh start-foreground
SyslogIdentifier=zookeeper
Restart=on-failure
RestartSec=20

[Install]
WantedBy=multi-user.target
UNIT

%files
/opt/mesosphere/zookeeper
/usr/lib/systemd/system/zookeeper.service
%config(noreplace) /etc/zookeeper/conf/*

%post
systemctl enable zookeeper
