#!/bin/sh
# Precedes docker in the machines' PATH, and makes new containers trust the gateway's CA. The caller's own options win.
# Bash would add a warning about the agent's locale to the output of each task.
authority=/etc/emulated-aws.crt

socket=
# Mesos names the socket before the command.
if [ "$1" = -H ]; then
  socket=$2
  shift 2
fi

if [ "$1" = run ]; then
  shift
  for name in CURL_CA_BUNDLE REQUESTS_CA_BUNDLE NODE_EXTRA_CA_CERTS SSL_CERT_FILE; do
    set -- -e "$name=$authority" "$@"
  done
  set -- run -v "/usr/local/share/ca-certificates/emulated-aws.crt:$authority:ro" "$@"
fi
[ -z "$socket" ] || set -- -H "$socket" "$@"

IFS=:
for folder in $PATH; do
  # shellcheck disable=SC3013
  [ -x "$folder/docker" ] && ! [ "$folder/docker" -ef "$0" ] && exec "$folder/docker" "$@"
done
echo "docker: command not found" >&2
exit 127
