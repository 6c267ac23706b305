#!/bin/bash
# once.sh RESULT COMMAND...: unless RESULT exists, runs COMMAND with one more argument, the folder to create. RESULT appears only
# after COMMAND succeeds, and several processes can request it at once. Also deletes results that have been unused for more than
# two days.
set -euo pipefail
result=$1
shift
exec 9> "$result.lock"
flock 9
touch "$result.used"
# find would fail on the whole folder whenever another process renames or deletes an entry at that moment.
for stamp in "${result%/*}"/*.used; do
  if [ -n "$(find "$stamp" -mtime +2 2> /dev/null)" ]; then
    rm -rf --one-file-system "${stamp%.used}" "${stamp%.used}.lock" "$stamp"
  fi
done
[ -e "$result" ] && exit 0
# A failed attempt can leave foreign file systems mounted, which must not be deleted.
trap 'rm -rf --one-file-system "$result.new"' EXIT
# process.ts starts every script in a process group of its own.
trap 'trap "" TERM; kill -TERM 0; wait; exit 143' TERM
rm -rf --one-file-system "$result.new"
"$@" "$result.new" 9>&- &
wait $!
mv "$result.new" "$result"
