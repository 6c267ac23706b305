# Prints the output of a script while Systems Manager still runs it. Requires the functions send and invocation, and the variables work and script_files.
#
# GetCommandInvocation returns no output before a command ends, so a second, short command reads the script's output file. Its lines have
# their numbers in front, which lets a later answer skip those that were printed.

shown=0
reader=
reader_polls=0
# Steps that have started together must not ask together.
progress_due=$((20 + $$ % 15))
unanswered=0

# remind_in_step TEXT: for the times in which the script's own lines do not arrive. Commands have their own reminders.
remind_in_step() {
  [ -z "${SHOWS_PROGRESS:-}" ] || remind "$1"
}

# Prints the lines of its input that are new.
print_new_lines() {
  before=$shown
  while IFS= read -r line || [ -n "$line" ]; do
    case ${line%%:*} in
      "" | *[!0-9]*) [ -z "$line" ] || printf '%s\n' "$line" ;;
      *) [ "${line%%:*}" -le "$before" ] 2> /dev/null || { printf '%s\n' "${line#*:}" && shown=${line%%:*}; } ;;
    esac
  done
}

# show_progress SECONDS: succeeds if it has made a request. It makes at most one, and ignores its failure.
show_progress() {
  if [ -n "$reader" ]; then
    read_progress "$1"
  elif [ "$1" -ge "$progress_due" ]; then
    ask_for_progress "$1"
  else
    return 1
  fi
  return 0
}

# once COMMAND...: runs a command without the AWS CLI's own retries
once() (
  export AWS_MAX_ATTEMPTS=1
  "$@"
)

ask_for_progress() {
  # The last line can be incomplete. The line 0 shows that the command has ended, even if there is nothing new.
  reading="echo 0:; { cat $script_files.*.out; echo; } | grep -an ^ | tail -n +$((shown + 1)) | head -c 23000 | sed '\$d'"
  reader=$(once send "$reading" 30 2> /dev/null) || reader=
  reader_polls=0
  # Without an answer, the pause doubles up to 16 minutes, because the cause can be throttling or a busy agent.
  [ "$unanswered" -ge 5 ] || unanswered=$((unanswered + 1))
  progress_due=$(($1 + (30 << unanswered)))
}

read_progress() {
  reader_polls=$((reader_polls + 1))
  if once invocation StandardOutputContent "$reader" > "$work/progress" 2> /dev/null &&
    grep -q '^0:' "$work/progress"; then
    print_new_lines < "$work/progress"
    [ "$shown" = "$before" ] || last_line=$(date +%s)
    reader=
    unanswered=0
    progress_due=$(($1 + ($1 < 120 ? 20 : 30)))
  fi
  [ "$reader_polls" -lt 3 ] || reader=
}
