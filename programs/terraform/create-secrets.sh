# Creates the missing secrets, from the stack's folder. Machines cannot start without them, so this fails if it cannot run.
# Requires the variable BUNDLE.

fail() {
  echo "mesos-constructs: cannot create the cluster's secrets, because $1" >&2
  exit 1
}
node=${JSII_NODE:-node}
command -v "$node" > /dev/null || fail "Node.js is not in the PATH; install it on the computer that runs Terraform"
"$node" "$BUNDLE" < /dev/null && exit
[ -f "$BUNDLE" ] || fail "the stack's folder lacks $BUNDLE; synthesize again, and keep the whole folder for the apply"
exit 1
