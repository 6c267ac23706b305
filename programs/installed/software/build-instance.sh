# Runs on the instance of an ArchiveBuilder: runs the user's commands, uploads their log and their folder, and powers the instance off.
# Requires the variables COMMANDS (gzip and base64), FOLDER, URL, TIMEOUT_SECONDS, and LIFETIME_MINUTES.

set -u
trap poweroff EXIT
# Limits the cost even if this script hangs or is killed.
shutdown -P "+$LIFETIME_MINUTES"
# A reboot cancels that shutdown.
mkdir -p /var/lib/cloud/scripts/per-boot /build
printf '#!/bin/sh\npoweroff\n' > /var/lib/cloud/scripts/per-boot/poweroff
chmod +x /var/lib/cloud/scripts/per-boot/poweroff
# In memory, so that it can report a full disk.
LOG=/run/build.log
ARCHIVE=/var/cache/build.tar.gz

fail() {
  echo "mesos-constructs: $1"
  exit 1
}

build() (
  cd /build && echo "$COMMANDS" | base64 -d | gunzip > /run/commands || exit
  end=$(($(date +%s) + TIMEOUT_SECONDS))
  HOME=/root DEBIAN_FRONTEND=noninteractive timeout -k 10 "$TIMEOUT_SECONDS" bash -e -o pipefail /run/commands < /dev/null || {
    status=$?
    [ "$(date +%s)" -lt "$end" ] || fail "the commands exceeded the timeout of $TIMEOUT_SECONDS seconds; increase timeout, or use a larger instanceType"
    fail "the commands exited with status $status"
  }
  [ -n "$(ls -A "$FOLDER/")" ] || fail "the folder $FOLDER is missing or empty; set folder to the directory that the commands fill"
  # The folder can be a link.
  cd -P "$FOLDER" && tar -czf "$ARCHIVE" -C .. -- "${PWD##*/}" || exit
  /usr/local/sbin/s3-copy "$ARCHIVE" "$URL"
)

build >> "$LOG" 2>&1
# Background processes of the commands can still write to the log.
log_copy=$LOG.copy
tail -c 20000000 "$LOG" > "$log_copy" || log_copy=$LOG
/usr/local/sbin/s3-copy "$log_copy" "$URL.log" || tail -n 20 "$LOG"
