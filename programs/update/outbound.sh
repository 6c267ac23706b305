# Changes of the proxy and of the authorities. Every script has these functions, because an update can also remove both.

AUTHORITY='/mesos-constructs-[0-9a-f]*\.crt$'

# Runs before the first download, which must not use an old proxy or trust an old authority.
update_outbound() {
  step="updating the proxy and the authorities"
  grep -e "$AUTHORITY" -e '^/etc/apt/.*mesos-constructs-proxy$' "$NEW/left" | xargs -r rm -f
  grep -q "$AUTHORITY" "$CHANGED" || return 0
  replace_below ".*$AUTHORITY"
  step="updating the authorities"
  trust_in_system
}

SYSTEMS_MANAGER='amazon-ssm-agent snap.amazon-ssm-agent.amazon-ssm-agent'

# Prints the inputs of the image's services, as the file `inputs` does for the library's.
outbound_inputs() {
  for service in docker snapd $SYSTEMS_MANAGER; do echo "$service /etc/systemd/system/$service.service.d/10-outbound.conf"; done
}

# has_new_outbound SERVICE: whether a running service of the image has new settings
has_new_outbound() {
  ! is_among "$1" "$SERVICES" && [ -e "$STATE/restart/$1" ] && is_active "$1"
}

has_new_java() {
  lacks_boot_software || grep -q '^download .*java' "$CHANGED"
}

update_outbound_of_services() {
  step="adding the authorities to Java"
  if grep -q "$AUTHORITY" "$CHANGED" || { grep -q "$AUTHORITY" "$NEW/paths" && has_new_java; }; then
    trust_in_java
  fi
  for service in docker snapd; do
    step="restarting $service"
    ! has_new_outbound $service || { systemctl restart $service.service; rm "$STATE/restart/$service"; }
  done
}

# The agent can be running this script, so it restarts later.
restart_systems_manager() {
  for service in $SYSTEMS_MANAGER; do
    step="scheduling the restart of $service"
    ! has_new_outbound "$service" || systemd-run --on-active=30 /bin/systemctl try-restart "$service.service"
  done
}
