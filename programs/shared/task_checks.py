"""Sends an application's health or readiness check to one of its tasks, from a different machine."""

import errno
import socket
import ssl
from contextlib import closing
from typing import List, Tuple

from programs.shared.http_client import request_on
from programs.shared.marathon_health import Json

Address = Tuple[str, int]


def ports_of(app):
    # type: (Json) -> List[Json]
    container = app.get("container") or {}
    docker = container.get("docker") or {}
    return container.get("portMappings") or docker.get("portMappings") or app.get("portDefinitions") or []


def checked_index(app, check):
    # type: (Json, Json) -> int
    """Raises ValueError for a port that the application does not declare."""
    ports = ports_of(app)
    if "portName" in check:
        return [port.get("name") for port in ports].index(check["portName"])
    if check.get("port"):
        return [port.get("containerPort", port.get("port")) for port in ports].index(check["port"])
    return check.get("portIndex", 0)


def task_address(app, task, index):
    # type: (Json, Json, int) -> Address
    """Raises LookupError if the task lacks this port."""
    ports = ports_of(app)
    is_on_agent = ["hostPort" in port or "containerPort" not in port for port in ports]
    if is_on_agent[index]:
        return task["host"], task["ports"][sum(is_on_agent[:index])]
    return task["ipAddresses"][0]["ipAddress"], ports[index]["containerPort"]


class CheckAnswer(object):
    def __init__(self, passes=False, status=0, location="", is_refused=False):
        # type: (bool, int, str, bool) -> None
        self.passes = passes
        # 0 without an answer in HTTP.
        self.status = status
        self.location = location
        self.is_refused = is_refused


class TaskCheck(object):
    def __init__(self, app, task, check):
        # type: (Json, Json, Json) -> None
        """Raises LookupError or ValueError if the check's port cannot be reached from outside."""
        index = checked_index(app, check)
        self.check = check
        self.address = task_address(app, task, index)
        self.path = "/" + check.get("path", "").lstrip("/")
        # A server that accepts only known names must get the name that the real check sends.
        inside = "127.0.0.1", ports_of(app)[index].get("containerPort") or self.address[1]
        self.host = "%s:%d" % (inside if check.get("protocol", "").startswith("MESOS_") else self.address)

    def ask(self, seconds):
        # type: (float) -> CheckAnswer
        protocol = self.check.get("protocol", "HTTP")
        try:
            with closing(socket.create_connection(self.address, seconds)) as plain:
                if "TCP" in protocol:
                    return CheckAnswer(passes=True)
                # Marathon and Mesos do not verify the certificates of tasks either.
                connection = ssl._create_unverified_context().wrap_socket(plain) if "HTTPS" in protocol else plain
                # Some servers refuse HTTP/1.0.
                response = request_on(connection, self.host, self.path, {"Connection": "close"}, "1.1")
                # Closing with unread data would reset the connection, which the task can log as an error.
                response.stream.read(65536)
        except (EnvironmentError, ValueError) as error:
            return CheckAnswer(is_refused=getattr(error, "errno", None) == errno.ECONNREFUSED)

        # Mesos follows redirects, so a redirect proves nothing.
        passes = response.status in self.check.get("httpStatusCodesForReady", range(200, 300))
        return CheckAnswer(passes, response.status, response.headers.get("location", ""))
