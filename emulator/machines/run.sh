#!/bin/bash
# run.sh NAME SECONDS: runs the shell script from stdin on the machine, as root. Exits with 124 on a timeout, and with 69 if the
# machine is down.
. "${BASH_SOURCE[0]%/*}/machine.sh" "$@"
script=$(cat)
export -f inside first_process
export name here
if [ "${#script}" -lt 65536 ]; then
  exec < /dev/null
else
  # An argument can have at most 128 KiB, and the script of an update can be longer.
  exec <<< "$script"
  script='eval "$(cat)"'
fi
exec timeout --kill-after=1 "$2" bash -c 'inside bash -c "$0"' "$script"
