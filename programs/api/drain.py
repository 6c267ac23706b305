"""Drains the `agents` that will get new IDs with their next configuration, or that would lose tasks otherwise.

Mesos 1.9 and later can drain agents, which the input `drains` says. With older masters, an immediate maintenance window asks
frameworks to move their tasks. The command `replace` has no `identity`, and drains all agents for its own `reason`. With `held`, the
drain is an operator's: no later step reverts it, so this program waits for the applications itself. It then succeeds only if the
masters have confirmed the drain of each agent, which they keep while the agent is unreachable.

A `reason` also applies to disconnected agents, which would otherwise return and take tasks. The wait for such an agent ends when it has
returned and ended its tasks, or when the masters have marked it as unreachable.
"""

import functools
import time
from typing import Dict, List, Optional, Set

from programs.api.aliases import Change, Json
from programs.api.draining.absent_agents import AbsentAgents
from programs.api.draining.agents import (
    Registration,
    agents_named,
    drain_state,
    has_tasks,
    is_disconnected,
    list_agents,
    send_drain,
)
from programs.api.draining.ended_tasks import can_differ, last_updates, record_update, rejects_tokens, restart_reasons
from programs.api.draining.held_agents import begin_update, confirm_drains
from programs.api.draining.job_runs import JobGrace, JobsRunning, job_runs, wait_for_jobs
from programs.api.draining.new_ids import new_id_reason
from programs.api.draining.paused_agents import PausedAgents
from programs.api.draining.recovery import Recovering, admit, check_recovery, forget_accepted, wait_for_applications
from programs.api.draining.shortfalls import Shortfall  # noqa: F401
from programs.api.frameworks.step import read_input
from programs.api.masters.claiming_client import ClaimingClient
from programs.api.masters.mesos_client import RetryableError, agent_address, listing, used_resources
from programs.api.masters.reconcile import one_request, reconcile
from programs.api.masters.schedule import UPDATE_MARK, format_time, read_windows, schedule_lock, window_start, write_windows
from programs.shared.operator_drains import is_held


def update_window(agent, now, grace):
    # type: (Json, float, int) -> Json
    start, duration = int(now) * 10**9 + UPDATE_MARK * 1000, (grace + 3600) * 10**9
    return {
        "machine_ids": [{"hostname": agent["hostname"], "ip": agent_address(agent)[0]}],
        "unavailability": {"start": {"nanoseconds": start}, "duration": {"nanoseconds": duration}},
    }


