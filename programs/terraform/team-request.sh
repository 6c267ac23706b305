# Sends a team's request to its Systems Manager document, on the first machine that answers. Requires aws-cli.sh, and the variables
# PARAMETER, DOCUMENT, FRAMEWORK, SECONDS_TO_RUN, REQUEST, and PROBE. The last two are compressed JSON in base64.
# Only the probe goes to several machines, so a request never runs twice.

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# AWS has not accepted such a call.
THROTTLED="\((Throttl|RequestLimitExceeded)"
TRANSIENT="$THROTTLED|\((InvocationDoesNotExist|Internal|ServiceUnavailable)|(endpoint|proxy) URL"
SEPARATOR=mesos-constructs-standard-error
# shellcheck disable=SC2016 # the backticks are those of JMESPath
RESULT='join(`"\n"`, [Status, StandardOutputContent || `""`, `"'$SEPARATOR'"`, StandardErrorContent || `""`])'

# call PATTERN ARGUMENT...: runs the AWS CLI, and repeats it after errors that match
call() {
  repeated=$1
  shift
  tries=30
  until aws_cli "$@" --region "$REGION" --output text 2> "$work/errors"; do
    tries=$((tries - 1))
    if [ "$tries" -le 0 ] || ! grep -qE "$repeated" "$work/errors"; then
      cat "$work/errors" >&2
      return 1
    fi
    sleep $((1 + $$ % 3))
  done
}

# After a lost answer, the AWS CLI would send the command again.
send() (
  export AWS_MAX_ATTEMPTS=1
  call "$THROTTLED" ssm send-command --instance-ids "$instance" --document-name "$DOCUMENT" \
    --parameters "{\"request\":[\"$1\"]}" --query Command.CommandId
)

invocation() {
  call "$TRANSIENT" ssm get-command-invocation --instance-id "$instance" --command-id "$id" --query "$1"
}

# probe INTERFACE: succeeds if its machine answers within 20 seconds. Sets instance, and can set is_busy.
probe() {
  instance=$(call "$TRANSIENT" ec2 describe-network-interfaces --network-interface-ids "$1" \
    --query 'NetworkInterfaces[0].Attachment.InstanceId') || return 1
  [ "$instance" != None ] || return 1
  id=$(send "$PROBE") || return 1

  end=$(($(date +%s) + 20))
  while :; do
    status=$(invocation Status) || return 1
    case $status in
      Success) return 0 ;;
      Pending | Delayed | InProgress) ;;
      *) return 1 ;;
    esac
    [ "$(date +%s)" -lt "$end" ] || break
    sleep 1
  done
  # The SSM agent runs five commands at once, and reports those in its queue as in progress.
  [ "$status" != InProgress ] || is_busy=yes
  return 1
}

choose_instance() {
  # A removal has only the values of the last apply, and the platform can have different machines by now.
  published=$(call "$TRANSIENT" ssm get-parameter --name "$PARAMETER" --query Parameter.Value) ||
    fail "cannot read $PARAMETER in $REGION; use credentials with the team's policy, and check that the platform still has the team"
  interfaces=$(printf '%s\n' "$published" | sed -n "s/.*\"$FRAMEWORK\": *\"\([a-z0-9 -]*\)\".*/\1/p")
  [ -n "$interfaces" ] || fail "the team cannot use $FRAMEWORK; ask the platform to set jobs in addTeam()"

  latest=$(($(date +%s) + 1800))
  while :; do
    is_busy=
    for interface in $interfaces; do
      if probe "$interface"; then return; fi
      echo "mesos-constructs: the machine $interface is not available" >&2
    done
    if [ -z "$is_busy" ] || [ "$(date +%s)" -ge "$latest" ]; then
      fail "no machine of $FRAMEWORK is available, and nothing has changed; correct any error above, or ask the platform to check the cluster"
    fi
    assume_role
  done
}

# A team cannot cancel a command, because IAM cannot limit that to its own.
give_up() {
  fail "$1, so the command $id on $instance can still run; check its result in Systems Manager before you try again"
}

wait_for_result() {
  sent=$(date +%s)
  while :; do
    assume_role
    # In some locales, the AWS CLI fails to print the output.
    invocation "$RESULT" > "$work/result" || invocation Status > "$work/result" || give_up "Systems Manager returns no status"
    status=$(head -n 1 "$work/result")
    waited=$(($(date +%s) - sent))
    case $status in
      Pending | Delayed) [ "$waited" -lt 300 ] || give_up "the machine has not started after five minutes" ;;
      InProgress | Cancelling) [ "$waited" -lt "$SECONDS_TO_RUN" ] || give_up "the machine has not finished in time" ;;
      *) return ;;
    esac
    remind "still waiting for the command $id on $instance, whose output follows at its end"
    sleep $((waited < 120 ? 2 : 5))
  done
}

choose_instance
echo "mesos-constructs: sending the request to $instance"
id=$(send "$REQUEST") || fail "Systems Manager did not confirm the command for $instance; see the error above"
wait_for_result

LC_ALL=C sed "1d; /^$SEPARATOR\$/,\$d" "$work/result"
LC_ALL=C sed "1,/^$SEPARATOR\$/d" "$work/result" >&2
[ "$status" = Success ] || fail "the command $id on $instance ended with $status"
