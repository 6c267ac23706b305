# Keeps a deployment's step from being silent while a download, a package manager, or systemd takes long. Commands have their own reminders.

REMINDER_SECONDS=30
reminder=

# remind_of TEXT: sets what the following reminders say
remind_of() {
  echo "$1" > "$NEW/activity"
}

start_reminders() {
  [ "$MODE" = update ] || return 0
  remind_of "checking the machine"
  # Unlike sleep, tail ends with the script, even if that is killed. Neither process may keep the lock.
  while
    timeout "$REMINDER_SECONDS" tail --pid=$$ -f /dev/null > /dev/null 2>&1
    [ $? -eq 124 ]
  do
    echo "mesos-constructs: $HOST: still $(cat "$NEW/activity")"
  done < /dev/null 9>&- &
  reminder=$!
}

stop_reminders() {
  [ -z "$reminder" ] || kill "$reminder" 2> /dev/null || true
}
