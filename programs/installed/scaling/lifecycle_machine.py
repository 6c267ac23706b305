"""What the parts of the lifecycle service need of their machine: the log, systemd, and the clock."""

import os
import re
import subprocess
import time
from typing import Dict


def log(text, fd=1):
    # type: (str, int) -> None
    os.write(fd, (re.sub("[^ -~]", "?", text)[:900] + "\n").encode())


def report(text):
    # type: (str) -> None
    """The standard error reaches the console, in which the apply looks for this prefix."""
    log("mesos-constructs: " + text, 2)


def run(*command):
    # type: (*str) -> str
    process = subprocess.Popen(("timeout", "20") + command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    return process.communicate()[0].decode("ascii", "ignore")


def unit_property(unit, name):
    # type: (str, str) -> str
    return run("systemctl", "show", "-p", name, unit).strip().split("=")[-1]


class Conditions(object):
    """Remembers since when conditions have been true."""

    def __init__(self):
        # type: () -> None
        self.since = {}  # type: Dict[str, float]

    def lasts(self, name, seconds, condition=True):
        # type: (str, float, bool) -> bool
        """Whether the condition was true in every call of the last seconds."""
        if condition:
            return time.time() - self.since.setdefault(name, time.time()) >= seconds
        self.reset(name)
        return False

    def reset(self, name):
        # type: (str) -> None
        self.since.pop(name, None)
