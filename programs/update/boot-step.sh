# The step that follows the first boot of an instance. All machines run it at the same time, before any rolling update.
#
# After a failed boot, it sets the machine up with the current configuration. Like the boot, it waits for no other machine, because new masters
# begin their log only when all of them run. It restarts nothing: a service that already runs keeps its mark for the rolling update.

skip_if_updated() {
  [ ! -e "$STATE/health.json" ] || exit 0
}

finish_boot() {
  if [ -z "$boot_failure" ]; then
    if services_keep_running; then
      log "has booted"
      exit 0
    fi
    boot_failure="stopped while $step: $failure"
    [ -z "$saw_boot" ] || fail_to_start
    log "repeating the setup, because $name does not keep running"
    failure=
  fi
  record_boot_failure "$boot_failure"
  stop_exiting_voters
  # The running services are no reason to skip this setup.
  : > "$STATE/first"
  update
}

# Fails with the service in `name` if a program cannot run, or if a voter exits again and again. Other services can need a leader. It skips
# services that nothing has started yet, such as the daemons of a move.
services_keep_running() {
  for name in $SERVICES; do
    [ "$(enablement_of "$name")" = enabled ] || continue
    step="checking whether $name has started"
    health started "$name" "$HEALTH_SECONDS" 2> "$NEW/start-error" || { failure=$(cat "$NEW/start-error") && return 1; }
  done
}

fail_to_start() {
  log "$failure" >&2
  fix="See journalctl -u $name"
  fail_with_log "$name"
}

# systemd would start such a voter as soon as its files are correct, even if it must not start.
stop_exiting_voters() {
  for name in $VOTERS; do
    [ "$(enablement_of "$name")" = enabled ] || continue
    step="stopping $name, unless it keeps running"
    health started "$name" 20 > /dev/null 2>&1 || systemctl --quiet mask --now "$name.service"
  done
}

before_restart() {
  if is_active "$1"; then
    postponed="$postponed $1"
  elif is_among "$1" "$VOTERS" && [ "$MEMBER_RECORDS" != 0 ]; then
    step="checking whether $1 can start, because the cluster has had data"
    fix="Start the other members, or see docs/limits/first-boot.md#empty-voters"
    "$PYTHON" "$NEW/empty-voter.py" "$1" "$HEALTH_SECONDS" < "$NEW/health.json"
    fix=
  fi
}

before_finish() {
  # A program that cannot run has exited by then.
  sleep 4
  services_keep_running || fail_to_start
}
