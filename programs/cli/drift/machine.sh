# Compares the packages and services of a machine with its last deployment, and repairs them and its files. Requires the functions of an update
# script, and those of commands/rotate.sh.

# Unlike begin(), it leaves the machine as it is.
begin_comparison() {
  NEW=$(mktemp -d)
  trap 'rm -rf "$NEW"' EXIT
  trap 'exit 143' HUP INT PIPE TERM
  [ ! -e "$STATE/lock" ] || flock -s -w 30 "$STATE/lock" true || {
    echo "an update or a different command is changing it" >&2
    exit 1
  }
  # A leader's step succeeds without a change. A repair would apply only a part of that update, without its checks.
  [ ! -e "$STATE/deferred" ] || {
    echo "its last update has not finished; deploy the stack" >&2
    exit 1
  }
}

# Completes lines with a name and a version for compare_packages(). A fallback that the machine has installed still counts.
list_packages() {
  while read -r name version; do
    echo "$name $version 0 $(cut -s -d ' ' -f 2 "$STATE/fallbacks/$name" 2> /dev/null || true)"
  done > "$NEW/packages"
}

enablement_of() {
  systemctl is-enabled "$1.service" 2> /dev/null || true
}

is_active() {
  systemctl --quiet is-active "$1.service"
}

# Writes a line for each difference: the kind, the name, and the change.
describe_software() {
  {
    while read -r name version _ fallback; do
      is_wanted "$name" "$version" "$fallback" && continue
      have=$(installed "$name")
      if [ -z "$have" ]; then echo "package $name missing"; else echo "package $name $have -> $version"; fi
    done < "$NEW/packages"
    for name in $SERVICES; do
      is_active "$name" || echo "service $name stopped -> running"
      case $(enablement_of "$name") in disabled | masked*) echo "service $name $(enablement_of "$name") -> enabled" ;; esac
    done
    for name in $MASKED; do
      ! is_active "$name" || echo "service $name running -> stopped"
      is_masked "$name" || echo "service $name unmasked -> masked"
    done
  } > "$NEW/software"
}

# Unlike compare_files(), it finds no obsolete files, so the repair removes none.
compare_staged() {
  step="comparing the files"
  while read -r mode path; do
    is_up_to_date "$mode" "$path" || mark_changed "$path"
  done < "$NEW/files"
  cut -d ' ' -f 2- "$NEW/files" > "$NEW/paths"
  : > "$NEW/left"
  compare_packages
  find_affected
}

restore_packages() {
  # shellcheck disable=SC1090 # the machine has this file
  [ ! -e "$PROXY" ] || { set -a && . "$PROXY" && set +a; }
  update_outbound
  for folder in /etc/apt/ /etc/yum.repos.d/ /etc/pki/; do replace_below "$folder"; done
  if [ -e /usr/local/sbin/mirrored-packages ]; then install_mirrored_packages; else install_packages; fi
}

restore_services() {
  step="reloading the units"
  systemctl daemon-reload
  update_outbound_of_services
  # shellcheck disable=SC2013 # the names contain no spaces
  for unit in $(cut -d ' ' -f 1 "$NEW/inputs" | sort -u); do
    case " $SERVICES " in *" $unit "*) ;; *) rerun "$unit" ;; esac
  done
  for name in $SERVICES; do
    # shellcheck disable=SC2046 # the names contain no spaces
    restart "$name" $(setup_units "$name")
    step="enabling $name"
    case $(enablement_of "$name") in
      disabled | masked) systemctl --quiet unmask "$name.service" && systemctl --quiet enable "$name.service" ;;
      masked-runtime) systemctl --quiet unmask --runtime "$name.service" ;;
    esac
  done
  restart_systems_manager
}

# The steps of an update, with its records of what restarts each service. Like an update, it resumes after an interruption.
repair() {
  step="reading the records of the last update"
  [ -s "$STATE/health.json" ] || fail "no update has finished on this machine; deploy the stack"
  [ -e "$STATE/scheduled" ] || [ -z "$(ls "$STATE/restart")" ] || fail "a restart for new secrets is pending; finish the command rotate first"
  cp "$STATE/health.json" "$STATE/inputs" "$NEW/"
  compare_staged
  check_docker_tasks
  check_restarts
  schedule_restarts
  save_changes
  mask_services
  for name in $MASKED; do
    ! is_active "$name" || systemctl stop "$name.service"
  done
  restore_packages
  # Packages can replace files.
  compare_staged
  schedule_restarts
  replace_below /
  step="setting the kernel parameters"
  grep '^/etc/sysctl\.d/' "$CHANGED" | xargs -r -n 1 sysctl -q -p
  restore_services
  : > "$STATE/changed"
  rm -f "$STATE/scheduled" "$STATE"/restart/* "$STATE"/restarted/*
}
