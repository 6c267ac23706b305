# Sets INSTANCE to one machine of a list: the first that is set up and has room for a step, or else the first that answers. Requires
# command-results.sh, machine-commands.sh, the function send, and the variable parts. Only a harmless probe goes to several machines, so a step never
# runs twice. If STICKY is set, the step waits for a busy machine instead of trying the next one.

place=
# probe CANDIDATE: for try_candidates
probe() {
  INSTANCE=$1
  case $1 in eni-*) INSTANCE=$(instance_of "$1" 2> /dev/null) || INSTANCE=None ;; esac
  [ "$INSTANCE" != None ] || return 0
  id=$(send "test -e /var/lib/mesos-constructs/health.json || exit; $(taking_place "$place")" 30 2> /dev/null) || return 0
  await_probe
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
