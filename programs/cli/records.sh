# Lets a command run the steps of an update with the records of the last one. Requires the functions of an update script, and UNITS.

use_records() {
  cp "$STATE/health.json" "$STATE/inputs" "$NEW/"
}

# The hook, for a script that lacks the machine's configuration.
setup_units() {
  sed -n "s|^$1 $UNITS/\\([^/]*\\)\\.service\$|\\1|p" "$STATE/inputs" | grep -vxF -e secrets -f "$STATE/services" | sed 's/$/.service/'
}
