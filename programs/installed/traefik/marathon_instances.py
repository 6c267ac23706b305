"""The task filter's connections to Marathon, with Traefik's time limits."""

import re
import socket
import ssl
import threading
from typing import Any, Callable, Dict, Tuple

from programs.shared.http_client import OpenResponse, request_on

# OpenSSL's flags TRUSTED_FIRST and PARTIAL_CHAIN. Like Traefik, they accept an authority that is not a root.
ANY_AUTHORITY = 0x88000


class MarathonInstances(object):
    def __init__(self, settings):
        # type: (Dict[str, Any]) -> None
        self.settings = settings
        # The first one has answered last.
        self.endpoints = settings["endpoints"]
        # Set if Traefik can have missed a change.
        self.stale = threading.Event()
        self.context = ssl.create_default_context() if settings["verify"] else ssl._create_unverified_context()
        if settings["ca"]:
            self.context.load_verify_locations(settings["ca"])
        self.context.verify_flags = ANY_AUTHORITY  # type: ignore[assignment]

    def connect(self, scheme, authority):
        # type: (str, str) -> socket.socket
        host = re.sub(r":\d+$", "", authority)
        port = int(authority[len(host) + 1 :] or (443 if scheme == "https" else 80))
        connection = socket.create_connection((host.strip("[]"), port), self.settings["dialerTimeout"])
        connection.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
        for option in socket.TCP_KEEPIDLE, socket.TCP_KEEPINTVL:
            connection.setsockopt(socket.IPPROTO_TCP, option, int(self.settings["keepAlive"] or 15) or 1)
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPCNT, 2)
        if scheme == "https":
            connection.settimeout(self.settings["TLSHandshakeTimeout"])
            connection = self.context.wrap_socket(connection, server_hostname=host)
        connection.settimeout(self.settings["responseHeaderTimeout"])
        return connection

    def request(self, url, headers, redirects=3):
        # type: (str, Dict[str, str], int) -> Tuple[socket.socket, OpenResponse]
        scheme, _, rest = url.partition("://")
        authority, _, path = rest.partition("/")
        connection = self.connect(scheme, authority)
        response = request_on(connection, authority, "/" + path, headers)
        # A follower redirects the event stream to the leader.
        location = re.match(r"(?i)%s(://[^/\s]+/\S*)" % scheme, response.headers.get("location", ""))
        if response.status // 100 == 3 and location and redirects:
            return self.request(scheme + location.group(1), headers, redirects - 1)
        if response.status != 200:
            raise ValueError("status %d" % response.status)
        return connection, response

    def from_any(self, path, headers, read):
        # type: (str, Dict[str, str], Callable[[socket.socket, OpenResponse], Any]) -> Any
        """Returns what `read` makes of the first answer that it accepts. Raises ValueError with the errors of all instances."""
        errors, order = [], self.endpoints
        for index, endpoint in enumerate(order):
            try:
                result = read(*self.request(endpoint + path, headers))
                self.endpoints = order[index:] + order[:index]
                return result
            except (EnvironmentError, ValueError) as error:
                errors.append("%s: %s" % (endpoint, error))
                # Traefik reads again only after an event, even if it has given up on this request.
                if not path.endswith("/events"):
                    self.stale.set()
        raise ValueError("; ".join(errors))
