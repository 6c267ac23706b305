# record_fallback NAME PATTERN: logs an installed version that differs from the wanted one. Updates read the record, and keep that version.

record_fallback() {
  have=$(dpkg-query -W -f='${Version}' "$1")
  # shellcheck disable=SC2254
  case $have in $2) return ;; esac
  echo "mesos-constructs: installed $1 $have, because the repositories lack $2"
  mkdir -p /var/lib/mesos-constructs/fallbacks
  echo "$2 $have" > "/var/lib/mesos-constructs/fallbacks/$1"
}
