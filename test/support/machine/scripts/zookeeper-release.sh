#!/bin/bash
# zookeeper-release.sh FOLDER: builds FOLDER/zookeeper.tar.gz, the server in the layout of Apache's binary release. Maven fetches the
# jars in zookeeper-pom.xml from the repositories in your settings.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp "${BASH_SOURCE[0]%/*}/zookeeper-pom.xml" "$work/pom.xml"
mvn --batch-mode --quiet --file "$work/pom.xml" -Dmaven.repo.local="$work/repository" -Dzookeeper.version="$VERSION" \
  org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies -DoutputDirectory="$work/zookeeper/lib"
mkdir "$1"
tar -czf "$1/zookeeper.tar.gz" -C "$work" zookeeper
