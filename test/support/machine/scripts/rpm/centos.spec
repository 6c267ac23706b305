# Stand-ins for packages of CentOS 7 itself.
Name: centos-stand-ins
Version: 7.9
Release: 1.el7
Summary: Stand-ins for tests
License: Apache-2.0
BuildArch: noarch
AutoReqProv: no

%description
Stand-ins for tests.

# The shell is already installed. This package registers it with the package manager.
%package -n bash
Summary: Stand-in for tests
Provides: /bin/sh

%description -n bash
Stand-in for tests.

%files -n bash

%package -n cyrus-sasl-md5
Summary: Stand-in for tests

%description -n cyrus-sasl-md5
Stand-in for tests.

%files -n cyrus-sasl-md5

# Restores /usr/bin/java, which the machine's base image has removed.
%package -n java-1.8.0-openjdk-headless
Epoch: 1
Version: 1.8.0.412.b08
Summary: Stand-in for tests
Provides: java = 1:1.8.0, java-headless = 1:1.8.0

%description -n java-1.8.0-openjdk-headless
Stand-in for tests.

%install
mkdir -p %{buildroot}/usr/bin
ln -s /usr/lib/jvm/default-java/bin/java %{buildroot}/usr/bin/java

%files -n java-1.8.0-openjdk-headless
/usr/bin/java
