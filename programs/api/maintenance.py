"""Merges this stack's windows into the cluster's maintenance schedule, and brings machines down or up.

The microseconds of a window's start time identify its owner. A machine's key is its host name and its IP address.
"""

import socket
from typing import Any, Dict, Iterable, List, Optional, Set, Tuple

from programs.api.aliases import Change, Json
from programs.api.frameworks.step import read_input
from programs.api.masters.mesos_client import MesosClient, RetryableError, agent_address, format_number, used_resources
from programs.api.masters.reconcile import one_request, reconcile
from programs.api.masters.schedule import (
    UPDATE_MARK,
    format_time,
    read_windows,
    schedule_lock,
    window_mark,
    window_start,
    write_windows,
)

Key = Tuple[str, str]
Span = Tuple[int, Any]


def machine_key(machine):
    # type: (Json) -> Key
    return machine.get("hostname", "").lower(), machine.get("ip", "")


def machine_ids(keys):
    # type: (List[Key]) -> List[Json]
    return [{name: part for name, part in zip(("hostname", "ip"), key) if part} for key in keys]


def spans_of(windows):
    # type: (Iterable[Json]) -> Dict[Key, Span]
    """Maps each machine to the start and the duration of its window."""
    return {
        machine_key(machine): (window_start(window), window["unavailability"].get("duration", {}).get("nanoseconds"))
        for window in windows
        for machine in window["machine_ids"]
    }


def format_span(span):
    # type: (Optional[Span]) -> str
    if span is None:
        return "none"
    start = format_time(span[0])
    return "from %s on" % start if span[1] is None else "from %s for %s minutes" % (start, format_number(int(span[1]) / 6e10))


def identify_machine(name, agents, scheduled):
    # type: (str, Dict[str, Json], Iterable[Key]) -> Key
    """Takes the IP address from the registered agent, the schedule, or DNS."""
    if name in agents:
        return name, agent_address(agents[name])[0]
    for key in scheduled:
        if key[0] == name:
            return key
    try:
        return name, socket.gethostbyname(name)
    except EnvironmentError as error:
        raise RetryableError("%s is not a registered agent, and its DNS lookup failed: %s" % (name, error))


def wanted_windows(params, agents, scheduled):
    # type: (Json, Dict[str, Json], Iterable[Key]) -> Tuple[List[Json], Set[Key]]
    """Returns the stack's windows, and the machines that must be down."""
    windows, down = [], set()
    for window in [] if params.get("remove") else params["windows"]:
        keys = [identify_machine(name, agents, scheduled) for name in window["machines"]]
        unavailability = {"start": {"nanoseconds": int(window["start"]) + params["mark"] * 1000}}
        if "duration" in window:
            unavailability["duration"] = {"nanoseconds": int(window["duration"])}
        windows.append({"machine_ids": machine_ids(keys), "unavailability": unavailability})
        if window["down"]:
            down.update(keys)
    return windows, down


def check_other_windows(mesos, planned, others):
    # type: (MesosClient, Set[Key], List[Json]) -> None
    """A machine can be in only one window."""
    updating = sorted(planned.intersection(spans_of(window for window in others if window_mark(window) == UPDATE_MARK)))
    if updating:
        raise RetryableError("%s is in maintenance until its agent is updated" % ", ".join(name for name, _ in updating))
    taken = spans_of(others)
    for key in sorted(planned.intersection(taken)):
        fix = "remove the machine from one of the two windows"
        mesos.fail("%s already has a maintenance window outside this stack, %s; %s" % (key[0], format_span(taken[key]), fix))


def describe_down(name, agent):
    # type: (str, Json) -> str
    used = ", ".join("%s %s" % each for each in used_resources(agent))
    return "%s: down%s" % (name, used and "; this kills its tasks, which use " + used)


def plan_maintenance(mesos, params):
    # type: (MesosClient, Json) -> List[Change]
    windows = read_windows(mesos)
    down = set(map(machine_key, mesos.call_leader("GET", "/maintenance/status").get("down_machines", [])))
    agents = {agent["hostname"].lower(): agent for agent in mesos.call_leader("GET", "/slaves")["slaves"]}
    others = [window for window in windows if window_mark(window) != params["mark"]]
    own = spans_of(window for window in windows if window_mark(window) == params["mark"])
    wanted, wanted_down = wanted_windows(params, agents, own)
    planned = spans_of(wanted)
    check_other_windows(mesos, set(planned), others)

    up = sorted((set(own) & down) - wanted_down)
    if up:
        # This request also removes the machines from the schedule.
        return one_request(["%s: up" % name for name, _ in up], lambda: mesos.call_leader("POST", "/machine/up", machine_ids(up)))
    if own != planned:
        moved = [key for key in sorted(set(own) | set(planned)) if own.get(key) != planned.get(key)]
        lines = [
            "maintenance of %s: %s -> %s" % (key[0], format_span(own.get(key)), format_span(planned.get(key))) for key in moved
        ]
        return one_request(lines, lambda: write_windows(mesos, others + wanted))
    going_down = sorted(wanted_down - down)
    lines = [describe_down(name, agents.get(name, {})) for name, _ in going_down]
    return one_request(lines, lambda: mesos.call_leader("POST", "/machine/down", machine_ids(going_down)))


def set_maintenance(mesos):
    # type: (MesosClient) -> None
    reconcile(mesos, lambda: plan_maintenance(mesos, mesos.params), lock_file=schedule_lock())


if __name__ == "__main__":
    set_maintenance(MesosClient(read_input()))
