# Skips the initial setup if a service with a health check is running, because the machine may belong to a cluster. An interrupted setup
# resumes anyway.
skip_setup_if_running() {
  if [ -z "$FIRST" ] || [ -e "$STATE/first" ]; then return 0; fi
  for service in $SERVICES; do
    if grep -qF "\"service\":\"$service\"" "$NEW/health.json" && systemctl --quiet is-active "$service.service"; then
      log "$service is already running; skipping the initial setup"
      exit 0
    fi
  done
  : > "$STATE/first"
}

# Finds services with a changed or removed input, and stopped services. Each line of `inputs` has a service and one input.
find_affected() {
  step="finding the affected services"
  { cat "$STATE/inputs" "$NEW/inputs" && outbound_inputs; } | awk 'FILENAME != "-" { changed[$0]; next }
    { service = $1; input = substr($0, length($1) + 2) }
    input in changed { print service; next }
    input ~ /\/$/ { for (name in changed) if (index(name, input) == 1) { print service; next } }' \
    "$NEW/unscheduled" - > "$NEW/affected"
  for service in $SERVICES; do
    systemctl --quiet is-active "$service.service" || echo "$service" >> "$NEW/affected"
  done
}

# needs_restart SERVICE: whether this run or an interrupted one has affected a service
needs_restart() {
  grep -qxF "$1" "$NEW/affected" || [ -e "$STATE/restart/$1" ]
}

# An interrupted run can have restarted a service without seeing it healthy. If it is healthy by now, it needs no second restart.
confirm_restarts() {
  for service in $SERVICES; do
    [ -e "$STATE/restarted/$service" ] || continue
    step="checking whether $service is healthy after its last restart"
    if ! grep -qxF "$service" "$NEW/affected" && "$PYTHON" "$NEW/health.py" wait "$service" 20 "$STATE/health.json" < "$NEW/health.json" 2> /dev/null; then
      rm -f "$STATE/restart/$service"
    fi
    rm "$STATE/restarted/$service"
  done
}

# defer_if_leader SERVICE...: leaves the update to a later step if it would restart a leader. Otherwise, leadership could pass to a member that
# has yet to restart. Only the first affected service counts, because two machines that wait would restart in the order of their names again.
defer_if_leader() {
  [ -n "$MAY_DEFER" ] && [ ! -s "$STATE/changed" ] || return 0
  for service in "$@"; do
    needs_restart "$service" || continue
    step="checking whether $service leads"
    [ "$("$PYTHON" "$NEW/health.py" goes-last "$service" 0 "$STATE/health.json" < "$NEW/health.json")" = yes ] || return 0
    : > "$STATE/deferred"
    log "$service is the leader, so this machine is updated last"
    exit 0
  done
}

# check_membership SERVICE: checks that the cluster can safely change to the new members in one step
check_membership() {
  [ -z "$FIRST" ] || return 0
  step="checking whether the members of $1 can change"
  "$PYTHON" "$NEW/health.py" change "$1" 300 "$STATE/health.json" < "$NEW/health.json"
}

# Checks that all affected services can restart, before anything changes.
check_restarts() {
  for service in $SERVICES; do
    ! needs_restart "$service" || check_can_restart "$service"
  done
}

schedule_restarts() {
  while read -r service; do : > "$STATE/restart/$service"; done < "$NEW/affected"
  : > "$STATE/scheduled"
}

# check_can_restart SERVICE: waits until the cluster has a quorum without this service
check_can_restart() {
  [ -z "$FIRST" ] || return 0
  step="checking whether $1 can restart"
  "$PYTHON" "$NEW/health.py" can-restart "$1" "$HEALTH_SECONDS" < "$NEW/health.json"
}

# Stops services that are no longer in the configuration.
stop_obsolete_services() {
  step="stopping obsolete services"
  while read -r service; do
    case " $SERVICES $MASKED " in
      *" $service "*) ;;
      *) systemctl --quiet disable --now "$service.service" 2> /dev/null || true ;;
    esac
  done < "$STATE/services"
}

is_masked() {
  [ "$(systemctl is-enabled "$1.service" 2> /dev/null || true)" = masked ]
}

mask_services() {
  step="masking the services that must not run"
  for service in $MASKED; do
    is_masked "$service" || {
      systemctl --quiet disable --now "$service.service" 2> /dev/null || true
      systemctl --quiet mask "$service.service"
    }
  done
}

# rerun SERVICE: stops an affected service that others require. They keep running until their restart, which starts it again.
rerun() {
  step="stopping $1"
  [ ! -e "$STATE/restart/$1" ] || systemctl --job-mode=ignore-dependencies stop "$1.service"
  rm -f "$STATE/restart/$1"
}

# Whether to wait until services are healthy. If the volumes of all members were full, none becomes healthy before the next one has grown.
waits_for_health() {
  [ -z "$FIRST" ] && { [ -z "$grown" ] || [ -s "$CHANGED" ]; }
}

# restart SERVICE UNIT...: restarts an affected service, and reruns its setup units
restart() {
  service=$1
  shift
  [ -e "$STATE/restart/$service" ] || return 0
  check_can_restart "$service"
  step="restarting $service"
  log "restarting $service"
  # An operator may have masked the service on purpose, so report it.
  ! is_masked "$service" || log "$service was masked; unmasking it, because the configuration starts it"
  track services "$service"
  date +%s > "$NEW/restarted-$service"
  for unit in "$@"; do systemctl stop "$unit"; done
  systemctl --quiet unmask "$service.service"
  systemctl --quiet enable "$service.service"
  systemctl reset-failed "$service.service" 2> /dev/null || true
  if ! waits_for_health; then
    systemctl restart --no-block "$service.service"
  else
    timeout "$HEALTH_SECONDS" systemctl restart "$service.service" || unhealthy "$service"
  fi
  : > "$STATE/restarted/$service"
  healthy "$service"
  rm "$STATE/restart/$service" "$STATE/restarted/$service"
}

healthy() {
  waits_for_health && [ ! -e "$NEW/healthy-$1" ] || return 0
  step="waiting until $1 is healthy"
  "$PYTHON" "$NEW/health.py" wait "$1" "$HEALTH_SECONDS" "$STATE/health.json" < "$NEW/health.json" || unhealthy "$1"
  : > "$NEW/healthy-$1"
}

# Lines that name the cause of a failed start. Stack traces and systemd's own lines push them out of the log's end.
CAUSES='^Caused by|^[a-z][A-Za-z0-9_.$]*(Exception|Error)(:|$)|^F[0-9]{4,8} |already in use|FATAL|level=(error|fatal)'

# Prints the causes in the service's log since its restart, and the log's end. The pipe disables colors, because Terraform allocates a terminal.
unhealthy() {
  since=$(cat "$NEW/restarted-$1" 2> /dev/null || echo 0)
  journalctl --no-pager --since "@$since" -n 2000 -o cat -u "$1.service" 2>&1 | grep -aE "$CAUSES" | cut -c 1-300 | awk '!seen[$0]++' | tail -n 10 >&2
  journalctl --no-pager --since "@$since" -n 20 -u "$1.service" 2>&1 | cat >&2
  exit 1
}
