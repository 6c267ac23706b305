"""The cluster's single maintenance schedule, which several programs on one machine share."""

import time
from typing import Any, List

from programs.api.aliases import Json
from programs.api.masters.mesos_client import MesosClient

# The microseconds in the start time of windows that belong to rolling updates.
UPDATE_MARK = 704371


def schedule_lock():
    # type: () -> Any
    """Opens the lock file that serializes this machine's updates of the schedule."""
    return open("/run/mesos-constructs-maintenance.lock", "w")


def read_windows(mesos):
    # type: (MesosClient) -> List[Json]
    return mesos.call_leader("GET", "/maintenance/schedule").get("windows", [])


def write_windows(mesos, windows):
    # type: (MesosClient, List[Json]) -> None
    mesos.call_leader("POST", "/maintenance/schedule", {"windows": windows})


def window_start(window):
    # type: (Json) -> int
    return int(window["unavailability"]["start"]["nanoseconds"])


def window_mark(window):
    # type: (Json) -> int
    """The microseconds that identify a window's owner. Other tools may round the nanoseconds to double precision."""
    return (window_start(window) + 500) // 1000 % 1000000


def format_time(nanoseconds):
    # type: (int) -> str
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(nanoseconds // 10**9))
