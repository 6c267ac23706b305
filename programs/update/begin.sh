# The start and end of an update script, in POSIX sh. Requires the function first_boot_contents, which runs the Python program of that name.
#
# The script records pending changes and restarts before it makes them, and clears the records after they succeed. This lets the next run
# resume an interrupted update, without restarting a service twice.

set -eu
umask 022
export LC_ALL=C DEBIAN_FRONTEND=noninteractive
STATE=/var/lib/mesos-constructs
NEW=$STATE/new
# Space for staged files and state. The package manager checks the space for packages.
MIN_FREE_KIB=8192
# The first file exists if the cloud-config came from S3. cloud-init resets the second one to the user data at every boot.
CLOUD_CONFIG=/var/lib/cloud/instance/stored-cloud-config.txt
[ -e "$CLOUD_CONFIG" ] || CLOUD_CONFIG=/var/lib/cloud/instance/cloud-config.txt
# cloud-init creates this file when it starts runcmd.
RUNCMD_MARKER=/var/lib/cloud/instance/sem/config_scripts_user
BOOT_LOG=/var/log/cloud-init-output.log
# The output of the last command that retry() ran, and the remedy for its failure.
ATTEMPT=$NEW/log
fix=
failure=
grown=
temporary_masks=
# The services whose restart is left to the next update.
postponed=
# Why the first boot has failed, until an update has finished. The second variable says whether this script has waited for the boot.
boot_failure=
saw_boot=

log() {
  echo "mesos-constructs: $HOST: $*"
  # Also log to the journal, so that operators can trace restarts later.
  logger -t mesos-constructs -- "$*" 2> /dev/null || true
}

fail() {
  failure=$*
  log "$*" >&2
  exit 1
}

is_repair() {
  [ "$MODE" = repair ]
}

is_adopted() {
  [ -n "$ADOPTED" ]
}

# Removes temporary masks and the claim, and reports the failed step. The report comes last, because the connection may be closed.
on_exit() {
  stop_reminders
  remove_temporary_masks
  release_claim
  rm -rf "$NEW"
  [ "$1" -eq 0 ] || record_boot_failure "stopped while $step${failure:+: $failure}${fix:+. $fix}"
  [ "$1" -eq 0 ] || log "stopped while $step${fix:+. $fix}" >&2
}

# The second round of a rolling update is only for a machine that has deferred its update.
skip_unless_deferred() {
  [ "$ROUND" != second ] || [ -e "$STATE/deferred" ] || exit 0
}

# Waits until cloud-init has finished. With a full disk, it cannot write its result.
first_boot() {
  step="waiting for the boot to finish"
  waited=0
  while [ -e /run/cloud-init/enabled ] && [ ! -e /run/cloud-init/result.json ]; do
    [ "$(systemctl is-active cloud-final.service 2> /dev/null)" != failed ] || break
    [ "$waited" -lt 1200 ] || fail "cloud-init is still running after $waited seconds; see $BOOT_LOG"
    if [ $((waited % REMINDER_SECONDS)) -eq 10 ]; then
      news=$(sed -n 's|//[^/ ]*@|//|g; s/^mesos-constructs: /: /p' "$BOOT_LOG" 2> /dev/null | tail -n 1)
      log "waiting for the boot to finish$news"
    fi
    # After a reboot, the log has the failure already.
    [ "$waited" -gt 0 ] || grep -qs '^mesos-constructs: stopped while' "$BOOT_LOG" || saw_boot=yes
    sleep 2
    waited=$((waited + 2))
  done
}

