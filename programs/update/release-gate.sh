# Fills the hook of steps.sh on a machine whose restarts can cost a Marathon its leader.

RELEASE_FOUND=3
MARATHON_SILENT=4
# How long Marathon may take to elect a leader. An update waits for a silent Marathon only once.
election_seconds=90

wait_for_releases() {
  # The start of a stopped service causes no election.
  if ! is_among "$1" "$ELECTING" || ! is_active "$1"; then return 0; fi
  step="checking for unfinished releases before the restart of $1"
  release_status=0
  release_gate find "$1" "$election_seconds" || release_status=$?
  case $release_status in
    0) ;;
    "$RELEASE_FOUND") if was_healthy "$1"; then release_gate wait "$1" "$HEALTH_SECONDS"; else release_gate warn "$1" 0; fi ;;
    "$MARATHON_SILENT") election_seconds=0 ;;
    *) exit 1 ;;
  esac
}

# was_healthy SERVICE: whether it passes the checks of the last update. The new checks can have a port that it does not use yet.
was_healthy() {
  deployed_checks=$STATE/health.json
  [ -e "$deployed_checks" ] || deployed_checks=$NEW/health.json
  "$PYTHON" "$NEW/health.py" wait "$1" 60 < "$deployed_checks" > /dev/null 2>&1
}

# release_gate ACTION SERVICE SECONDS: runs programs/update/release_gate.py
release_gate() {
  "$PYTHON" "$NEW/release-gate.py" "$@" "$HOST" "$STATE/health.json" < "$NEW/release-gate.json"
}
