# While the disk of the sandboxes is over 70% full, keeps only the last 50 MB of each task's stdout and stderr. The argument is the agent's work
# directory. A hole frees the start of a file, and keeps the offsets of writers and readers valid.

cd -P "$1/slaves" 2> /dev/null || exit 0
[ $(($(stat -fc '%a * 10 < %b * 3' .))) = 1 ] || exit 0
for sandbox in "$PWD"/*/frameworks/*/executors/*/runs/*-*; do
  for log in "$sandbox"/stdout "$sandbox"/stderr "$sandbox"/containers/*/stdout "$sandbox"/containers/*/stderr; do
    # shellcheck disable=SC2094
    [ -f "$log" ] && [ $(($(stat -c '%b * %B > 51000000' "$log"))) = 1 ] && {
      # A task can put a link to any file there, so examine the file that is open.
      [ "$(readlink /proc/self/fd/3)" = "$log" ] && [ "$(stat -Lc %h /proc/self/fd/3)" = 1 ] &&
        fallocate -npl $(($(stat -Lc %s /proc/self/fd/3) - 50000000)) /proc/self/fd/3 &&
        echo "the disk is over 70% full: kept the last 50 MB of $log"
    } 3< "$log"
  done
done
exit 0
