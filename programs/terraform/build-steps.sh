# Starts, awaits, and cancels the build of an ArchiveBuilder, on the computer that runs Terraform. Requires aws-cli.sh.

ec2() {
  aws_cli ec2 "$@" --region "$REGION" --output text
}

s3() {
  aws_cli s3api "$@" --bucket "$BUCKET" --region "$REGION"
}

# instances FILTER...: prints the IDs of this builder's instances
instances() {
  ec2 describe-instances --query 'Reservations[].Instances[].InstanceId' --filters "Name=instance.group-id,Values=$SECURITY_GROUP" "$@"
}

has_archive() {
  answer=$(s3 head-object --key "$KEY" 2>&1) && return
  case $answer in
    *"(404)"*) return 1 ;;
    *) fail "cannot read s3://$BUCKET/$KEY; check your credentials, and allow s3:GetObject and s3:ListBucket: $answer" ;;
  esac
}

launch() {
  # The log of an earlier attempt would show the wrong error.
  s3 delete-object --key "$KEY.log" > /dev/null
  device=$(ec2 describe-images --image-ids "$IMAGE" --query 'Images[0].RootDeviceName')
  tries=24
  until instance=$(ec2 run-instances --cli-input-json "$REQUEST" --image-id "$IMAGE" --user-data "$USER_DATA" \
    --block-device-mappings "[{\"DeviceName\":\"$device\",\"Ebs\":$ROOT_VOLUME}]" --query 'Instances[0].InstanceId' 2> "$scratch"); do
    tries=$((tries - 1))
    # EC2 takes a moment to find a new instance profile.
    if ! grep -qi 'Instance Profile' "$scratch" || [ "$tries" -le 0 ]; then fail "EC2 did not start the instance: $(cat "$scratch")"; fi
    remind "still waiting until EC2 finds the new instance profile"
    sleep 5
  done
}

await_shutdown() {
  end=$(($(date +%s) + LIFETIME_MINUTES * 60))
  tries=60
  while [ "$(date +%s)" -lt "$end" ]; do
    assume_role
    if state=$(ec2 describe-instances --instance-ids "$instance" --query 'Reservations[].Instances[].State.Name' 2> "$scratch"); then
      case $state in shutting-down | terminated | stopping | stopped) return ;; esac
      tries=60
    else
      tries=$((tries - 1))
      [ "$tries" -gt 0 ] || fail "cannot read the state of $instance; apply again to keep waiting for it: $(cat "$scratch")"
    fi
    remind "still waiting for the build on $instance"
    sleep 5
  done
  echo "mesos-constructs: $instance did not shut down within $LIFETIME_MINUTES minutes" >&2
}

report_failure() {
  if s3 get-object --key "$KEY.log" "$scratch" > /dev/null 2>&1; then
    reason="the build failed; see the end of its log above, or all of it at s3://$BUCKET/$KEY.log"
  else
    ec2 get-console-output --instance-id "$instance" --latest --query Output > "$scratch" || true
    reason="$instance uploaded no log; see its console above, and check that it can write to the bucket and that the commands do not reboot"
  fi
  # Terraform's error shows only the last 8 KiB.
  tail -n 50 "$scratch" | tail -c 6000 >&2
  fail "$reason"
}

build() {
  scratch=$(mktemp)
  trap 'rm -f "$scratch"' EXIT
  # The instance of an interrupted apply keeps building.
  instance=$(instances Name=instance-state-name,Values=pending,running "Name=tag:Archive,Values=s3://$BUCKET/$KEY")
  if has_archive; then
    echo "mesos-constructs: s3://$BUCKET/$KEY is already built"
    return
  fi
  [ -n "$instance" ] || launch
  echo "mesos-constructs: $instance is building s3://$BUCKET/$KEY"
  await_shutdown
  assume_role
  ec2 terminate-instances --instance-ids "$instance" > /dev/null || true
  has_archive || report_failure
}

cancel() {
  left=$(instances Name=instance-state-name,Values=pending,running,stopping,stopped)
  for instance in $left; do ec2 terminate-instances --instance-ids "$instance" > /dev/null; done
}
