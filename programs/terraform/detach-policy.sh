# Detaches a managed policy from all roles, users, and groups, on the computer that runs Terraform. Requires aws-cli.sh, and the variable POLICY_ARN.

# iam ARGUMENT...: a missing policy or attachment is no failure, because Terraform can delete its own attachments at the same time
iam() {
  { errors=$(aws_cli iam "$@" --policy-arn "$POLICY_ARN" --region "$REGION" --output text 2>&1 >&3); } 3>&1 ||
    case $errors in
      *"(NoSuchEntity)"*) ;;
      *) printf '%s\n' "$errors" >&2 && fail "cannot detach $POLICY_ARN, so IAM would not delete it; correct the error above, and try again" ;;
    esac
}

detach_policy() {
  # A permissions boundary stays, because its removal would widen the permissions of its role.
  entities=$(iam list-entities-for-policy --policy-usage-filter PermissionsPolicy \
    --query "[PolicyRoles[].['role', RoleName], PolicyUsers[].['user', UserName], PolicyGroups[].['group', GroupName]][]")
  # shellcheck disable=SC2086 # names have neither spaces nor wildcards
  set -- $entities
  while [ $# -ge 2 ]; do
    iam "detach-$1-policy" "--$1-name" "$2"
    echo "mesos-constructs: detached $POLICY_ARN from the $1 $2"
    shift 2
  done
}
