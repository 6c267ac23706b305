#!/bin/bash
# web-server.sh ADDRESS BASE VENDOR: the command of a bench's container. It creates the VPC from the first line of standard input, and serves the
# archive of the root file system BASE, and the folder VENDOR. It prints a line when it is ready, and ends with its input.
set -euo pipefail
head -n 1 | python3 /emulator/machines/vpc.py
for layer in ${2//:/ }; do
  if [ -d "$layer/srv" ]; then find "$layer/srv" -mindepth 1 -maxdepth 1 -exec ln -sf -t /srv {} +; fi
done
[ -z "$3" ] || ln -s "$3" /srv/vendor
# The web server looks its name up, and would wait 10 seconds for an answer.
echo "$1 packages.example.com" >> /etc/hosts
nsenter --net=/run/netns/internet python3 -m http.server 80 --bind "$1" --protocol HTTP/1.1 --directory /srv > /run/web-server.log 2>&1 &
until [ -n "$(ss -N internet -Hltn 'sport = :80')" ]; do
  kill -0 $!
  sleep 0.05
done
echo ready
cat
