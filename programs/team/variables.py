"""Keeps a team's variables away from the programs on the agent.

Mesos gives a task's variables to its executor and its logger, which run as root. With a prefix, they mean nothing to any program.
programs/installed/mesos-docker.sh removes it when it starts the container.
"""

from programs.api.aliases import Json

# Docker itself refuses this parameter, so an agent without that script starts no container with the wrong names.
PREFIX_PARAMETER = "variable-prefix"


def docker_of(task):
    # type: (Json) -> Json
    """`task` is an application, or the `run` of a job."""
    return task.get("container", task)["docker"]


def add_prefix(task, prefix):
    # type: (Json, str) -> None
    if prefix:
        task["env"] = {prefix + name: value for name, value in task.get("env", {}).items()}
        docker_of(task)["parameters"].append({"key": PREFIX_PARAMETER, "value": prefix})


def variables_in_container(task):
    # type: (Json) -> Json
    """A deployed application can have variables without the prefix, such as those that an operator has added."""
    parameters = docker_of(task).get("parameters") or []
    prefix = "".join(each["value"] for each in parameters if each["key"] == PREFIX_PARAMETER)
    variables = sorted((task.get("env") or {}).items())
    return {name[len(prefix) :] if name.startswith(prefix) else name: value for name, value in variables}
