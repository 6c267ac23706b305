"""Keeps new tasks off agents while a drain waits for their jobs. Otherwise, a busy Jenkins would start one build after the other there.

To the masters, a paused agent looks like one that an operator has deactivated. So a record on this master has the paused agents by
their IDs. With it, the next attempt or the step that reactivates agents can end a pause that a drain has left behind.
"""

import contextlib
import sys
from typing import Iterator, List, NoReturn

from programs.api.aliases import Json
from programs.api.draining.agents import agents_named, drain_state, reactivation
from programs.api.masters.claiming_client import ClaimingClient  # noqa: F401
from programs.api.masters.mesos_client import ApiError, MesosClient, RetryableError, announce, listing
from programs.api.records import locked_record

PAUSE_RECORD = "/var/lib/mesos-constructs/paused-agents.json"


class CallRefused(Exception):
    """The masters' ACLs deny a call."""


class OptionalCalls(MesosClient):
    def fail(self, text):
        # type: (str) -> NoReturn
        raise CallRefused(text)


class PausedAgents(object):
    def __init__(self, mesos, hostnames):
        # type: (ClaimingClient, List[str]) -> None
        self.mesos = mesos
        self.hostnames = hostnames
        self.can_pause = mesos.params["drains"]

    def recognize(self, agents):
        # type: (List[Json]) -> List[Json]
        """Returns the agents as they would be without the pause. The paused ones have the field `paused`."""
        ids = {agent["id"] for agent in agents if agent.get("deactivated") and not drain_state(agent)}
        listed = {agent["hostname"] for agent in agents}
        with locked_record(PAUSE_RECORD) as record:
            for agent_id, hostname in list(record.items()):
                if hostname in listed and agent_id not in ids:
                    del record[agent_id]
            return [dict(each, active=True, deactivated=False, paused=True) if each["id"] in record else each for each in agents]

    def pause(self, agents):
        # type: (List[Json]) -> None
        for agent in agents:
            if not self.can_pause or not agent["active"] or "paused" in agent:
                continue
            with locked_record(PAUSE_RECORD) as record:
                record[agent["id"]] = agent["hostname"]
            call = {"type": "DEACTIVATE_AGENT", "deactivate_agent": {"agent_id": {"value": agent["id"]}}}
            try:
                OptionalCalls(dict(self.mesos.params, acls=["deactivateAgents"])).call_leader("POST", "/api/v1", call)
            except CallRefused as error:
                announce("warning: new jobs can start while the drain waits: %s" % error.args[0])
                self.can_pause = False

    def resume(self, agents):
        # type: (List[Json]) -> None
        for agent in agents:
            if "paused" in agent and self.mesos.may_reactivate(agent["hostname"]):
                _, send_call = reactivation(self.mesos, agent)
                send_call()
                with locked_record(PAUSE_RECORD) as record:
                    record.pop(agent["id"], None)

    @contextlib.contextmanager
    def resumed_at_the_end(self):
        # type: () -> Iterator[None]
        try:
            yield
        finally:
            self._resume_all()

    def _resume_all(self):
        # type: () -> None
        names, reason = self._recorded(), "the leading master does not list them"
        try:
            if names:
                self.resume(self.recognize(agents_named(names, self.mesos.call_leader("GET", "/slaves")["slaves"])))
        except (RetryableError, ApiError) as error:
            reason = str(error)
        left = self._recorded()
        if left:
            text = "warning: these agents are still deactivated: %s (%s); if `status` lists them later, run `drain --undo`"
            announce(text % (listing(left), reason), sys.stderr)

    def _recorded(self):
        # type: () -> List[str]
        with locked_record(PAUSE_RECORD) as record:
            return [name for name in record.values() if name in self.hostnames and self.mesos.may_reactivate(name)]