# Locks the machine, and prepares the records in $STATE and the staging directory $NEW.
begin() {
  before_begin
  step="preparing"
  mkdir -p "$STATE"
  exec 9> "$STATE/lock"
  waited=0
  until flock -w "$REMINDER_SECONDS" 9; do
    waited=$((waited + REMINDER_SECONDS))
    [ "$waited" -lt 600 ] || fail "another update of this machine is still running after ten minutes; $AGAIN when it has finished"
    log "waiting for another update of this machine" >&2
  done
  trap 'on_exit $?' EXIT
  trap 'exit 143' HUP INT PIPE TERM
  free=$(stat -f -c '%f %S' "$STATE" | awk '{ printf "%d", $1 * $2 / 1024 }')
  [ "$free" -ge "$MIN_FREE_KIB" ] || fail "only $free KiB are free in $STATE, and the update needs $MIN_FREE_KIB; free some disk space and $AGAIN"
  rm -rf "$NEW"
  mkdir -p "$STATE/restart" "$STATE/restarted" "$STATE/downloads" "$STATE/contents" "$NEW/root"
  chmod 0700 "$NEW"
  start_reminders
  touch "$NEW/files" "$NEW/left" "$NEW/left-places"
  touch "$STATE/directories" "$STATE/places" "$STATE/inputs"
  [ -e "$STATE/files" ] || record_first_boot
  # Resume the pending changes of an interrupted run.
  CHANGED=$NEW/changed
  cat "$STATE/changed" > "$CHANGED" 2> /dev/null || : > "$CHANGED"
  # The changes that have no scheduled restarts yet.
  : > "$NEW/unscheduled"
  resume_unscheduled_changes
  # Secret files of the previous configuration are managed files too.
  [ ! -e "$SECRETS" ] || sed -n 's/^{"path":"\([^"]*\)".*/\1/p' "$SECRETS" > "$NEW/fetched-before"
  [ ! -e "$SECRETS" ] || while read -r path; do track files "$path"; done < "$NEW/fetched-before"
  after_begin
}

# track LIST NAME: marks an item as managed, immediately, in case this run is interrupted. LIST is files, directories, places (download
# paths), or services.
track() {
  grep -qxF -e "$2" "$STATE/$1" || echo "$2" >> "$STATE/$1"
}

# Tracks the files, services, and downloads of the first boot, if this library generated the user data.
record_first_boot() {
  : > "$NEW/booted-files"
  : > "$NEW/booted-services"
  : > "$NEW/booted-places"
  ! grep -qs 'mesos-constructs: stopped while' "$CLOUD_CONFIG" || first_boot_contents "$CLOUD_CONFIG" "$NEW/booted-files" "$NEW/booted-services" "$NEW/booted-places"
  [ ! -e "$STATE/stored-files" ] || cat "$STATE/stored-files" >> "$NEW/booted-files"
  # Track only drop-in directories. The origin of other directories is unknown.
  sed -n 's|^\(/etc/systemd/system/[^/]*\.d\)/[^/]*$|\1|p' "$NEW/booted-files" | sort -u > "$STATE/directories"
  while read -r path; do
    [ ! -s "$(contents_of "$path")" ] || continue
    [ ! -d "$path" ] || (cd "$path" && find . -mindepth 1 -depth -cnewer "$RUNCMD_MARKER") > "$(contents_of "$path")" 2> /dev/null || true
  done < "$NEW/booted-places"
  mv "$NEW/booted-places" "$STATE/places"
  mv "$NEW/booted-services" "$STATE/services"
  mv "$NEW/booted-files" "$STATE/files"
}

# mark_changed NAME: records that an item differs from the configuration
mark_changed() {
  grep -qxF -e "$1" "$CHANGED" || echo "$1" >> "$CHANGED"
  echo "$1" >> "$NEW/unscheduled"
}

is_changed() {
  grep -qxF -e "$1" "$CHANGED"
}

changes_packages() {
  grep -q '^package ' "$CHANGED"
}

# Saves the list of changes. The following steps modify the machine.
save_changes() {
  step="recording the pending changes"
  rm -f "$STATE/installed"
  cp "$CHANGED" "$STATE/changed"
  CHANGED=$STATE/changed
}

# Records that only the restarts remain.
note_installed() {
  : > "$STATE/installed"
}

finish() {
  step="recording the completed update"
  is_repair || record_configuration
  : > "$STATE/changed"
  is_repair || rm -f "$STATE/first" "$STATE/deferred" "$STATE/grown"
  is_repair || forget_boot_failure
  rm -f "$STATE/scheduled" "$STATE/installed" "$STATE"/restarted/*
  for mark in "$STATE"/restart/*; do is_among "${mark##*/}" "$postponed" || rm -f "$mark"; done
}

record_configuration() {
  cp "$NEW/paths" "$STATE/files"
  cp "$NEW/places" "$STATE/places"
  cp "$NEW/inputs" "$STATE/inputs"
  while read -r path; do
    [ ! -d "$path" ] || echo "$path"
  done < "$STATE/directories" > "$NEW/directories"
  mv "$NEW/directories" "$STATE/directories"
  # shellcheck disable=SC2086 # the names contain no spaces
  printf '%s\n' $SERVICES $MASKED > "$STATE/services"
  cp "$NEW/health.json" "$STATE/health.json"
  if [ -s "$CHANGED" ]; then log "changed"; elif [ -z "$grown" ]; then log "nothing to change"; fi
}
