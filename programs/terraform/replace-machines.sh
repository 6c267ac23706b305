# Brings an Auto Scaling group to the current version of its launch template, on the computer that runs Terraform. Requires aws-cli.sh,
# replacement-batches.sh, scheduled-limits.sh, and the variables GROUP, TEMPLATE, VERSION, TYPES, MIN, HOOK, and PATIENCE_MINUTES. With BASE and MAX,
# it also sets the group's size and on-demand base. All state is in AWS, so another run continues an interrupted one.

PAUSE=15
PREFERENCES='"MinHealthyPercentage":100,"MaxHealthyPercentage":110,"SkipMatching":true,"StandbyInstances":"Ignore"'
# For an AWS CLI from before November 2023. The percentages then come from the group's maintenance policy, which has the same ones.
OLD_PREFERENCES='{"SkipMatching":true}'
# The group tries other zones and types after these errors.
SHORTAGE='[Ss]ufficient.*[Cc]apacity|no Spot capacity|UnfulfillableCapacity|SpotMaxPriceTooLow|requested Availability Zone|[Ff]ree ?[Aa]ddresses|Server[.]'

# auto_scaling ACTION ARGUMENT...: leaves an error in $work/error
auto_scaling() {
  action=$1
  shift
  aws_cli autoscaling "$action" --region "$REGION" --output text "$@" 2> "$work/error"
}

# fetch FILE ACTION ARGUMENT...: retries for five minutes, because a replacement can take hours
fetch() {
  file=$1 tries=20
  shift
  until auto_scaling "$@" > "$work/$file"; do
    tries=$((tries - 1))
    if [ "$tries" = 0 ] || grep -qE 'AccessDenied|ExpiredToken|InvalidClientTokenId|locate credentials|could not be found' "$work/error"; then
      fail "cannot read the group $GROUP; check your credentials and permissions: $(cat "$work/error")"
    fi
    remind "still waiting for an answer about $GROUP: $(tail -n 1 "$work/error")"
    sleep "$PAUSE"
  done
}

fetch_group() {
  fetch "$1" describe-auto-scaling-groups --auto-scaling-group-names "$GROUP" --query "AutoScalingGroups[0].$2"
}

count() {
  grep -c "^$1 " "$work/machines" || true
}

# Writes a line for each machine: its kind, ID, state, type, template, and version. A test keeps "outdated" equal to isOutdatedInGroup()
# in cli/cluster/outdated.ts.
read_machines() {
  fetch_group instances 'Instances[].[InstanceId,LifecycleState,InstanceType,LaunchTemplate.LaunchTemplateId,LaunchTemplate.Version]'
  awk -v template="$TEMPLATE" -v version="$VERSION" -v types=" $TYPES " '$2 ~ /^(Pending|InService)/ {
    kind = $4 != template || $5 != version || !index(types, " " $3 " ") ? "outdated" : $2 == "InService" ? "ready" : "starting"
    print kind, $1, $2, $3, $4, $5
  }' "$work/instances" > "$work/machines"
  outdated=$(count outdated) ready=$(count ready) starting=$(count starting)
  awk '$1 == "starting" { print $2 }' "$work/machines" | add_to started
}

read_refresh() {
  fetch refresh describe-instance-refreshes --auto-scaling-group-name "$GROUP" --max-records 1 --no-paginate \
    --query 'InstanceRefreshes[].[InstanceRefreshId,Status,PercentageComplete,Preferences.MinHealthyPercentage,!DesiredConfiguration,StatusReason]'
  read -r refresh status percent least_healthy follows_group status_reason < "$work/refresh" || true
}

# Writes a line for each recent launch: its start, ID, status, description, and error. AWS lists unfinished activities first.
read_launches() {
  fetch launches describe-scaling-activities --auto-scaling-group-name "$GROUP" --max-items $((100 + 4 * starting)) \
    --query "Activities[?starts_with(Description, 'Launching')].[StartTime,ActivityId,StatusCode,Description,StatusMessage]"
}

# add_to FILE: adds the lines of the input to a set
add_to() {
  sort -u -o "$work/$1" - "$work/$1"
}

