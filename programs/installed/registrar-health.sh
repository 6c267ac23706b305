# Prints whether this machine's master has logged that it cannot write its registry, in the line protocol of Telegraf.
#
# Telegraf cannot see which files the master has open. But the name of a log ends with the ID of its process.

eval "$(grep -hs '^LOGS=' /etc/default/mesos /etc/default/mesos-master)"
failing=0
for log in "$LOGS"/*.log.ERROR.*; do
  [ -d "/proc/${log##*.}" ] || continue
  grep -qs '^E[^]]*] Registrar aborting: ' "$log" || continue
  # A process that started after the last line has only inherited that ID.
  started=$(LC_ALL=C ps -o lstart= -p "${log##*.}") && [ "$(date -d "$started" +%s)" -le "$(date -r "$log" +%s)" ] && failing=1
done
echo "registrar_health failing=${failing}i"
