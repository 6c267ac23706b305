# Sends a team's request to its Systems Manager document, on the first machine that answers. Requires the files that lib/contracts/teams/call.ts
# lists, and the variables PARAMETER, DOCUMENT, FRAMEWORK, SECONDS_TO_RUN, REQUEST, and PROBE. The last two are compressed JSON in base64.
# Only the probe goes to several machines, so a request never runs twice. If SHOWS_PROGRESS is set, the output appears while it runs.

trap 'rm -rf "$work"' EXIT

# AWS has not accepted such a call.
THROTTLED="\((Throttl|RequestLimitExceeded)"
TRANSIENT="$THROTTLED|\((InvocationDoesNotExist|Internal|ServiceUnavailable)|(endpoint|proxy) URL"

# Names the request's place and its output on the machine. Empty if the platform is too old for that.
key=$(od -An -N8 -tx1 /dev/urandom | tr -d ' \n')
takes_place=yes
is_chosen=

# Whether the last call has failed because the document has no parameter `step`, as up to version 0.5.0.
lacks_steps() {
  [ -n "$key" ] && [ -z "$is_chosen" ] && grep -qF "(InvalidParameters)" "$work/errors"
}

# call PATTERN COMMAND...: repeats a call of the AWS CLI after errors that match
call() {
  repeated=$1
  shift
  tries=30
  until "$@" 2> "$work/errors"; do
    tries=$((tries - 1))
    if [ "$tries" -le 0 ] || ! grep -qE "$repeated" "$work/errors"; then
      lacks_steps || cat "$work/errors" >&2
      return 1
    fi
    sleep $((1 + $$ % 3))
    remind_in_step "still waiting for AWS: $(tail -n 1 "$work/errors")"
  done
}

# send REQUEST [STEP]: after a lost answer, the AWS CLI's own retries would send the command again
send() {
  step=${2:+",\"step\":[\"$2\"]"}
  once aws_cli ssm send-command --instance-ids "$INSTANCE" --document-name "$DOCUMENT" --parameters "{\"request\":[\"$1\"]$step}" \
    --query Command.CommandId --region "$REGION" --output text
}

send_reader() {
  send "$PROBE" "read $key $1"
}

# probe INTERFACE: sets INSTANCE, and verdict as await_probe does
probe() {
  verdict=
  INSTANCE=$(call "$TRANSIENT" instance_of "$1") && [ "$INSTANCE" != None ] || return 0
  until id=$(call "$THROTTLED" send "$PROBE" "${takes_place:+${key:+reserve $key}}"); do
    lacks_steps || return 0
    key=
  done
  await_probe
  [ -n "$verdict" ] || cat "$work/errors" >&2
}

choose_instance() {
  # A removal has only the values of the last apply, and the platform can have different machines by now.
  published=$(call "$TRANSIENT" aws_cli ssm get-parameter --name "$PARAMETER" --query Parameter.Value --region "$REGION" --output text) ||
    fail "cannot read $PARAMETER in $REGION; use credentials with the team's policy, and check that the platform still has the team"
  interfaces=$(printf '%s\n' "$published" | sed -n "s/.*\"$FRAMEWORK\": *\"\([a-z0-9 -]*\)\".*/\1/p")
  [ -n "$interfaces" ] || fail "the team cannot use $FRAMEWORK; ask the platform to set jobs in addTeam()"

  begun=$(date +%s)
  while :; do
    is_busy=
    for interface in $interfaces; do
      probe "$interface"
      case $verdict in
        Success) return ;;
        Busy) is_busy=yes ;;
        *) echo "mesos-constructs: the machine $interface is not available" >&2 ;;
      esac
    done
    waited=$(($(date +%s) - begun))
    if [ -z "$is_busy" ] || [ "$waited" -ge 1800 ]; then
      fail "no machine of $FRAMEWORK is available, and nothing has changed; correct any error above, or ask the platform to check the cluster"
    fi
    # A run can keep its place for hours, so the request takes the agent's last worker in the end.
    [ "$waited" -lt 600 ] || takes_place=
    wait_for_room
  done
}

# A team cannot cancel a command, because IAM cannot limit that to its own.
give_up() {
  fail "$1, so the command $id on $INSTANCE can still run; check its result in Systems Manager before you try again"
}

wait_for_result() {
  sent=$(date +%s)
  without_progress=
  [ -n "$key" ] || without_progress=", whose output follows at its end until the platform upgrades mesos-constructs"
  while :; do
    assume_role
    read_result call "$TRANSIENT" || give_up "Systems Manager returns no status"
    waited=$(($(date +%s) - sent))
    case $status in
      Pending | Delayed) [ "$waited" -lt 300 ] || give_up "the machine has not started after five minutes" ;;
      InProgress | Cancelling) [ "$waited" -lt "$SECONDS_TO_RUN" ] || give_up "the machine has not finished in time" ;;
      *) return ;;
    esac
    remind_in_step "still waiting for the command $id on $INSTANCE$without_progress"
    pause_between_requests $((waited < 120 ? 2 : 5))
    [ -z "$key" ] || [ -z "${SHOWS_PROGRESS:-}" ] || [ "$status" != InProgress ] || show_progress $(($(date +%s) - sent))
  done
}

choose_instance
is_chosen=yes
echo "mesos-constructs: sending the request to $INSTANCE"
id=$(call "$THROTTLED" send "$REQUEST" "${key:+run $key}") || fail "Systems Manager did not confirm the command for $INSTANCE; see the error above"
wait_for_result
show_output "$key"
[ "$status" = Success ] || fail "the command $id on $INSTANCE ended with $status"