# update_group TEMPLATE VERSION TYPES DISTRIBUTION ARGUMENT...
update_group() {
  # shellcheck disable=SC2086
  overrides=$(printf '{"InstanceType":"%s"},' $3)
  policy="{\"InstancesDistribution\":$4,
    \"LaunchTemplate\":{\"LaunchTemplateSpecification\":{\"LaunchTemplateId\":\"$1\",\"Version\":\"$2\"},\"Overrides\":[${overrides%,}]}}"
  shift 4
  auto_scaling update-auto-scaling-group --auto-scaling-group-name "$GROUP" "$@" --mixed-instances-policy "$policy"
}

# point_at TEMPLATE VERSION TYPES: sets what the group launches
point_at() {
  distribution=$(auto_scaling describe-auto-scaling-groups --auto-scaling-group-names "$GROUP" --output json \
    --query 'AutoScalingGroups[0].MixedInstancesPolicy.InstancesDistribution') || return
  update_group "$@" "$distribution"
}

# configure_group CURRENT_VERSION
configure_group() {
  if [ -n "${BASE:-}" ]; then
    # In one call, because AWS refuses a maximum below the base.
    update_group "$TEMPLATE" "$VERSION" "$TYPES" "{\"OnDemandBaseCapacity\":$BASE,\"OnDemandPercentageAboveBaseCapacity\":0}" \
      --min-size "$MIN" --max-size "$MAX"
  elif [ "$1" != "$VERSION" ]; then
    # A plan without a refresh misses that a failed run has pointed the group back.
    point_at "$TEMPLATE" "$VERSION" "$TYPES"
  fi
}

# Lets the group heal and grow with the configuration that most of its old agents run. The next apply undoes this.
point_back() {
  awk '$1 == "outdated" && $3 == "InService" { print $5, $6 }' "$work/machines" | sort | uniq -c | sort -rn > "$work/versions"
  read -r _ old_template old_version < "$work/versions" || return 0
  old_types=$(awk -v old="$old_template $old_version" -v types="$TYPES" '$3 == "InService" && $5 " " $6 == old && !seen[$4]++ {
    running = running " " $4
    if (!index(" " types " ", " " $4 " ")) changed = 1
  } END { print changed ? running : types }' "$work/machines")
  if point_at "$old_template" "$old_version" "$old_types"; then
    echo "mesos-constructs: the old agents keep running, and $GROUP launches version $old_version of its template again" >&2
    echo "mesos-constructs: these launches fail if the change has removed a secret or an S3 object from the machines' role" >&2
  else
    echo "mesos-constructs: $GROUP still launches the new version: $(cat "$work/error")" >&2
  fi
}

# Machines that find no master keep their launch hook open for a day, and a cancelled refresh waits for them.
abandon_launches() {
  awk '$1 == "starting" { print $2 }' "$work/machines" | while read -r instance; do
    auto_scaling complete-lifecycle-action --auto-scaling-group-name "$GROUP" --lifecycle-hook-name "$HOOK" --instance-id "$instance" \
      --lifecycle-action-result ABANDON < /dev/null || true
  done
}

cancel_refresh() {
  auto_scaling cancel-instance-refresh --auto-scaling-group-name "$GROUP" > /dev/null || grep -q ActiveInstanceRefreshNotFound "$work/error"
}

give_up() {
  case $status in Pending | InProgress | Baking) running=yes ;; *) running= ;; esac
  if [ -n "$watched" ]; then
    running=
    cancel_refresh || { running=yes && echo "mesos-constructs: cannot cancel the instance refresh: $(cat "$work/error")" >&2; }
  fi
  point_back
  [ -z "$watched" ] || abandon_launches
  if [ -z "$running" ]; then
    cancel_batches
  elif has_batches; then
    echo "mesos-constructs: old machines of $GROUP stay protected from scale-in until the next apply, so that the running refresh skips them" >&2
  fi
  fail "$1"
}

# AWS suspends the launches of a group after they have failed for a day. Only a plan with a refresh resumes them.
check_processes() {
  needed=Launch
  [ "$outdated" = 0 ] || needed='Launch|Terminate|InstanceRefresh'
  [ "$outdated" -gt 0 ] || [ "$ready" -lt "$MIN" ] || return 0
  fetch_group suspended 'SuspendedProcesses[].[ProcessName]'
  suspended=$(grep -xE "$needed" "$work/suspended" | tr '\n' ' ')
  [ -z "$suspended" ] || give_up "$GROUP has suspended processes; resume them with: aws autoscaling resume-processes \
--auto-scaling-group-name $GROUP --scaling-processes $suspended--region $REGION${PROFILE:+ --profile $PROFILE}"
}

