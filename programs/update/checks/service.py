"""The health of a local service. Each check returns if it passes, and raises CheckError otherwise."""

import re
import subprocess
import sys
import time
from typing import Any, Callable, Dict, List

from programs.update.checks.check_errors import CheckError, NotServing, StartError
from programs.update.checks.probes import Check, host_of

# A misconfigured process exits within this time.
MIN_UPTIME_SECONDS = 10
# On a busy machine, it can take longer to read its settings. A closed port is no proof, because the update can be about to change the port.
SLOW_START_SECONDS = 120
# Exit statuses for a missing library (127) and a missing program (203).
CANNOT_RUN = ["127", "203"]
# A deleted machine never answers again, but a short outage of the network ends between these probes.
SILENT_PROBES, SILENT_PAUSE_SECONDS = 3, 10


def output_lines(command):
    # type: (List[str]) -> List[str]
    return subprocess.Popen(command, stdout=subprocess.PIPE).communicate()[0].decode("utf-8", "replace").split("\n")


class Service(object):
    """By default, a service is healthy if its unit stays active."""

    def __init__(self, name, check):
        # type: (str, Check) -> None
        self.name = name
        self.check = check
        self.others = check.get("others", [])  # type: List[str]
        # If the quorum needs every member, accept a short outage. Otherwise, no member could ever restart.
        self.minimum = min(check.get("quorum", 1), len(self.others))

    def unit(self):
        # type: () -> Dict[str, str]
        names = ["Type", "ActiveState", "SubState", "ExecMainStatus", "ExecMainStartTimestampMonotonic"]
        command = ["systemctl", "show"] + ["--property=" + name for name in names] + [self.name + ".service"]
        return dict(line.split("=", 1) for line in output_lines(command) if "=" in line)

    def active(self):
        # type: () -> Dict[str, str]
        unit = self.unit()
        if unit["ActiveState"] == "active":
            return unit
        if unit["ExecMainStatus"] in CANNOT_RUN:
            log = output_lines(["journalctl", "-b", "-o", "cat", "-n", "1", "_SYSTEMD_UNIT=%s.service" % self.name])
            raise StartError(re.sub("[^ -~]", "?", log[0]))
        raise CheckError("its unit is %(ActiveState)s (%(SubState)s)" % unit)

    def has_completed(self):
        # type: () -> bool
        """Whether it is a unit that runs once and does not stay active, and has succeeded."""
        unit = self.unit()
        has_run = unit["ActiveState"] == "inactive" and unit["ExecMainStartTimestampMonotonic"] != "0"
        return unit.get("Type") == "oneshot" and has_run and unit["ExecMainStatus"] == "0"

    def check_uptime(self, minimum=MIN_UPTIME_SECONDS):
        # type: (int) -> None
        with open("/proc/uptime") as file:
            now = float(file.read().split()[0])
        age = now - int(self.active()["ExecMainStartTimestampMonotonic"]) / 1e6
        if age < minimum:
            raise CheckError("its unit was started only %d seconds ago" % age)

    def check_started(self):
        # type: () -> None
        """Needs no other machine. A voter keeps running without the others, but any other service can exit until there is a leader."""
        if "members" in self.check:
            listens = self.port_state_of(self.check.get("url") or self.check["host"]) == "open"
            self.check_uptime(MIN_UPTIME_SECONDS if listens else SLOW_START_SECONDS)
            return
        try:
            self.active()
        except StartError:
            raise
        except CheckError:
            pass

    def healthy(self):
        # type: () -> None
        if not self.has_completed():
            self.check_uptime()

    def ready(self):
        # type: () -> None
        """Checks all members of the service's cluster."""
        self.healthy()

    def serves(self):
        # type: () -> None
        """Checks that the service contributes to its cluster."""

    def check_can_restart(self):
        # type: () -> None
        """Checks that the cluster has a quorum without this service."""

    def check_previous_quorum(self, before):
        # type: (Check) -> None
        """Checks that members with the previous settings have a quorum without this service too."""

    def change(self, before):
        # type: (Check) -> None
        """Checks that the change from the previous members is safe."""

    def leads(self):
        # type: () -> bool
        return False

    def port_state_of(self, member):
        # type: (str) -> str
        """Whether a member accepts connections, healthy or not. See `port_state`."""
        return "open"

    def role_of(self, member):
        # type: (str) -> str
        """Either leader or follower. Fails if the member does not say that it votes."""
        raise CheckError("%s has no quorum" % self.name)

    def state_of(self, member):
        # type: (str) -> str
        """One of leader, follower, waiting (it says that it does not vote), down (it refuses connections), and unknown."""
        port = self.port_state_of(member)
        if port != "open":
            return "down" if port == "closed" else "unknown"
        try:
            return self.role_of(member)
        except NotServing:
            return "waiting"
        except CheckError:
            return "unknown"

    def needs_stopped_members(self):
        # type: () -> bool
        """Whether too few members run for a quorum, and the update can start another one. A silent member may be running."""
        ports = [self.port_state_of(other) for other in self.others]
        return "closed" in ports and 1 + ports.count("open") < self.check.get("quorum", 1)

    def is_gone(self, removed):
        # type: (str) -> bool
        """Whether a removed member has stopped, or stays as silent as a deleted machine."""
        for probe in range(SILENT_PROBES):
            time.sleep(SILENT_PAUSE_SECONDS if probe else 0)
            port = self.port_state_of(removed)
            if port != "silent":
                return port == "closed"
        sys.stdout.write("mesos-constructs: the removed member %s does not answer, so it counts as deleted\n" % host_of(removed))
        return True

    def removed(self, before):
        # type: (Check) -> List[str]
        """The addresses of removed members. A member with a new scheme or port is the same member."""
        return [other for other in before["others"] if host_of(other) not in map(host_of, self.others)]

    def check_quorum(self, probe, members, verbs):
        # type: (Callable[[str], Any], str, List[str]) -> Dict[str, Any]
        """Probes the other members and returns the results. Fails unless a quorum passes. `verbs` has a singular and a plural."""
        passed, failures = {}, []
        for other in self.others:
            try:
                passed[other] = probe(other)
            except CheckError as error:
                failures.append(str(error))
        if len(passed) < self.minimum:
            names = sorted(host_of(other) for other in passed)
            who = ("only " + " and ".join(names) if names else "none") + " " + verbs[len(names) > 1]
            raise CheckError("of the other %s, %s (%s), but the quorum is %d" % (members, who, "; ".join(failures), self.minimum))
        return passed
