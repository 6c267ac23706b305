# Repacks the files of a Debian mesos package with the layout and scripts of Mesosphere's package for CentOS 7.
%global __os_install_post %{nil}
Name: mesos
Version: %{mesos_version}
Release: %{mesos_release}
Summary: Repackaged for tests
License: Apache-2.0
AutoReqProv: no

%description
Repackaged for tests.

%install
cp -a %{payload}/. %{buildroot}
cd %{buildroot}
{
  find . ! -type d ! -path './etc/*' -printf '/%%P\n'
  find etc ! -type d -printf '%%%%config(noreplace) /%%p\n'
  find . -type d -empty -printf '%%%%dir /%%P\n'
} > %{_builddir}/files

%files -f %{_builddir}/files

%post
systemctl enable mesos-master.service mesos-slave.service