# request_refresh PREFERENCES
request_refresh() {
  watched=$(auto_scaling start-instance-refresh --auto-scaling-group-name "$GROUP" --preferences "$1" --query InstanceRefreshId)
}

start_refresh() {
  if has_batches; then protected=Ignore; else protected=Refresh; fi
  request_refresh "{$PREFERENCES,\"ScaleInProtectedInstances\":\"$protected\"}" && return
  grep -q 'Unknown parameter' "$work/error" || return
  without_batches "update the AWS CLI"
  request_refresh "$OLD_PREFERENCES"
}

# Starts, adopts, or cancels a refresh. Succeeds if none is running or needed.
steer_refresh() {
  case $status in
    Pending | InProgress | Baking)
      # Any other refresh would end agents first, or install a different version.
      case $follows_group.$least_healthy in
        True.100 | True.None) watched=$refresh ;;
        *) cancel_refresh || fail "cannot cancel the instance refresh $refresh, which has other settings: $(cat "$work/error")" ;;
      esac
      return 1
      ;;
    Cancelling | RollbackInProgress) return 1 ;;
  esac
  [ "$outdated" -gt 0 ] || return 0
  if [ -n "$watched" ]; then
    # AWS can take a moment to list a new refresh.
    [ "$refresh" = "$watched" ] || return 1
    [ "$status" = Successful ] || give_up "the instance refresh of $GROUP ended as $status: $status_reason"
  fi
  if has_batches && [ "$outdated" -lt "${outdated_before:-0}" ]; then refreshes=0; fi
  # An adopted refresh skips the machines that were current when it began.
  [ "$refreshes" -lt 2 ] || give_up "$outdated machines of $GROUP are still outdated after two instance refreshes; terminate them"
  prepare_batch || return
  if start_refresh; then
    refreshes=$((refreshes + 1)) outdated_before=$outdated refused=
  elif grep -qE 'InstanceRefreshInProgress|Throttling|ResourceContention' "$work/error"; then
    refused=$(cat "$work/error")
  else
    give_up "cannot start an instance refresh of $GROUP: $(cat "$work/error")"
  fi
  return 1
}

# read_console INSTANCE: sets `reason` if the machine has reported why it cannot join. A first boot also reports retries and fallbacks.
read_console() {
  # Only the buffered output outlasts the instance.
  line=$({ console "$1" --latest || console "$1" || true; } | tr -d '\r' | grep -a 'mesos-constructs: ' |
    grep -avE 'mesos-constructs: installed |failed; retrying in ' | tail -n 1)
  [ -n "$line" ] || return 0
  reason="$1 cannot join the cluster: ${line#*mesos-constructs: }"
  echo "$1" | add_to failed
}

console() {
  aws_cli ec2 get-console-output --region "$REGION" --output text --query Output --instance-id "$@" 2> "$work/console" && return
  ! grep -q UnauthorizedOperation "$work/console" || echo "mesos-constructs: allow ec2:GetConsoleOutput to see why $1 does not start" >&2
  return 1
}

# Collects the launches of this version that have failed since an agent last registered. Reads at most two consoles.
find_failures() {
  read_launches
  awk -F '\t' -v since="$since" -v shortage="$SHORTAGE" 'FILENAME ~ /started$/ { started[$1]; next } FILENAME ~ /forgiven$/ { forgiven[$1]; next }
    $3 == "Failed" || $3 == "Cancelled" {
      id = match($4, /i-[0-9a-f]+/) ? substr($4, RSTART, RLENGTH) : $2
      if (($1 > since || id in started) && !(id in forgiven) && $5 !~ shortage) print id, $5
    }' "$work/started" "$work/forgiven" "$work/launches" > "$work/errors"
  cut -d ' ' -f 1 "$work/errors" | add_to failed
  if read -r launch message < "$work/errors"; then
    error=$message
    case $launch in i-*) [ -n "$reason" ] || read_console "$launch" ;; esac
  fi
  # A machine whose first boot has failed may be unable to end its hook.
  waiting=$(awk 'FILENAME !~ /machines$/ { known[$1]; next } $1 == "starting" && !($2 in known) { print $2; exit }' \
    "$work/failed" "$work/forgiven" "$work/machines")
  [ -z "$waiting" ] || read_console "$waiting"
}

