#!/bin/bash
# Precedes docker in the machines' PATH, and makes new containers trust the gateway's CA. The caller's own options win.
authority=/etc/emulated-aws.crt

words=()
# Mesos names the socket before the command.
if [ "$1" = -H ]; then
  words=("$1" "$2")
  shift 2
fi

if [ "$1" = run ]; then
  words+=(run -v "/usr/local/share/ca-certificates/emulated-aws.crt:$authority:ro")
  shift
  for name in SSL_CERT_FILE NODE_EXTRA_CA_CERTS REQUESTS_CA_BUNDLE CURL_CA_BUNDLE; do
    words+=(-e "$name=$authority")
  done
fi

for program in $(type -ap docker); do
  [ "$program" -ef "$0" ] || exec "$program" "${words[@]}" "$@"
done
echo "docker: command not found" >&2
exit 127
