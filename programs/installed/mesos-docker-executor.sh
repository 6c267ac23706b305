# Runs before each start of Mesos' executor for Docker, which inherits the variables of its task. The container gets its own copy from the
# task's definition, so these changes reach only the executor, Docker's client, and the curl of health checks.
#
# The header sets `real`, the path of mesos-docker-executor.

export PATH="/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:$PATH"
export no_proxy="127.0.0.1,::1,${no_proxy:-$NO_PROXY}"
exec "$real" "$@"
