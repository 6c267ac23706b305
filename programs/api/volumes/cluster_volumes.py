"""Finds out whether a cluster uses persistent volumes, for agents whose own volumes the masters cannot list.

It asks the masters, and each Marathon on this master's machine.
"""

from typing import List, Optional

from programs.api.aliases import Json
from programs.api.draining.marathon_tasks import applications_in
from programs.api.draining.recovery import wait_for_applications
from programs.api.frameworks.local_marathons import MarathonError, local_marathons
from programs.api.masters.mesos_client import MesosClient
from programs.api.volumes.persistent_volumes import declaring_volumes, volumes_of


def is_marathon(framework):
    # type: (Json) -> bool
    """Mesos does not know the product, so the name or the IDs of the tasks must show it."""
    tasks = framework.get("tasks", []) + framework.get("unreachable_tasks", [])
    return "marathon" in framework["name"].lower() or bool(applications_in({"frameworks": [dict(framework, tasks=tasks)]}, 0))


def can_reserve(framework):
    # type: (Json) -> bool
    """A persistent volume needs a reservation, and the role * can have none."""
    return any(role != "*" for role in framework.get("roles") or [framework.get("role", "*")])


def sign_of_volumes(mesos, agents):
    # type: (MesosClient, List[Json]) -> Optional[str]
    """Why an agent can have persistent volumes, or None if the cluster uses none. `agents` are all registered ones."""
    holders = sorted(agent["hostname"] for agent in agents if volumes_of(agent))
    if holders:
        return "%s has some" % holders[0]
    answered, errors = [], []
    for client in local_marathons():
        try:
            paths = declaring_volumes(client.get("/v2/apps")["apps"], client.get("/v2/pods/::status", []))
            if paths:
                return "%s uses some" % paths[0]
            answered.append(client.get("/v2/info").get("frameworkId"))
        except MarathonError as error:
            errors.append(str(error))
    listed = wait_for_applications(mesos, lambda: mesos.call_leader("GET", "/frameworks"))
    marathons = [each for each in listed.get("frameworks", []) if is_marathon(each)]
    unasked = [each["name"] for each in marathons if can_reserve(each) and each["id"] not in answered]
    # A new leading master does not know a Marathon that is down.
    if errors and (unasked or not marathons):
        return "Marathon does not tell whether it uses any: " + errors[0]
    return "this master cannot ask the framework %s whether it uses any" % unasked[0] if unasked else None
