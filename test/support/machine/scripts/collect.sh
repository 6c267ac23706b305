#!/bin/bash
# collect.sh NAME FOLDER PATH...: copies files of the machine, which may be down, into FOLDER.
. /emulator/machines/machine.sh "$@"
folder=$2
shift 2
tree=$root
# If the machine runs, use its own view of the files, which includes mounted volumes.
if first=$(first_process); then tree=/proc/$first/root; fi
# tar exits with status 1 if a log grows while it reads.
tar -C "$tree" --sparse --exclude=var/cache --exclude=var/lib/apt --exclude=var/lib/dpkg -cf - "$@" 2> /dev/null |
  tar -C "$folder" -xpf - --numeric-owner || true
