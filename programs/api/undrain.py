"""Reactivates the `agents` after their update, removes their maintenance window, and waits for Marathon's applications.

Agents that an operator has drained stay drained, unless the input has `held`. A deployment also leaves those of an operation alone.
"""

import functools
import time
from typing import Dict, List

from programs.api.aliases import Change, Json
from programs.api.draining.agents import (
    AgentQueryError,
    agents_named,
    drain_state,
    has_tasks,
    query_agent,
    reactivation,
    send_drain,
)
from programs.api.draining.ended_tasks import record_update
from programs.api.draining.held_agents import end_update, lost_their_drain
from programs.api.draining.paused_agents import PausedAgents
from programs.api.draining.recovery import check_recovery, forget_accepted, wait_for_applications
from programs.api.frameworks.step import read_input
from programs.api.masters.claiming_client import ClaimingClient
from programs.api.masters.mesos_client import ApiError, MesosClient, RetryableError, announce, listing  # noqa: F401
from programs.api.masters.reconcile import reconcile
from programs.api.masters.schedule import UPDATE_MARK, read_windows, schedule_lock, window_mark, write_windows
from programs.shared.operator_drains import is_held

# Long enough for a framework to fail over, and for the masters to drop the old ID of an agent.
ACKNOWLEDGE_SECONDS = 120


def has_same_id(mesos, agent):
    # type: (MesosClient, Json) -> bool
    """Whether an agent still has the ID that the master lists."""
    try:
        return query_agent(mesos, agent, "/state").get("id") == agent["id"]
    except AgentQueryError:
        return True


def finish_drain(mesos, agent, since):
    # type: (MesosClient, Json, float) -> None
    """Moves an agent without tasks from DRAINING to DRAINED. Masters refuse to reactivate it before."""
    if time.time() > since + ACKNOWLEDGE_SECONDS:
        frameworks = mesos.call_leader("GET", "/state-summary").get("frameworks", [])
        stopped = sorted(
            "%(name)s (%(id)s)" % each for each in frameworks if not each["connected"] and agent["id"] in each["slave_ids"]
        )
        culprit = "the stopped framework " + " or ".join(stopped) if stopped else "a framework"
        mesos.fail(
            "%s kept its ID, and gets no tasks until %s acknowledges the end of its tasks; "
            "start that framework, or remove it with POST /master/teardown, and %s" % (agent["hostname"], culprit, mesos.again)
        )
    # Masters do not check the agent when they remove a framework, but they do on this call. It would cancel an operator's
    # mark_gone.
    if agent["drain_info"].get("config", {}).get("mark_gone"):
        return
    try:
        send_drain(mesos, agent)
    except ApiError as error:
        # The masters have just dropped this ID.
        if error.args[1] != 400:
            raise


def plan_window_removal(mesos, hostnames):
    # type: (MesosClient, List[str]) -> List[Change]
    windows = read_windows(mesos)
    others = [
        window
        for window in windows
        if window_mark(window) != UPDATE_MARK or any(each.get("hostname") not in hostnames for each in window["machine_ids"])
    ]
    return [] if others == windows else [("removing the maintenance window", lambda: write_windows(mesos, others))]


class Undrain(object):
    def __init__(self, mesos, hostnames):
        # type: (ClaimingClient, List[str]) -> None
        self.mesos = mesos
        self.hostnames = hostnames
        self.keeps_held = not mesos.params.get("held")
        self.known = []  # type: List[Json]
        self.draining_since = {}  # type: Dict[str, float]

    def run(self):
        # type: () -> None
        mesos = self.mesos
        record_update(mesos.params, self.hostnames, True)
        forget_accepted(mesos)
        reconcile(mesos, self._plan, lock_file=None if mesos.params["drains"] else schedule_lock())
        end_update(self.known)
        active = [agent for agent in self.known if agent["active"]]
        inactive = set(self.hostnames) - {agent["hostname"] for agent in active}
        owned = {name for name in inactive if mesos.belongs_to_command(name)}
        if owned:
            announce("these agents stay drained until the operation that `status` shows reactivates them: %s" % listing(owned))
        held = inactive - owned
        if held:
            announce("these agents stay drained until an operator runs `drain --undo`: %s" % listing(held))
        wait_for_applications(mesos, lambda: check_recovery(mesos, self.hostnames, [agent["id"] for agent in active]))

    def _plan(self):
        # type: () -> List[Change]
        mesos = self.mesos
        self.known = agents_named(self.hostnames, mesos.call_leader("GET", "/slaves")["slaves"])
        paused = [agent for agent in PausedAgents(mesos, self.hostnames).recognize(self.known) if "paused" in agent]
        drained = [agent for agent in self.known if drain_state(agent) and not is_held(agent)]
        if (paused or drained) and mesos.claim_reactivation(self.hostnames):
            return self._plan()
        resumed = [reactivation(mesos, agent) for agent in paused if not mesos.belongs_to_command(agent["hostname"])]
        if resumed:
            return resumed
        changes, missing, draining = self._plan_new_ids(), [], []
        for name in self.hostnames:
            own = agents_named([name], self.known)
            if any(agent["active"] for agent in own):
                continue
            current = [agent for agent in own if (drain_state(agent) or is_held(agent)) and has_same_id(mesos, agent)]
            if self.keeps_held and any(map(is_held, current)):
                continue
            if current and mesos.belongs_to_command(name):
                continue
            missing.append("%s is %s the leading master" % (name, "inactive on" if own else "not registered with"))
            changes += [reactivation(mesos, agent) for agent in current if drain_state(agent) != "DRAINING"]
            draining += [agent for agent in current if drain_state(agent) == "DRAINING" and not has_tasks(mesos, agent)]
        # Reactivate the other agents first, because finishing a drain can fail.
        if changes:
            return changes
        for agent in draining:
            finish_drain(mesos, agent, self.draining_since.setdefault(agent["id"], time.time()))
        if missing:
            raise RetryableError(", ".join(missing))
        return [] if mesos.params["drains"] else self._plan_windows()

    def _plan_windows(self):
        # type: () -> List[Change]
        mesos = self.mesos
        changes = plan_window_removal(mesos, [name for name in self.hostnames if not mesos.belongs_to_command(name)])
        if changes and mesos.claim_reactivation(self.hostnames):
            return self._plan_windows()
        return changes

    def _plan_new_ids(self):
        # type: () -> List[Change]
        text = "draining %s under its new ID, because an operator has drained it"
        agents = lost_their_drain(self.known) if self.keeps_held else []
        return [(text % agent["hostname"], functools.partial(send_drain, self.mesos, agent, True)) for agent in agents]


def main():
    # type: () -> None
    params = read_input()
    mesos = ClaimingClient(params)
    with mesos.released_at_the_end():
        Undrain(mesos, params["agents"].split()).run()


if __name__ == "__main__":
    main()
