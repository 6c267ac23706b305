"""Reactivates the `agents` after their update, removes their maintenance window, and waits for Marathon's applications."""

import time
from typing import Dict, List

from programs.api.agents import AgentQueryError, agents_named, drain_state, has_tasks, query_agent, reactivation, send_drain
from programs.api.aliases import Change, Json
from programs.api.ended_tasks import record_update
from programs.api.mesos_client import ApiError, MesosClient, RetryableError
from programs.api.reconcile import reconcile
from programs.api.recovery import check_recovery, wait_for_applications
from programs.api.schedule import UPDATE_MARK, read_windows, schedule_lock, window_mark, write_windows
from programs.api.step import read_input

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


def undrain(mesos, hostnames):
    # type: (MesosClient, List[str]) -> None
    can_drain = mesos.params["drains"]
    active = []  # type: List[str]
    draining_since = {}  # type: Dict[str, float]

    def plan():
        # type: () -> List[Change]
        known = agents_named(hostnames, mesos.call_leader("GET", "/slaves")["slaves"])
        active[:] = [agent["id"] for agent in known if agent["active"]]
        changes, missing, draining = [], [], []
        for name in hostnames:
            own = agents_named([name], known)
            if any(agent["active"] for agent in own):
                continue
            missing.append("%s is %s the leading master" % (name, "inactive on" if own else "not registered with"))
            for agent in own:
                if drain_state(agent) == "DRAINED" and has_same_id(mesos, agent):
                    changes.append(reactivation(mesos, agent))
                elif drain_state(agent) == "DRAINING" and has_same_id(mesos, agent) and not has_tasks(mesos, agent):
                    draining.append(agent)
        # Reactivate the other agents first, because finishing a drain can fail.
        if changes:
            return changes
        for agent in draining:
            finish_drain(mesos, agent, draining_since.setdefault(agent["id"], time.time()))
        if missing:
            raise RetryableError(", ".join(missing))
        return [] if can_drain else plan_window_removal(mesos, hostnames)

    record_update(mesos.params.get("restarts"), hostnames, True)
    reconcile(mesos, plan, lock_file=None if can_drain else schedule_lock())
    wait_for_applications(mesos, lambda: check_recovery(mesos, hostnames, active))


def main():
    # type: () -> None
    params = read_input()
    undrain(MesosClient(params), params["agents"].split())


if __name__ == "__main__":
    main()
