# Drains the agents that a smaller pool loses. Requires local-call.sh, with programs/api/shrink.py on a master, the new SIZE, and the name of
# this step's RESOURCE.

drain_removed() {
  call_remote "$SIZE" && return
  echo "mesos-constructs: the pool keeps its machines, and the next apply tries again; to remove them without a drain, first run: terraform state rm terraform_data.$RESOURCE" >&2
  exit 1
}