# explain ERROR: adds the fix to the error of a launch
explain() {
  case $1 in
    *KMS* | *Client.InternalError*) fix="allow the role AWSServiceRoleForAutoScaling to use the root disk's KMS key, in the key's policy" ;;
    *[Ff]ree*[Aa]ddresses*) fix="use larger subnets" ;;
    *LimitExceeded* | *CountExceeded* | *"count exceeded"* | *"vCPU limit"* | *quota*) fix="raise the quota; a replacement needs room for a tenth more machines" ;;
    *"Lifecycle Action"* | *", "[1-9]*" starting, "*) fix="check that the masters have a leader, and that new machines reach them, ZooKeeper, and the Auto Scaling API" ;;
    *[Cc]apacity* | *"Availability Zone"*) fix="use more or different instance types" ;;
    *) fix="see the group's activity history" ;;
  esac
  echo "${1%.}; $fix"
}

# A registered agent shows that the version works. Without one, a few failures could still be lost spot machines or one broken zone.
check_launches() {
  known=$(wc -l < "$work/registered")
  awk '$1 == "ready" { print $2 }' "$work/machines" | add_to registered
  find_failures
  if [ "$(wc -l < "$work/registered")" -gt "$known" ]; then
    add_to forgiven < "$work/failed"
    : > "$work/failed"
    reason='' batch=0
  fi
  [ "$starting" -le "$batch" ] || batch=$starting
  failures=$(wc -l < "$work/failed")
  [ $((2 * failures)) -ge "$batch" ] || return 0
  [ -z "$reason" ] || give_up "$reason"
  [ "$failures" -lt 3 ] || give_up "new machines of $GROUP do not start: $(explain "$error")"
}

check_progress() {
  left=$((outdated + (ready < MIN ? MIN - ready : 0)))
  if [ "$left" -lt "${least_left:-$((left + 1))}" ] || [ "$percent" != "$last_percent" ]; then
    least_left=$left last_percent=$percent deadline=$(($(date +%s) + PATIENCE_MINUTES * 60))
  fi
  [ "$(date +%s)" -ge "$deadline" ] || return 0
  latest=$(awk -F '\t' '$3 == "Failed" || $3 == "Cancelled" { print $5; exit }' "$work/launches")
  give_up "$GROUP made no progress for $PATIENCE_MINUTES minutes: ${reason:-${refused:-$(explain "${latest:-$progress}")}}"
}

replace_machines() {
  export LC_ALL=C
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  for set in started registered failed forgiven; do : > "$work/$set"; done
  watched='' reason='' error='' refused='' shown='' last_percent='' refreshes=0 batch=0
  fetch_group version 'MixedInstancesPolicy.LaunchTemplate.LaunchTemplateSpecification.Version'
  current=$(cat "$work/version")
  [ "$current" != None ] || fail "cannot find the group $GROUP in $REGION; check that the AWS CLI uses the same account as Terraform"
  read_limits
  configure_group "$current" || fail "cannot update the group $GROUP: $(cat "$work/error")"
  read_refresh
  read_machines
  check_processes
  read_launches
  # By AWS's clock. Earlier launches can have an earlier version.
  since=$(awk -F '\t' 'NF > 1 && $1 > latest { latest = $1 } END { print latest }' "$work/launches")
  while :; do
    assume_role
    # In this order, the machines are never older than the refresh that has replaced them.
    read_refresh
    read_machines
    follow_schedules
    progress="$ready current agents (minimum $MIN), $starting starting, $outdated to replace"
    [ "$progress" = "$shown" ] || echo "mesos-constructs: $GROUP has $progress"
    shown=$progress
    if steer_refresh && [ "$ready" -ge "$MIN" ] && finish_batches; then break; fi
    check_launches
    check_progress
    remind "still waiting for $GROUP, which has $progress"
    sleep "$PAUSE"
  done
  [ "$ready" -gt 0 ] || echo "mesos-constructs: $GROUP has no agent now, so only its next launch will show whether this configuration works"
}
