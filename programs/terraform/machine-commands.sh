# Shell commands for a machine that Systems Manager reaches, as text. A step sends them, and a team's document evaluates them.

# The SSM agent runs five commands at once. Steps take only four places, so that probes, progress, and `status` never wait behind them.
PLACES=/run/mesos-constructs-steps

# taking_place FILE: a place is a file. The place of a step that never came, or was killed, is free again after two minutes.
taking_place() {
  printf '%s; ' "umask 077; mkdir -p $PLACES && cd $PLACES && exec 8< . && flock 8 || exit 0"
  printf '%s; ' "find . -type f -mmin +2 -exec flock -n {} rm {} ';'"
  printf %s "set -- *; [ \$# -lt 4 ] || { echo Busy; exit 1; }; : > $1"
}

# keeping_place FILE: a step locks its place while it runs
keeping_place() {
  printf %s "if [ -e $1 ]; then exec 8< $1; flock 8; fi; "
}

# reading_lines FILE COUNT: prints the lines after the first COUNT, with their numbers.
# The last line can be incomplete. The line 0 shows that the command has ended, even if there is nothing new.
reading_lines() {
  printf %s "echo 0:; { cat $1; echo; } | grep -an ^ | tail -n +$(($2 + 1)) | head -c 23000 | sed '\$d'"
}

# printing_result OUTPUT ERRORS IS_NUMBERED
# GetCommandInvocation returns only the first 24,000 characters of stdout and 8,000 of stderr, but the result is at the end.
printing_result() {
  if [ -n "$3" ]; then printf 'grep -an ^'; else printf cat; fi
  printf %s " $1 | tail -c 23900; tail -c 7900 $2 >&2"
}
