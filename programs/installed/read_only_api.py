"""proxy.py SETTINGS: shows Traefik only the fields of Marathon's API that routing needs.

The settings are JSON, and further files are in their folder:

- `port`: its own port
- `marathon`: address, port, and host name of the local instance
- `tls`: whether both use TLS, with certificate.pem and key.pem
- `login`: whether a file of this name has Marathon's login in base64. Otherwise, Marathon gets the client's login
- `users`: whether a file of this name has a login that clients must send
"""

import hmac
import json
import os
import re
import socket
import ssl
import sys
from typing import Any, Dict, Optional

from programs.installed.traefik.marathon_relay import RelayHandler, RelayServer
from programs.shared.http_client import OpenResponse, request_on

ROUTING_FIELDS = (
    "alive appId apps consecutiveFailures constraints container containerPort deployments discovery docker healthCheckResults "
    "healthChecks host hostPort httpStatusCodesForReady id instances ipAddress ipAddresses labels lastConfigChangeAt lastFailure "
    "lastSuccess mode name network networks number path port portDefinitions portIndex portMappings portName ports protocol "
    "readinessCheckResults readinessChecks ready servicePort startedAt state taskId tasks timeoutSeconds version versionInfo"
).split()

# The allowed paths, and the types of their answers.
CONTENT_TYPES = {
    "/ping": "*/*",
    "/v2/apps": "application/json",
    "/v2/tasks": "application/json",
    "/v2/events": "text/event-stream",
}


def for_routing(value):
    # type: (Any) -> Any
    if isinstance(value, list):
        return [for_routing(item) for item in value]
    if not isinstance(value, dict):
        return value
    return {name: item if name == "labels" else for_routing(item) for name, item in value.items() if name in ROUTING_FIELDS}


def read_login(settings, name):
    # type: (Dict[str, Any], str) -> Optional[str]
    if not settings[name]:
        return None
    with open(name) as file:
        return "Basic " + file.read()


class ReadOnlyServer(RelayServer):
    def __init__(self, settings):
        # type: (Dict[str, Any]) -> None
        self.settings = settings
        self.login = read_login(settings, "login")
        self.users = read_login(settings, "users")
        RelayServer.__init__(self, ("", settings["port"]), ReadOnlyHandler)
        if settings["tls"]:
            context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
            context.load_cert_chain("certificate.pem", "key.pem")
            # A slow handshake must not block other clients.
            self.socket = context.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)


class ReadOnlyHandler(RelayHandler):
    server = None  # type: Any

    def ask_marathon(self, path, login):
        # type: (str, str) -> OpenResponse
        address, port, host = self.server.settings["marathon"]
        # Filters such as `cmd` would reveal hidden fields.
        query = "&".join(re.findall(r"[?&]((?:embed|status)=[a-zA-Z.]+)", self.path))
        headers = {"Accept": CONTENT_TYPES[path]}
        if login:
            headers["Authorization"] = login
        connection = socket.create_connection((address, port), 3600 if path == "/v2/events" else 60)
        if self.server.settings["tls"]:
            connection = ssl._create_unverified_context().wrap_socket(connection)
        return request_on(connection, "%s:%d" % (host, port), (path + "?" + query).rstrip("?"), headers)

    def do_GET(self):
        # type: () -> None
        path = self.path.split("?")[0]
        given = " ".join(self.headers.get("Authorization", "").split())
        if self.server.users and not hmac.compare_digest(given.encode(), self.server.users.encode()):
            return self.answer(401)
        if path not in CONTENT_TYPES:
            return self.answer(403)
        try:
            response = self.ask_marathon(path, self.server.login or given)
            # Followers redirect the event stream to the leader's full API. After an error, clients try the next instance.
            if response.status != 200:
                return self.answer(response.status if response.status >= 400 else 503)
            if path == "/ping":
                return self.answer(200, CONTENT_TYPES[path], "pong")
            if path != "/v2/events":
                document = json.loads(response.stream.read().decode("utf-8"))
                return self.answer(200, CONTENT_TYPES[path], json.dumps(for_routing(document)))
        except (EnvironmentError, ValueError):
            return self.answer(502)
        self.answer(200, CONTENT_TYPES[path])
        self.relay_events(response.stream)


def main():
    # type: () -> None
    with open(sys.argv[1]) as file:
        settings = json.load(file)
    os.chdir(os.path.dirname(sys.argv[1]))
    ReadOnlyServer(settings).serve_forever()


if __name__ == "__main__":
    main()
