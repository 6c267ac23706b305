# Runs a script on a machine with Systems Manager. Requires the files that lib/contracts/programs/run-command.ts lists, and the variables
# INSTANCE, SECONDS_TO_RUN, and SCRIPT, which has the compressed script in base64. If SCRIPT is empty, it is in SCRIPT_PART_0, SCRIPT_PART_1, and so on.
# INSTANCE can list several candidates, separated by spaces. If ACCEPTED_FILE is set, that file exists as soon as the machine's agent has the command.
# If SHOWS_PROGRESS is set, the script's output appears while it runs.

{
  printf %s "$SCRIPT"
  index=0
  while [ -z "$SCRIPT" ] && eval "part=\${SCRIPT_PART_$index:-}" && [ -n "$part" ]; do
    printf %s "$part"
    unset "SCRIPT_PART_$index"
    index=$((index + 1))
  done
} > "$work/script"
unset SCRIPT
# A document has at most 64 KB (AWS General Reference, "Systems Manager endpoints and quotas"). SendCommand counts the parameters too, and
# answers MaxDocumentSizeExceeded above 97 KB.
split -b 60000 "$work/script" "$work/part-"
# Steps can run concurrently on a machine, so each uses separate files. Only root can create files in /run.
parts=/run/mesos-constructs-parts.$(od -An -N8 -tx1 /dev/urandom | tr -d ' \n')
script_files=/run/mesos-constructs.${parts##*.}

# send SHELL_COMMAND SECONDS
send() {
  aws_cli ssm send-command --region "$REGION" --instance-ids "$INSTANCE" --document-name AWS-RunShellScript \
    --parameters "{\"commands\":[\"$1\"],\"executionTimeout\":[\"$2\"]}" --query Command.CommandId --output text
}
send_reader() {
  send "$(reading_lines "$script_files.*.out" "$1")" 30
}
give_up() {
  fail "$1"
}
SLEEPING_AGENT="After you repair its role or its route, reboot it, because the SSM agent waits up to an hour before it tries again"
# run SHELL_COMMAND SECONDS: waits for the end of a command, and sets id and status
run() {
  patiently send "$@" > "$work/running" || {
    advice="see the error above"
    ! grep -q InvalidInstanceId "$work/errors" || advice="check that it runs, and has the permission and a route. $SLEEPING_AGENT"
    fail "Systems Manager did not accept the command for $INSTANCE; $advice"
  }
  id=$(cat "$work/running")
  await_result "$2"
  : > "$work/running"
}
# Whether the current command has the script, and its output appears while it runs.
follows=

# Systems Manager would still run an abandoned command an hour later.
abandon() {
  [ -s "$work/running" ] || [ -e "$work/uploaded" ] || return 0
  IF_FAILED=
  assume_role
  id=$(cat "$work/running")
  [ -z "$id" ] || aws_cli ssm cancel-command --region "$REGION" --command-id "$id" > /dev/null 2>&1 || uncancelled=$id
  [ ! -e "$work/uploaded" ] || send "rm -rf $parts" 60 > /dev/null 2>&1 || :
  [ -z "$uncancelled" ] ||
    echo "mesos-constructs: could not cancel the command $id, which can still run on $INSTANCE; allow ssm:CancelCommand" >&2
}
uncancelled=
# After Ctrl-C, Terraform kills this shell, and no trap runs. So a second process cleans up when the shell's end closes a pipe.
mkfifo "$work/alive"
(
  trap '' HUP INT PIPE TERM
  cat "$work/alive"
  (abandon) || :
  rm -rf "$work"
) &
exec 9> "$work/alive"
trap 'exec 9>&-; wait' EXIT

wait_for_turn
case $INSTANCE in *" "*) choose_instance ;; esac
case $INSTANCE in eni-*)
  interface=$INSTANCE
  INSTANCE=$(patiently instance_of "$interface") ||
    fail "cannot find the service's machine $interface in $REGION; check the AWS account, ec2:DescribeNetworkInterfaces, and any deploymentTarget"
  [ "$INSTANCE" != None ] || fail "the service's machine $interface has no instance; deploy the service's stack"
esac

set -- "$work"/part-*
earlier=
while [ $# -gt 1 ]; do
  : > "$work/uploaded"
  # A repeated command writes the same file again. Parts of steps that could not clean up are deleted after a day.
  run "find /run/ -maxdepth 1 -name 'mesos-constructs-parts.*' -mmin +1440 -exec rm -rf {} +; umask 077 && mkdir -p $parts && echo $(cat "$1") > $parts/${1##*/}" 600
  if [ "$status" != Success ]; then
    show_output ""
    fail "the command $id, which sends a part of the script to $INSTANCE, ended with $status"
  fi
  earlier="cat $parts/*; "
  shift
done
write="f=\$(mktemp $script_files.XXXXXX) && (umask 077 && : > \$f.out && : > \$f.log) && { ${earlier}echo $(cat "$1"); } | base64 -d | gunzip > \$f"
keep=${place:+$(keeping_place "$place")}
follows=${SHOWS_PROGRESS:-}
# shellcheck disable=SC2016 # the machine expands these
report=$(printing_result '$f.out' '$f.log' "$follows")
# The script times out before Systems Manager kills it, so that its output still appears.
run "${keep}trap 'rm -rf $parts $place \${f:+\$f \$f.out \$f.log}' EXIT; trap 'exit 1' TERM; f=; $write || exit; timeout $((SECONDS_TO_RUN - 60)) sh \$f > \$f.out 2> \$f.log 8<&-; s=\$?; $report; exit \$s" "$SECONDS_TO_RUN"
case $status in Success | Failed) rm -f "$work/uploaded" ;; esac
show_output "$follows"
# A failed script has already printed this advice.
[ "$status" != Failed ] || IF_FAILED=
[ "$status" = Success ] || fail "the command $id on $INSTANCE ended with $status"
