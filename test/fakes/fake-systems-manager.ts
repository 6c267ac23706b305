/** The first lines of a fake AWS CLI. They answer the query for a command's whole result by calling the fake once for each field. */
export const ANSWER_JOINED_QUERY = String.raw`case "$*" in *"--query join("*)
  field() {
    wanted=$1
    shift
    for word; do
      shift
      case $word in "join("*) set -- "$@" "$wanted" ;; *) set -- "$@" "$word" ;; esac
    done
    sh "$0" "$@"
  }
  state=$(field Status "$@") || exit
  echo "$state"
  case $state in Pending | Delayed | InProgress) exit ;; esac
  text=$(field StandardOutputContent "$@") || exit
  [ -z "$text" ] || printf '%s\n' "$text"
  echo mesos-constructs-standard-error
  field StandardErrorContent "$@"
  exit
esac`;

/**
 * A fake AWS CLI for Systems Manager. It records the instance and the execution timeout of each command in the file `log` next to it. It
 * enforces the real service's size limits for commands and their output.
 *
 * @param run shell command that runs the script in the file `$ran`
 */
export const fakeSystemsManager = (run: string) => String.raw`#!/bin/sh
${ANSWER_JOINED_QUERY}
dir=$(dirname "$0")
verb=$2
while [ $# -gt 0 ]; do
  case $1 in
    --instance-ids) instance=$2 ;;
    --parameters) parameters=$2 ;;
    --command-id) ran=$dir/$2 ;;
    --query) query=$2 ;;
  esac
  shift
done
case $verb:$query in
  cancel-command:*) exit 0 ;;
  *:Status) exec cat "$ran.$query" ;;
  *:StandardOutputContent) exec head -c 24000 "$ran.$query" ;;
  *:StandardErrorContent) exec head -c 8000 "$ran.$query" ;;
esac
if [ "$(printf %s "$parameters" | wc -c)" -gt 64000 ]; then
  echo "An error occurred (MaxDocumentSizeExceeded) when calling the SendCommand operation" >&2
  exit 254
fi
given() {
  printf %s "$parameters" | python3 -S -c "import json, sys; print(json.load(sys.stdin)['$1'][0])"
}
echo "at $instance for $(given executionTimeout)" >> "$dir/log"
ran=$dir/command-$$
given commands > "$ran"
if ${run} > "$ran.StandardOutputContent" 2> "$ran.StandardErrorContent"; then
  echo Success > "$ran.Status"
else
  echo Failed > "$ran.Status"
fi
basename "$ran"
`;

/** A fake AWS CLI that runs the commands on this computer. */
export const FAKE_SYSTEMS_MANAGER = fakeSystemsManager('sed -i "s#/run/#$dir/#g" "$ran" && sh "$ran"');

/**
 * A fake AWS CLI that runs the commands in the background, with a folder next to it as each instance's root. Like the real agent, an instance runs five commands at
 * once, and reports the waiting ones as `InProgress` too.
 */
export const FAKE_CONCURRENT_SYSTEMS_MANAGER = String.raw`#!/bin/sh
${ANSWER_JOINED_QUERY}
verb=$2
while [ $# -gt 0 ]; do
  case $1 in
    --instance-ids | --instance-id) root=$(dirname "$0")/$2 ;;
    --parameters) parameters=$2 ;;
    --command-id) id=$2 ;;
    --query) query=$2 ;;
  esac
  shift
done
case $verb in
  cancel-command) exit 0 ;;
  get-command-invocation) exec cat "$root/$id.$query" ;;
esac
ran=$root/command-$$
printf %s "$parameters" | sed -E "s#.*\"commands\":\[\"(.*)\"\],.*#\1#; s#/(run|var/lib)/#$root/#g" > "$ran"
echo InProgress > "$ran.Status"
(
  until for worker in 1 2 3 4 5; do exec 7> "$root/worker-$worker"; flock -n 7 && break; done; do
    [ -d "$root" ] && sleep 1 || exit
  done
  if ROOT=$root sh "$ran" > "$ran.StandardOutputContent" 2> "$ran.StandardErrorContent"; then status=Success; else status=Failed; fi
  echo $status > "$ran.new" && mv "$ran.new" "$ran.Status"
) > /dev/null 2>&1 9>&- &
basename "$ran"
`;
