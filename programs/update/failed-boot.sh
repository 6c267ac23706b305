# What an update must know about a failed first boot. Requires the function first_boot_failure, which runs first_boot.py.

# Sets boot_failure. Stops the script if the boot has failed just now, because a second attempt would meet the same cause.
check_boot() {
  # Other machines can lack Python.
  [ ! -e "$STATE/health.json" ] && grep -qs 'mesos-constructs: stopped while' "$CLOUD_CONFIG" || return 0
  boot_failure=$(first_boot_failure)
  [ -n "$boot_failure" ] || return 0
  [ -z "$saw_boot" ] || fail "the first boot failed: $boot_failure. Correct the cause, and $AGAIN to finish the setup"
  log "repeating the setup, because the first boot failed: $boot_failure"
}

# Whether the boot can have left an archive half unpacked, or Java without the authorities.
lacks_boot_software() {
  case $boot_failure in
    "" | "stopped while fetching the secrets; no service"* | *" cannot start: "* | "stopped while checking whether "*" has started"*) return 1 ;;
  esac
}

# record_boot_failure TEXT: keeps the machine's state for `status` and for the next update, until an update has finished
record_boot_failure() {
  [ -z "$boot_failure" ] || printf '%s\n' "$1" > "$STATE/failed-boot" || true
}

# Lets systemd forget the failed boot. Without cloud-init's result, that state is the only sign that the boot has ended.
forget_boot_failure() {
  rm -f "$STATE/failed-boot"
  [ -z "$boot_failure" ] || [ ! -e /run/cloud-init/result.json ] || systemctl reset-failed cloud-final.service || true
}
