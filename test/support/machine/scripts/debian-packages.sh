#!/bin/bash
# debian-packages.sh FOLDER: runs in the machines' image of Debian 12, and downloads PACKAGES with the dependencies that the image lacks.
set -euo pipefail
folder=$1
mkdir -p "$folder/partial"
apt-get -qq update
# shellcheck disable=SC2086 # It is a list.
apt-get -qq --yes --no-install-recommends --download-only --option Dir::Cache::Archives="$folder" install $PACKAGES
rm -rf "$folder/partial" "$folder/lock"
cd "$folder"
# apt encodes the colon of an epoch, which a web server would decode.
for file in *%3a*; do
  [ ! -e "$file" ] || mv "$file" "${file/\%3a/.}"
done
