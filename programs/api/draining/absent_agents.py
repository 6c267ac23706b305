"""Agents that the leading master knows, but has no connection to, as after an election. It can neither see their tasks nor drain them.

So each agent is asked itself. One that does not answer either counts as gone after the wait, and the update can be its repair.
"""

import json
from typing import Dict, List, Optional

from programs.api.aliases import Json
from programs.api.draining.agents import REREGISTER_SECONDS, AgentQueryError, Registration  # noqa: F401
from programs.api.masters.mesos_client import MesosClient, RetryableError, agent_address, announce, listing

ANSWER_SECONDS = 5
SILENT = "does not answer"


def state_of(mesos, agent):
    # type: (MesosClient, Json) -> Json
    """The text of an AgentQueryError follows the agent's name."""
    port = agent_address(agent)[1] if "pid" in agent else agent.get("port", 5051)
    try:
        response, text = mesos.send(agent["hostname"], port, "GET", "/state", timeout=ANSWER_SECONDS, tls_error=AgentQueryError)
    except (RetryableError, AgentQueryError):
        raise AgentQueryError(SILENT)
    try:
        if response.status == 200:
            return json.loads(text)
    except ValueError:
        pass
    raise AgentQueryError("does not show its tasks (status %s)" % response.status)


def frameworks_on(mesos, agent):
    # type: (MesosClient, Json) -> List[Json]
    """Those with executors."""
    state = state_of(mesos, agent)
    # A new machine can have the host name of one that is gone.
    if state.get("id") != agent["id"]:
        return []
    frameworks = [each for each in state.get("frameworks", []) if each.get("executors")]
    if not frameworks and any(state.get("unreserved_resources_allocated", {}).values()):
        raise AgentQueryError("hides its tasks with its ACLs")
    return frameworks


def all_frameworks_checkpoint(mesos):
    # type: (MesosClient) -> bool
    """A new leader lists no framework at first."""
    frameworks = mesos.call_leader("GET", "/frameworks").get("frameworks")
    return bool(frameworks) and not any(each.get("checkpoint") is False for each in frameworks)


def risk_of(mesos, agent, ends_all_tasks):
    # type: (MesosClient, Json, bool) -> Optional[str]
    """Why tasks can end without a drain. A mere restart of the agent ends only those of frameworks without checkpoints."""
    try:
        frameworks = frameworks_on(mesos, agent)
    except AgentQueryError as error:
        # An agent with outdated credentials needs this update, and a wait in each batch would make later ones unreachable.
        return None if not ends_all_tasks and all_frameworks_checkpoint(mesos) else str(error)
    names = [each["name"] for each in frameworks if ends_all_tasks or not each.get("checkpoint")]
    return "runs tasks of " + ", ".join(sorted(names)) if names else None


class AbsentAgents(object):
    def __init__(self, mesos):
        # type: (MesosClient) -> None
        self.mesos = mesos
        # These two are by agent ID. They save requests, each of which a machine that is gone delays.
        self.risks = {}  # type: Dict[str, Optional[str]]
        self.passed = []  # type: List[str]

    def wait_for(self, registration, changing, restarting):
        # type: (Registration, List[Json], List[Json]) -> None
        """The update can end all tasks of the `changing` agents. A command has its own checks and consent, so it only waits."""
        if self.mesos.params.get("isCommand"):
            registration.wait_for(changing)
            return
        for agent in restarting:
            if agent["id"] not in self.risks:
                self.risks[agent["id"]] = risk_of(self.mesos, agent, False)
        awaited = changing + [agent for agent in restarting if self.risks[agent["id"]]]
        registration.wait_for(awaited)
        unjudged = [agent for agent in awaited if agent["id"] not in self.passed]
        risks = [(agent["hostname"], risk_of(self.mesos, agent, agent in changing)) for agent in unjudged]
        alive = ["%s %s" % each for each in risks if each[1] not in (None, SILENT)]
        if alive:
            self.mesos.fail(
                "cannot drain agents that have not registered with the leading master in %d seconds: %s. Repair their connection, or wait "
                "until the masters mark them as unreachable (agentReregisterTimeout, ten minutes by default), and %s"
                % (REREGISTER_SECONDS, listing(alive), self.mesos.again)
            )
        gone = [name for name, risk in risks if risk]
        if gone:
            announce("warning: these agents answer neither the leader nor this step, so they get no drain: " + listing(gone))
        self.passed += [agent["id"] for agent in unjudged]
