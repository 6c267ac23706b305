"""When services and executors have started. A process knows only the files that it has read at its start."""

import os
import re
import subprocess
import time
from typing import Dict


def read_or_empty(path):
    # type: (str) -> bytes
    try:
        with open(path, "rb") as file:
            return file.read()
    except EnvironmentError:
        return b""


def boot_time():
    # type: () -> float
    return time.time() - float(read_or_empty("/proc/uptime").split()[0])


def service_start(service):
    # type: (str) -> float
    """A service that does not run has read nothing, so its start is in the future."""
    properties = ["--property=ActiveState", "--property=ExecMainStartTimestampMonotonic"]
    unit = subprocess.check_output(["systemctl", "show"] + properties + [service + ".service"])
    start = re.search(b"Monotonic=([1-9][0-9]*)", unit)
    return boot_time() + int(start.group(1)) / 1e6 if start and b"ActiveState=active" in unit else float("inf")


def executor_starts():
    # type: () -> Dict[str, float]
    """The start of each running executor, by its ID."""
    starts = {}  # type: Dict[str, float]
    for pid in filter(str.isdigit, os.listdir("/proc")):
        variable = re.search(b"(?:^|\0)MESOS_EXECUTOR_ID=([^\0]*)", read_or_empty("/proc/%s/environ" % pid))
        stat = read_or_empty("/proc/%s/stat" % pid)
        if variable and stat:
            start = boot_time() + float(stat.rpartition(b")")[2].split()[19]) / os.sysconf("SC_CLK_TCK")
            name = variable.group(1).decode("ascii", "ignore")
            starts[name] = min(start, starts.get(name, start))
    return starts
