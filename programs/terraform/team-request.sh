# Sends a team's request to its Systems Manager document, on the first machine that answers. Requires the files that lib/contracts/teams/call.ts
# lists, and the variables PARAMETER, DOCUMENT, FRAMEWORK, SECONDS_TO_RUN, REQUEST, and PROBE. The last two are compressed JSON in base64.
# Only the probe goes to several machines, so a request never runs twice. If SHOWS_PROGRESS is set, the output appears while it runs.

trap 'rm -rf "$work"' EXIT

# Names the request's place and its output on the machine.
key=$(od -An -N8 -tx1 /dev/urandom | tr -d ' \n')
probe_step="reserve $key"
probed=

# send REQUEST STEP: after a lost answer, the AWS CLI's own retries would send the command again
send() {
  once aws_cli ssm send-command --instance-ids "$INSTANCE" --document-name "$DOCUMENT" --parameters "{\"request\":[\"$1\"],\"step\":[\"$2\"]}" \
    --query Command.CommandId --region "$REGION" --output text
}

send_reader() {
  send "$PROBE" "read $key $1"
}

# probe INTERFACE: for try_candidates
probe() {
  INSTANCE=$(patiently instance_of "$1") && [ "$INSTANCE" != None ] || return 0
  if ! id=$(repeat_after "$THROTTLED" send "$PROBE" "$probe_step"); then
    cat "$work/errors" >&2
    return 0
  fi
  await_probe
  [ -n "$verdict" ] || cat "$work/errors" >&2
  [ "$verdict" != Failed ] || invocation StandardErrorContent >&2 || true
  [ "$verdict" = Success ] || return 0
  # The request has the time of the machine that checks its age, because this computer's clock can be wrong.
  probed=$(patiently invocation StandardOutputContent | sed -n 's/^time \([0-9]*\)$/\1/p')
  [ -n "$probed" ] || verdict=
}

choose_instance() {
  # A removal has only the values of the last apply, and the platform can have different machines by now.
  published=$(patiently aws_cli ssm get-parameter --name "$PARAMETER" --query Parameter.Value --region "$REGION" --output text) ||
    fail "cannot read $PARAMETER in $REGION; use credentials with the team's policy, and check that the platform still has the team"
  version=$(printf '%s\n' "$published" | sed -n 's/.*"version": *"\([0-9A-Za-z.+-]*\)".*/\1/p')
  [ -n "$version" ] ||
    fail "the platform has version 0.5.0 of this library, which is too old for this project; ask the platform to upgrade, and to deploy its stack"
  candidates=$(printf '%s\n' "$published" | sed -n "s/.*\"$FRAMEWORK\": *\"\([a-z0-9 -]*\)\".*/\1/p")
  [ -n "$candidates" ] || fail "the team cannot use $FRAMEWORK; ask the platform to set jobs in addTeam()"

  begun=$(date +%s)
  until try_candidates; do
    waited=$(($(date +%s) - begun))
    if [ -z "$busy" ] || [ "$waited" -ge 1800 ]; then
      fail "no machine of $FRAMEWORK is available, and nothing has changed; correct any error above, or ask the platform to check the cluster"
    fi
    # A run can keep its place for hours, so the request takes the agent's last worker in the end.
    [ "$waited" -lt 600 ] || probe_step="time"
    wait_for_room
  done
}

# A team cannot cancel a command, because IAM cannot limit that to its own.
give_up() {
  echo "mesos-constructs: $1" >&2
  fail "the command can still run if the machine has already started it; check its result in Systems Manager before you try again"
}

choose_instance
echo "mesos-constructs: sending the request to $INSTANCE"
if ! id=$(repeat_after "$THROTTLED" send "$REQUEST" "run $key $probed"); then
  cat "$work/errors" >&2
  fail "Systems Manager did not confirm the command for $INSTANCE; see the error above"
fi
follows=${SHOWS_PROGRESS:-}
await_result "$SECONDS_TO_RUN"
show_output numbered
# Synthesis has accepted the request, so the two sides can have different versions.
if [ "$status" != Success ] && grep -q 'refused for the team' "$work/result"; then
  echo "mesos-constructs: the platform has version $version of this library; if this project has a newer one, ask the platform to upgrade" >&2
fi
[ "$status" = Success ] || fail "the command $id on $INSTANCE ended with $status"
