"""The targets of a load balancer. As on AWS, it knows only what its health checks tell it, and it never tries a second target."""

import http.client
import random
import socket
import ssl
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass

Server = tuple[str, int]

CONNECT_SECONDS = 10


@dataclass(frozen=True)
class HealthCheck:
    # TCP, HTTP, or HTTPS.
    protocol: str
    # The default is the target's port.
    port: int | None
    path: str
    # The statuses that pass, such as 200,300-399.
    matcher: str
    interval: float
    timeout: float
    healthy_threshold: int
    unhealthy_threshold: int

    def accepts(self, status: int) -> bool:
        ranges = [each.split("-") for each in self.matcher.split(",")]
        return any(int(limits[0]) <= status <= int(limits[-1]) for limits in ranges)


class Health:
    """The verdict on one target."""

    def __init__(self) -> None:
        self.state = "initial"
        self.contrary_results = 0

    def record(self, has_passed: bool, check: HealthCheck) -> None:
        result = "healthy" if has_passed else "unhealthy"
        threshold = check.healthy_threshold if has_passed else check.unhealthy_threshold

        self.contrary_results = 0 if result == self.state else self.contrary_results + 1
        if self.state == "initial" or self.contrary_results >= threshold:
            self.state = result
            self.contrary_results = 0


class TargetGroup:
    def __init__(self, check: HealthCheck, open_socket: Callable[[Server, float], socket.socket]) -> None:
        self.check = check
        self.open_socket = open_socket
        self.targets: dict[Server, Health] = {}

    def set_targets(self, servers: list[Server]) -> None:
        """Targets that stay keep their health."""
        previous = self.targets
        self.targets = {server: previous.get(server) or Health() for server in servers}

        for server in self.targets.keys() - previous.keys():
            threading.Thread(target=self.watch, args=(server, self.targets[server]), daemon=True).start()

    def connect(self) -> socket.socket:
        """Without a healthy target, AWS uses all of them."""
        targets = self.targets
        if not targets:
            raise ConnectionRefusedError("the load balancer has no targets")

        healthy = [server for server, health in targets.items() if health.state == "healthy"]
        return self.open_socket(random.choice(healthy or list(targets)), CONNECT_SECONDS)

    def watch(self, server: Server, health: Health) -> None:
        while self.targets.get(server) is health:
            next_check = time.monotonic() + self.check.interval
            health.record(self.passes_check(server), self.check)
            time.sleep(max(next_check - time.monotonic(), 0))

    def passes_check(self, server: Server) -> bool:
        check = self.check
        address, port = server
        connection = http.client.HTTPConnection(address, check.port or port)

        try:
            connection.sock = self.open_socket((address, connection.port), check.timeout)
            if check.protocol == "TCP":
                return True
            if check.protocol == "HTTPS":
                # Load balancers do not verify their targets' certificates.
                connection.sock = ssl._create_unverified_context().wrap_socket(connection.sock)

            connection.request("GET", check.path)
            return check.accepts(connection.getresponse().status)
        except (OSError, http.client.HTTPException):
            return False
        finally:
            connection.close()
