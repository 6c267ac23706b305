# Restarts services for changed secrets, with the records of the last update. Requires the functions of an update script, and
# those of cli/records.sh.

# The records must describe the machine as it is.
require_update() {
  step="reading the records of the last update"
  [ -s "$STATE/health.json" ] && [ ! -s "$STATE/changed" ] || fail "its last update did not finish; deploy the stack"
  use_records
  # shellcheck disable=SC2034 # restart_marked() reads it
  SERVICES=$(tr '\n' ' ' < "$STATE/services")
}

# changed_secrets [PATH...]
changed_secrets() {
  step="fetching the secrets"
  # Earlier restarts do not count for the files that this call writes.
  [ "$#" -eq 0 ] || rm -f "$STATE"/restarted/*
  "$PYTHON" "$NEW/changed-secrets.py" "$SECRETS" "$WRITE_SECRETS" "$STATE" "$@"
}
