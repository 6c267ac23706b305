# machine.sh NAME: shared code for the scripts that act on one machine. vpc.py writes its settings.
set -euo pipefail
name=$1
here=/var/lib/emulator/machines/$name
root=$here/files/root
. "$here/settings"

# Prints the PID of the machine's init process. Fails if the machine is down.
first_process() {
  local nspawn="" child line
  local -a children=()
  # Every command on a machine calls this function, so it avoids starting processes.
  { read -r nspawn < "$here/nspawn"; read -ra children < "/proc/$nspawn/task/$nspawn/children"; } 2> /dev/null
  for child in "${children[@]}"; do
    while read -r line; do
      if [[ $line =~ ^NSpid:.*[[:space:]]1$ ]]; then
        echo "$child"
        return
      fi
    done 2> /dev/null < "/proc/$child/status"
  done
  return 1
}

# inside COMMAND...: runs on the machine as root.
inside() {
  local first
  first=$(first_process) || { echo "$name is down" >&2; return 69; }
  nsenter --target="$first" --mount --uts --ipc --net --pid --root --wd \
    env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LANG=C.UTF-8 "$@"
}
