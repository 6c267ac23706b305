# Restarts services for changed secrets, with the records of the last update. Requires the functions of an update script.

# The records must describe the machine as it is.
require_update() {
  step="reading the records of the last update"
  [ -s "$STATE/health.json" ] && [ ! -s "$STATE/changed" ] || fail "its last update did not finish; deploy the stack"
  cp "$STATE/health.json" "$NEW/health.json"
}

# Replaces the function that prints a service's log, which can contain its passwords.
unhealthy() {
  fix="See journalctl -u $1"
  exit 1
}

# changed_secrets [PATH...]
changed_secrets() {
  step="fetching the secrets"
  # Earlier restarts do not count for the files that this call writes.
  [ "$#" -eq 0 ] || rm -f "$STATE"/restarted/*
  "$PYTHON" "$NEW/changed-secrets.py" "$SECRETS" "$WRITE_SECRETS" "$STATE" "$@"
}

# setup_units SERVICE: prints the library's units that prepare its files
setup_units() {
  sed -n "s|^$1 $UNITS/\\([^/]*\\)\\.service\$|\\1|p" "$STATE/inputs" | grep -vxF -e secrets -f "$STATE/services" | sed 's/$/.service/'
}

restart_marked() {
  ls "$STATE/restart" > "$NEW/affected"
  for unit in $(grep -vxF -f "$STATE/services" "$NEW/affected" || true); do
    rerun "$unit"
  done
  for name in $(grep -xF -f "$NEW/affected" "$STATE/services" || true); do
    # shellcheck disable=SC2046 # the names contain no spaces
    restart "$name" $(setup_units "$name")
  done
}
