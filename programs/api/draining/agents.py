"""Questions to agents, and the calls that drain and reactivate them. An agent is an entry of the master's /slaves."""

import json
import time
from typing import List, Optional

from programs.api.aliases import Change, Json
from programs.api.masters.mesos_client import ApiError, MesosClient, RetryableError, agent_address, used_resources
from programs.shared.operator_drains import TEMPORARY_MARK, is_held

# After a leader change, running agents reregister within about a minute.
REREGISTER_SECONDS = 120
# How long to retry requests to a registered agent.
AGENT_RETRY_SECONDS = 10


class AgentQueryError(Exception):
    """A request to an agent failed."""


class Registration(object):
    """Gives the agents of the previous leader a limited time to register."""

    def __init__(self):
        # type: () -> None
        self.end = 0.0

    def wait_for(self, missing):
        # type: (List[Json]) -> None
        if not missing:
            return
        self.end = self.end or time.time() + REREGISTER_SECONDS
        if time.time() < self.end:
            names = ", ".join(sorted(agent["hostname"] for agent in missing))
            raise RetryableError("%s has not registered with the leading master yet" % names)


def list_agents(mesos):
    # type: (MesosClient) -> Json
    """A leader that has restarted since the last call lists no agents until it has recovered its registry. Only the first call says so."""
    mesos.call_leader("POST", "/api/v1", {"type": "GET_HEALTH"})
    return mesos.call_leader("GET", "/slaves")


def agents_named(hostnames, agents):
    # type: (List[str], List[Json]) -> List[Json]
    names = set(hostnames)
    return [agent for agent in agents if agent["hostname"] in names]


def query_agent(mesos, agent, path):
    # type: (MesosClient, Json, str) -> Json
    """Queries an agent at the host name that the stack uses for it."""
    host, port = agent["hostname"], agent_address(agent)[1]
    try:
        response, text = mesos.send(host, port, "GET", path, tls_error=AgentQueryError)
    except RetryableError as error:
        if time.time() < mesos.started + AGENT_RETRY_SECONDS:
            raise
        raise AgentQueryError(str(error))
    request = "GET " + mesos.url(host, port, path)
    if response.status != 200:
        raise AgentQueryError("%s: %s %s" % (request, response.status, text))
    try:
        return json.loads(text)
    except ValueError:
        raise AgentQueryError("%s: the response is not JSON" % request)


def drain_state(agent):
    # type: (Json) -> Optional[str]
    return agent.get("drain_info", {}).get("state")


def is_disconnected(agent):
    # type: (Json) -> bool
    """Such an agent keeps its tasks, and can return at any time. The masters stop listing it once it is unreachable."""
    return not agent["active"] and "drain_info" not in agent and not is_held(agent)


def has_tasks(mesos, agent):
    # type: (MesosClient, Json) -> bool
    """Whether tasks still run. DRAINED cannot tell: it needs the frameworks to acknowledge the end of each task."""
    if drain_state(agent) == "DRAINED" or not used_resources(agent):
        return False
    # Masters also count idle executors. And behind an unacknowledged update, they learn of a task's end up to ten minutes late.
    try:
        metrics = query_agent(mesos, agent, "/metrics/snapshot")
    except AgentQueryError:
        return True
    states = ("staging", "starting", "running", "killing")
    return metrics.get("slave/registered") != 1 or any(metrics.get("slave/tasks_" + state) != 0 for state in states)


def send_drain(mesos, agent, held=False):
    # type: (MesosClient, Json, bool) -> None
    """A drain that is `held` lasts until an operator reverts it."""
    # Unlike maintenance, this call takes a google.protobuf.Duration. With other fields, Mesos would kill tasks immediately.
    grace = {"seconds": mesos.params["grace"], "nanos": 0 if held else TEMPORARY_MARK}
    call = {"agent_id": {"value": agent["id"]}, "max_grace_period": grace}
    try:
        mesos.call_leader("POST", "/api/v1", {"type": "DRAIN_AGENT", "drain_agent": call})
    except ApiError as error:
        if "maintenance schedule" not in error.args[2]:
            raise
        mesos.fail(
            "Mesos refuses to drain %s, because it has a maintenance window; remove it from MesosMaintenance or the schedule, and %s"
            % (agent["hostname"], mesos.again)
        )


def reactivation(mesos, agent):
    # type: (MesosClient, Json) -> Change
    call = {"type": "REACTIVATE_AGENT", "reactivate_agent": {"agent_id": {"value": agent["id"]}}}
    return "reactivating %s" % agent["hostname"], lambda: mesos.call_leader("POST", "/api/v1", call)
