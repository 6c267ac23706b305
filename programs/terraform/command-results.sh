# Reads the results of commands from Systems Manager, for steps and for teams. Requires aws-cli.sh, command-progress.sh, and the variables work,
# INSTANCE, and id, which names the current command.

# Other stacks name a machine by its network interface, which outlives its instances.
instance_of() {
  aws_cli ec2 describe-network-interfaces --region "$REGION" --network-interface-ids "$1" --output text \
    --query 'NetworkInterfaces[0].Attachment.InstanceId'
}

# invocation QUERY [COMMAND_ID]
invocation() {
  aws_cli ssm get-command-invocation --region "$REGION" --instance-id "$INSTANCE" --command-id "${2:-$id}" --query "$1" --output text
}

# Sets verdict to Success, Failed, or Busy for a probe, or to nothing if the machine does not answer in 20 seconds.
await_probe() {
  verdict=
  end=$(($(date +%s) + 20))
  while [ "$(date +%s)" -lt "$end" ]; do
    status=$(invocation Status 2> "$work/errors") || status=
    case $status in
      Success) verdict=Success && return ;;
      Failed) case $(invocation StandardOutputContent 2> /dev/null) in Busy*) verdict=Busy ;; *) verdict=Failed ;; esac && return ;;
    esac
    remind_in_step "still waiting for an answer from $INSTANCE"
    sleep 1
  done
  # The agent also reports the commands in its queue as in progress.
  [ "$status" != InProgress ] || verdict=Busy
}

wait_for_room() {
  echo "mesos-constructs: the machines are busy with other steps, so this one waits"
  last_line=$(date +%s)
  sleep $((10 + $$ % 5))
  assume_role
}

# Each start of the AWS CLI takes about a second, so one request gets the status and both outputs.
SEPARATOR=mesos-constructs-standard-error
# shellcheck disable=SC2016 # the backticks are those of JMESPath
RESULT='join(`"\n"`, [Status, StandardOutputContent || `""`, `"'$SEPARATOR'"`, StandardErrorContent || `""`])'
save_invocation() {
  invocation "$1" > "$work/result"
}

# read_result COMMAND...: writes the result to a file, and sets status. COMMAND repeats the request after transient errors.
read_result() {
  has_output=yes
  # In some locales, the AWS CLI fails to print the output.
  "$@" save_invocation "$RESULT" || { has_output= && save_invocation Status 2> /dev/null; } || return 1
  status=$(head -n 1 "$work/result")
}

# show_output IS_NUMBERED: prints the output in that file. The result of the step does not depend on it.
show_output() {
  [ -n "$has_output" ] || echo "mesos-constructs: Systems Manager did not return the output of the command $id on $INSTANCE" >&2
  LC_ALL=C sed "1d; /^$SEPARATOR\$/,\$d" "$work/result" > "$work/output"
  if [ -n "$1" ]; then print_new_lines < "$work/output"; else cat "$work/output"; fi
  LC_ALL=C sed "1,/^$SEPARATOR\$/d" "$work/result" >&2
}
