# Runs the AWS CLI on the computer that runs Terraform. Requires the variables REGION, PROFILE, ROLE_ARN, and IF_FAILED.

set -eu
fail() {
  echo "mesos-constructs: $1" >&2
  [ -z "$IF_FAILED" ] || echo "mesos-constructs: $IF_FAILED" >&2
  exit 1
}
# remind TEXT [SECONDS]: says what a waiting step waits for, if it has been silent for that long
remind() {
  clock=$(date +%s)
  [ $((clock - ${last_line:=$clock})) -ge "${2:-45}" ] || return 0
  echo "mesos-constructs: $1" >&2
  last_line=$clock
}
command -v aws > /dev/null || fail "this step needs the AWS CLI (aws) on the machine that runs Terraform"
credentials=
# aws_cli ARGUMENT...: runs the AWS CLI with Terraform's credentials
aws_cli() (
  if [ -n "$credentials" ]; then
    unset AWS_PROFILE
    # shellcheck disable=SC2086,SC2163
    export $credentials
    exec aws "$@"
  fi
  [ -z "$PROFILE" ] || set -- "$@" --profile "$PROFILE"
  exec aws "$@"
)
# A role's credentials expire after an hour, and a command can take longer.
assume_role() {
  if [ -z "$ROLE_ARN" ] || [ "$(date +%s)" -lt "$renewal" ]; then return; fi
  credentials=
  assumed=$(aws_cli sts assume-role --region "$REGION" --role-arn "$ROLE_ARN" --role-session-name mesos-constructs \
    --query 'Credentials.[AccessKeyId,SecretAccessKey,SessionToken]' --output text) || fail "cannot assume the role $ROLE_ARN; check your credentials and the role's trust policy"
  # shellcheck disable=SC2086
  credentials=$(printf 'AWS_ACCESS_KEY_ID=%s AWS_SECRET_ACCESS_KEY=%s AWS_SESSION_TOKEN=%s' $assumed)
  renewal=$(($(date +%s) + 1800))
}
renewal=0
assume_role
