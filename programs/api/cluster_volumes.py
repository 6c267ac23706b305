"""Finds out whether a cluster uses persistent volumes, for agents whose own volumes the masters cannot list.

It asks the masters, and each Marathon on this master's machine. Other machines can be closed to this one, and have their own logins.
"""

import json
from typing import List, NoReturn, Optional

from programs.api.aliases import Json
from programs.api.claiming_client import HEALTH_RECORD
from programs.api.framework_client import FrameworkClient
from programs.api.marathon_tasks import applications_in
from programs.api.mesos_client import MesosClient
from programs.api.persistent_volumes import declaring_volumes, volumes_of
from programs.api.recovery import wait_for_applications
from programs.api.step import Step
from programs.shared.processes import text_in

# Only Marathon's health check has this path.
MARATHON_CHECK = "/v2/leader"
LOGIN_VARIABLE = "MESOSPHERE_HTTP_CREDENTIALS"


class MarathonError(Exception):
    """A Marathon has not answered a question."""


class SingleAttempt(Step):
    """Lets a client fail without ending the program."""

    def fail(self, text):
        # type: (str) -> NoReturn
        raise MarathonError(text)

    def time_out(self, reason):
        # type: (str) -> NoReturn
        self.fail(reason)


def marathon_of(check):
    # type: (Json) -> FrameworkClient
    """The same client as in `lib/marathon/marathon-api.ts`, but for the deployed Marathon. The stack can have changed or removed it."""
    folder = "/etc/" + check["service"]
    endpoint = {"endpoints": [check["url"]], "seconds": 0}
    if check["url"].startswith("https:"):
        endpoint["certificate"] = folder + "/tls/certificate.pem"
    if LOGIN_VARIABLE + "=" in (text_in(folder + "/secrets") or ""):
        endpoint["credentials"] = {"file": folder + "/secrets", "variable": LOGIN_VARIABLE}
    return FrameworkClient(SingleAttempt(endpoint))


def local_marathons():
    # type: () -> List[FrameworkClient]
    checks = json.loads(text_in(HEALTH_RECORD) or "{}").get("checks", [])
    return [marathon_of(check) for check in checks if check.get("path") == MARATHON_CHECK]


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
