# Drains agents before Terraform destroys their machines. Requires local-call.sh, accepted-losses.sh, and the name of this step's RESOURCE.

# keep_machines ADDRESS
keep_machines() {
  echo "mesos-constructs: the machines stay, and the next apply tries again; to remove them without a drain, first run: terraform state rm $1" >&2
  exit 1
}

# Requires programs/api/shrink.py on a master, the new SIZE, and DESTROY_FILE.
drain_smaller_pool() {
  # A destroy writes this file just before this step. An older file is from an earlier process with the same number.
  [ -z "$(find "$DESTROY_FILE-$PPID" -mmin -10 2> /dev/null)" ] || return 0
  # shellcheck disable=SC2046
  call_remote "$SIZE" $(accepted_losses) || keep_machines "terraform_data.$RESOURCE"
}

# Requires programs/api/remove_agents.py on a master, the INSTANCE_KEY and the ID of this step, and DESTROY_FILE. For a pool with `scaling`, GROUP
# is not empty, and GROUP_ADDRESSES is group-addresses.sh with its variables.
drain_removed_agents() {
  if grep -qsF "$ID" "$DESTROY_FILE-$PPID"; then return; fi
  step="'terraform_data.${RESOURCE}[\"$INSTANCE_KEY\"]'"
  addresses=
  add_new_addresses
  while :; do
    # shellcheck disable=SC2046,SC2086
    call_remote $addresses $(accepted_losses) || keep_machines "$step"
    # The group can have launched machines during the drain, and they can have got the moved tasks.
    before=$addresses
    add_new_addresses
    [ "$addresses" != "$before" ] || return 0
  done
}

add_new_addresses() {
  [ -n "$GROUP" ] || return 0
  running=$(IF_FAILED='' /bin/sh -c "$GROUP_ADDRESSES") || keep_machines "$step"
  for address in $running; do
    case "$addresses " in *" $address "*) ;; *) addresses="$addresses $address" ;; esac
  done
}
