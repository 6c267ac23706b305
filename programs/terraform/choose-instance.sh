# Sets INSTANCE to one machine of a list: the first that is set up and has room for a step, or else the first that answers. Requires
# command-results.sh, machine-commands.sh, the function send, and the variable parts. Only a harmless probe goes to several machines, so a step never
# runs twice. If STICKY is set, the step waits for a busy machine instead of trying the next one.

place=
# Sets verdict, as await_probe does.
probe() {
  verdict=
  [ "$INSTANCE" != None ] || return 0
  id=$(send "test -e /var/lib/mesos-constructs/health.json || exit; $(taking_place "$place")" 30 2> /dev/null) || return 0
  await_probe
}
# Succeeds if a candidate has room. Otherwise, sets answering and busy.
try_candidates() {
  answering=
  busy=
  for candidate in $candidates; do
    INSTANCE=$candidate
    case $candidate in eni-*) INSTANCE=$(instance_of "$candidate" 2> /dev/null) || INSTANCE=None ;; esac
    probe
    case $verdict in
      Success) return 0 ;;
      Busy) busy=${busy:-$INSTANCE} && [ -z "${STICKY:-}" ] || return 1 ;;
      Failed) answering=${answering:-$INSTANCE} && echo "mesos-constructs: $candidate is not set up yet" ;;
      *) echo "mesos-constructs: $candidate does not answer" ;;
    esac
  done
  return 1
}
choose_instance() {
  candidates=$INSTANCE
  place=$PLACES/${parts##*.}
  latest=$(($(date +%s) + 600))
  until try_candidates; do
    # The running steps could wait for this one, so it joins the agent's own queue in the end.
    if [ -z "$busy" ] || [ "$(date +%s)" -ge "$latest" ]; then
      # If no machine answers, the step's own retries wait for the first one, and print the error of AWS.
      INSTANCE=${busy:-${answering:-${candidates%% *}}}
      place=
      return
    fi
    wait_for_room
  done
}
