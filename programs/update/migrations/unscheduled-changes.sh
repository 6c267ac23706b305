# Until 0.1.0, an update saved its changes before it scheduled their restarts, and wrote no file `scheduled`. If it was interrupted, its
# changes still need their restarts.

resume_unscheduled_changes() {
  [ -e "$STATE/scheduled" ] || cat "$CHANGED" >> "$NEW/unscheduled"
}
