# Lets a program on the computer that runs Terraform call one on a machine, and read its output. Requires the variables REMOTE_SCRIPT,
# REMOTE_REGION, REMOTE_PROFILE, REMOTE_ROLE_ARN, and TRANSPORT, which is run-command.sh or run-over-ssh.sh with its variables.

# call_remote ARGUMENT...: the arguments must need no quotes
call_remote() {
  compressed=$(printf 'set -- %s\n%s' "$*" "$REMOTE_SCRIPT" | gzip | base64 | tr -d '\n')
  env SCRIPT="$compressed" REGION="$REMOTE_REGION" PROFILE="$REMOTE_PROFILE" ROLE_ARN="$REMOTE_ROLE_ARN" IF_FAILED= SHOWS_PROGRESS=yes \
    /bin/sh -c "$TRANSPORT" < /dev/null
}