class Drain(object):
    def __init__(self, mesos, hostnames):
        # type: (ClaimingClient, List[str]) -> None
        self.mesos = mesos
        self.params = mesos.params
        self.hostnames = hostnames
        self.restarts = self.params.get("restarts")
        self.holds = self.params.get("held", False)
        self.updates = last_updates(self.params, hostnames)
        self.registration = Registration()
        self.absent = AbsentAgents(mesos)
        self.jobs = JobGrace(self.params["grace"])
        self.paused = PausedAgents(mesos, hostnames)
        # These three are by agent ID.
        self.reasons = {}  # type: Dict[str, Optional[str]]
        self.admitted = set()  # type: Set[str]
        self.busy_since = {}  # type: Dict[str, float]
        # The agents whose held drain the masters have shown, by host name.
        self.held = {}  # type: Dict[str, Json]

    def run(self):
        # type: () -> None
        def attempt():
            # type: () -> None
            reconcile(self.mesos, self._plan, lock_file=None if self.params["drains"] else schedule_lock())

        forget_accepted(self.mesos)
        with self.paused.resumed_at_the_end():
            wait_for_jobs(lambda: wait_for_applications(self.mesos, attempt, lambda: len(self.admitted)))
        record_update(self.params, self.hostnames, False)
        if self.holds:
            confirm_drains(list(self.held.values()))
            wait_for_applications(self.mesos, lambda: check_recovery(self.mesos, self.hostnames, []))
            missed = set(self.hostnames) - set(self.held)
            if missed:
                self.mesos.fail("the masters have lost %s before its drain, so it can return and get tasks" % listing(missed))

    def _may_change(self, agent, *fields):
        # type: (Json, *str) -> bool
        return any(can_differ(self.updates[agent["hostname"]], self.restarts, field) for field in fields)

    def _plan(self):
        # type: () -> List[Change]
        listed = list_agents(self.mesos)
        known, missing = self.paused.recognize(agents_named(self.hostnames, listed["slaves"])), listed.get("recovered_slaves", [])
        if not self.holds:
            begin_update(self.hostnames, known)
        # Only an agent itself can tell whether it keeps its ID.
        silent = [agent for agent in known if is_disconnected(agent)] if "identity" in self.params else []
        if not missing and not silent:
            self.registration = Registration()
        self._wait_for_absent(agents_named(self.hostnames, missing) + [agent for agent in silent if used_resources(agent)], known)
        frameworks = self._find_reasons([agent for agent in known if agent not in silent])
        changing = [agent for agent in known if self.reasons.get(agent["id"])]
        if self._needs_claim(known, changing) and self.mesos.claim_drain(self.hostnames):
            return self._plan()
        self.admitted.update(agent["id"] for agent in changing if drain_state(agent) or not used_resources(agent))
        candidates = [agent for agent in changing if agent["id"] not in self.admitted]
        holding = []  # type: List[Shortfall]
        if candidates:
            # The master knows only the tasks of registered agents.
            self.registration.wait_for(missing)
            frameworks = frameworks or self.mesos.call_leader("GET", "/frameworks")
            try:
                self.jobs.check(job_runs(candidates, frameworks))
            except JobsRunning:
                self.paused.pause(changing)
                raise
            free, holding = admit(self.mesos, candidates, frameworks, is_held=self.holds)
            self.admitted.update(free)
        ready = [agent for agent in changing if agent["id"] in self.admitted]
        # The agents that are held back can be the only ones with room for new instances.
        self.paused.resume([agent for agent in known if agent["id"] not in self.admitted])
        changes = self._plan_drains(ready) if self.params["drains"] else self._plan_windows(ready)
        if holding and not changes:
            held = listing(agent["hostname"] for agent in candidates if agent["id"] not in self.admitted)
            advice = "Draining %s would stop the last healthy instances; if no other agent can run new ones, lower batchSize. "
            raise Recovering(holding, advice % held)
        return changes

    def _wait_for_absent(self, absent, known):
        # type: (List[Json], List[Json]) -> None
        # The old ID of a replaced machine stays in the list for some minutes.
        replaced = {agent["hostname"] for agent in known if not is_disconnected(agent)}
        absent = [agent for agent in absent if agent["hostname"] not in replaced]
        changing = [agent for agent in absent if self._may_end_all_tasks(agent)]
        restarting = [agent for agent in absent if agent not in changing and self._may_change(agent, "agent")]
        self.absent.wait_for(self.registration, changing, restarting)

    def _may_end_all_tasks(self, agent):
        # type: (Json) -> bool
        return self._may_change(agent, "identity", "docker") or rejects_tokens(self.updates[agent["hostname"]], self.restarts)

    def _needs_claim(self, known, changing):
        # type: (List[Json], List[Json]) -> bool
        """A temporary drain counts too, because a command would reactivate that agent during its update."""
        has_pause = any("paused" in agent for agent in known)
        return has_pause or not all(drain_state(agent) and is_held(agent) for agent in changing)

    def _find_reasons(self, agents):
        # type: (List[Json]) -> Json
        """Returns the response to /frameworks if that was necessary, because it is large."""
        for agent in agents:
            if "identity" not in self.params:
                self.reasons.setdefault(agent["id"], self.params.get("reason"))
            elif agent["id"] not in self.reasons:
                self.reasons[agent["id"]] = new_id_reason(self.mesos, agent, self._may_change(agent, "identity"))
        undecided = [agent for agent in agents if not self.reasons[agent["id"]] and self._may_change(agent, "agent", "docker")]
        frameworks = self.mesos.call_leader("GET", "/frameworks") if undecided else {}
        self.reasons.update(restart_reasons(undecided, self.updates, self.restarts, frameworks))
        return frameworks

    def _plan_drains(self, agents):
        # type: (List[Json]) -> List[Change]
        self.held.update((agent["hostname"], agent) for agent in agents if drain_state(agent) and is_held(agent))
        changes = [
            (
                "draining %s: %s" % (agent["hostname"], self.reasons[agent["id"]]),
                functools.partial(send_drain, self.mesos, agent, self.holds or is_held(agent)),
            )
            for agent in agents
            if not drain_state(agent) or (self.holds and not is_held(agent))
        ]  # type: List[Change]
        pending = sorted(agent["hostname"] for agent in agents if drain_state(agent) and has_tasks(self.mesos, agent))
        if pending and not changes:
            raise RetryableError("tasks are still draining on " + ", ".join(pending))
        return changes

    def _plan_windows(self, agents):
        # type: (List[Json]) -> List[Change]
        """Tasks that remain after the grace period are lost."""
        windows = read_windows(self.mesos)
        starts = {each.get("hostname", "").lower(): window_start(window) for window in windows for each in window["machine_ids"]}
        now, grace = time.time(), self.params["grace"]
        lines, pending = [], []
        for agent in sorted(agents, key=lambda each: each["hostname"]):
            name, reason = agent["hostname"], self.reasons[agent["id"]]
            start = starts.get(name.lower())
            if start is None:
                lines.append("maintenance of %s: %s" % (name, reason))
                windows.append(update_window(agent, now, grace))
            elif used_resources(agent) and start > (now + grace) * 10**9:
                self.mesos.fail(
                    "%s must be drained (%s), but it already has a maintenance window from %s; "
                    "remove it from that window until it is updated" % (name, reason, format_time(start))
                )
            elif used_resources(agent) and now < self.busy_since.setdefault(agent["id"], now) + grace:
                pending.append(name)
        if pending and not lines:
            raise RetryableError("tasks are still running on " + ", ".join(pending))
        return one_request(lines, lambda: write_windows(self.mesos, windows))


def is_adoption(params):
    # type: (Json) -> bool
    """The first update of adopted agents needs no drain, because each host has checked that it keeps its tasks.

    The masters could not tell, for example if they cannot log in to the agents yet. `firstRestart` is the first value of `agent`
    in `restarts` that has passed these checks.
    """
    if "firstRestart" not in params or params["firstRestart"] != params["restarts"]["agent"]:
        return False
    return not any("agent" in update for update in last_updates(params, params["agents"].split()).values())


def drain_batch(params):
    # type: (Json) -> None
    if not is_adoption(params):
        mesos = ClaimingClient(params)
        with mesos.released_at_the_end():
            Drain(mesos, params["agents"].split()).run()


if __name__ == "__main__":
    drain_batch(read_input())
