"""Finds agents that keep their ID in the next update, but would lose tasks in it.

Masters cannot see the files of an agent. So a shared record has the input `restarts` for each agent after its
update, and the next update compares with it. `restarts` has these fields:

- `identity`, `agent`, and `docker`: digests of the agent's registration, and of everything that restarts the agent and Docker.
  `docker` is empty without Docker
- `executorKey`: the key that signs the tokens of HTTP executors, or "none". It is empty if commands use the old executor
- `requiredKey`: the key that the tokens must match, or empty if the agent checks no tokens

New agents have no record, and neither have any after an upgrade of the library. For them, the input
`firstDocker` is the first value of `docker` that Terraform has seen. The command `rotate` has no `restarts`, and restarts only
the agent.
"""

from typing import Dict, List, Optional, Set

from programs.api.aliases import Json
from programs.api.draining.marathon_tasks import running_tasks
from programs.api.draining.shared_records import shared_record
from programs.api.masters.mesos_client import listing

UPDATE_RECORD = "/var/lib/mesos-constructs/updated-agents.json"
# Matches no digest. The update can fail halfway, and then going back restarts the services too.
UNFINISHED = "unfinished"


def last_updates(params, hostnames):
    # type: (Json, List[str]) -> Dict[str, Json]
    is_first = "firstDocker" in params and params["firstDocker"] == params["restarts"]["docker"]
    unrecorded = {"docker": params["firstDocker"]} if is_first else {}
    with shared_record(params, UPDATE_RECORD) as record:
        return {name: record.get(name, unrecorded) for name in hostnames}


def can_differ(before, restarts, field):
    # type: (Json, Optional[Json], str) -> bool
    """Whether the next update can change a field. Without a record, every field can change."""
    return not restarts or before.get(field) != restarts[field]


def rejects_tokens(before, restarts):
    # type: (Json, Optional[Json]) -> bool
    required = restarts["requiredKey"] if restarts else ""
    return bool(required and before.get("executorKey") and before["executorKey"] != required)


def uses_docker(framework, task):
    # type: (Json, Json) -> bool
    executors = [each for each in framework.get("executors", []) if each["executor_id"] == task.get("executor_id")]
    return any(each.get("container", {}).get("type") == "DOCKER" for each in [task] + executors)


def restart_reasons(agents, updates, restarts, frameworks):
    # type: (List[Json], Dict[str, Json], Optional[Json], Json) -> Dict[str, str]
    """Why the update would end tasks, by agent ID."""
    ids, reasons = {agent["id"] for agent in agents}, {}
    tasks = [(framework, task) for framework, task in running_tasks(frameworks) if task["slave_id"] in ids]
    has_docker_tasks = any(uses_docker(*each) for each in tasks)
    without_checkpoints = {}  # type: Dict[str, Set[str]]
    for framework, task in tasks:
        if framework.get("checkpoint") is False:
            without_checkpoints.setdefault(task["slave_id"], set()).add(framework["name"])
    for agent in agents:
        before, fragile = updates[agent["hostname"]], without_checkpoints.get(agent["id"])
        # An agent without Docker tasks can get some before its update, for example from the other agents of its batch.
        if restarts and can_differ(before, restarts, "docker") and before.get("docker", has_docker_tasks):
            reasons[agent["id"]] = "the update %s Docker" % ("restarts" if before else "can restart")
        elif rejects_tokens(before, restarts):
            reasons[agent["id"]] = "the agent will reject the tokens of running executors"
        elif fragile and can_differ(before, restarts, "agent"):
            reasons[agent["id"]] = "a restart of the agent ends the tasks of frameworks without checkpoints: %s" % listing(
                fragile
            )
    return reasons


def record_update(params, hostnames, is_finished):
    # type: (Json, List[str], bool) -> None
    restarts = params.get("restarts")
    if not restarts:
        return
    with shared_record(params, UPDATE_RECORD) as record:
        for name in hostnames:
            if is_finished:
                record[name] = restarts
            elif name in record:
                changing = [field for field in ("identity", "agent", "docker") if can_differ(record[name], restarts, field)]
                record[name].update(dict.fromkeys(changing, UNFINISHED))
