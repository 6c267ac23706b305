"""The task filter's own checks of new tasks.

Marathon stops an old task as soon as a new one is healthy, which can be before Traefik has the new one. So during a rolling
deployment, the filter runs the checks of new tasks too, and much more often than Marathon does.
"""

import socket
import ssl
import time
from typing import Any, Callable, Dict, List, Set, Tuple

from programs.installed.background import in_background
from programs.shared.http_client import request_on

Json = Dict[str, Any]
Address = Tuple[str, int]


def ports_of(app):
    # type: (Json) -> List[Json]
    container = app.get("container") or {}
    docker = container.get("docker") or {}
    return container.get("portMappings") or docker.get("portMappings") or app.get("portDefinitions") or []


def checked_address(app, task, check):
    # type: (Json, Json, Json) -> Address
    ports = ports_of(app)
    if "portName" in check:
        index = [port.get("name") for port in ports].index(check["portName"])
    elif check.get("port"):
        index = [port.get("containerPort", port.get("port")) for port in ports].index(check["port"])
    else:
        index = check.get("portIndex", 0)
    is_on_agent = ["hostPort" in port or "containerPort" not in port for port in ports]
    if is_on_agent[index]:
        return task["host"], task["ports"][sum(is_on_agent[:index])]
    return task["ipAddresses"][0]["ipAddress"], ports[index]["containerPort"]


def check_passes(check, address):
    # type: (Json, Address) -> bool
    try:
        connection = socket.create_connection(address, check.get("timeoutSeconds", 20))
        if "TCP" in check["protocol"]:
            return True
        # Marathon and Mesos do not verify the certificates of tasks either.
        if "HTTPS" in check["protocol"]:
            connection = ssl._create_unverified_context().wrap_socket(connection)
        path = "/" + check.get("path", "").lstrip("/")
        # Some servers refuse HTTP/1.0.
        response = request_on(connection, "%s:%d" % address, path, {"Connection": "close"}, "1.1")
        # Closing with unread data would reset the connection, which the task can log as an error.
        response.stream.read(65536)
        # Mesos follows redirects, so a redirect proves nothing.
        return response.status in check.get("httpStatusCodesForReady", range(200, 300))
    except (EnvironmentError, ValueError):
        return False


class Probe(object):
    """Repeats the checks of one task until it is stopped."""

    def __init__(self, checks, on_change):
        # type: (List[Tuple[Json, Address]], Callable[[], None]) -> None
        self.checks = checks
        self.on_change = on_change
        self.has_passed = False
        self.is_stopped = False

    def repeat(self):
        # type: () -> None
        while not self.is_stopped:
            has_passed = all(check_passes(check, address) for check, address in self.checks)
            if has_passed != self.has_passed:
                self.has_passed = has_passed
                self.on_change()
            time.sleep(2 if has_passed else 0.2)


class TaskProbes(object):
    def __init__(self, on_change):
        # type: (Callable[[], None]) -> None
        self.on_change = on_change
        # By task ID and kind of check.
        self.running = {}  # type: Dict[Tuple[str, str], Probe]
        self.used = set()  # type: Set[Tuple[str, str]]

    def passes(self, app, task, kind, may_start=True):
        # type: (Json, Json, str, bool) -> bool
        """The last result of a task's `healthChecks` or `readinessChecks`. The first call with `may_start` starts them."""
        key = task["id"], kind
        if key not in self.running:
            if not may_start or any("COMMAND" in check.get("protocol", "COMMAND") for check in app[kind]):
                return False
            try:
                self.running[key] = Probe([(check, checked_address(app, task, check)) for check in app[kind]], self.on_change)
            except (LookupError, ValueError):
                return False
            in_background(self.running[key].repeat)
        self.used.add(key)
        return self.running[key].has_passed

    def stop_unused(self):
        # type: () -> None
        """Stops the probes whose results nobody has read since the last call."""
        for key in set(self.running) - self.used:
            self.running.pop(key).is_stopped = True
        self.used = set()
