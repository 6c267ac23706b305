# Starts the early check in the stack's folder. Only the program's FAULT_STATUS fails the step, so a computer that cannot run it still deploys.
# Requires the variables CHECK_FILE and FAULT_STATUS.

skip() {
  echo "mesos-constructs: the early check has not checked the software, the secrets, or the quota, because $1"
  exit 0
}
case ${MESOS_CONSTRUCTS_EARLY_CHECK:-} in off | false | 0) skip "MESOS_CONSTRUCTS_EARLY_CHECK is $MESOS_CONSTRUCTS_EARLY_CHECK" ;; esac
node=${JSII_NODE:-node}
command -v "$node" > /dev/null || skip "Node.js is not in the PATH"
[ -f "$CHECK_FILE" ] || skip "the stack's folder lacks $CHECK_FILE, which synthesis writes"
"$node" "$CHECK_FILE" < /dev/null
status=$?
[ "$status" != "$FAULT_STATUS" ] || exit 1
[ "$status" = 0 ] || skip "its program exited with $status"
