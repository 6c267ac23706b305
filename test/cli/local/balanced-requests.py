"""Sends requests through the emulator's target group to two servers on loopback. Prints who answered in each situation, as JSON."""

import http.server
import json
import socket
import threading
import time
from dataclasses import replace

from target_group import Health, HealthCheck, TargetGroup

CHECK = HealthCheck("HTTP", None, "/ping", "200-299", interval=0.02, timeout=10, healthy_threshold=3, unhealthy_threshold=2)


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response_only(self.server.health_status if self.path == "/ping" else 200)
        self.end_headers()
        self.wfile.write(self.server.name.encode())


def start_server(name):
    server = http.server.HTTPServer(("127.0.0.1", 0), Handler)
    server.name = name
    server.health_status = 204
    threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
    return server


def request(group):
    try:
        with group.connect() as connection:
            connection.sendall(b"GET / HTTP/1.0\r\n\r\n")
            return connection.makefile().read().split()[-1]
    except ConnectionRefusedError:
        return "refused"


def answers_when(group, *states):
    deadline = time.monotonic() + 20
    while tuple(health.state for health in group.targets.values()) != states:
        assert time.monotonic() < deadline, f"the targets are not {states}"
        time.sleep(0.01)

    return sorted({request(group) for _ in range(40)})


def states_after(*results):
    health = Health()
    for has_passed in results:
        health.record(has_passed, CHECK)
        yield health.state


first = start_server("first")
second = start_server("second")
frequent = TargetGroup(CHECK, socket.create_connection)
rare = TargetGroup(replace(CHECK, interval=3600), socket.create_connection)
seen = {"noTargets": answers_when(frequent)}

for each in (frequent, rare):
    each.set_targets([first.server_address, second.server_address])
seen["bothHealthy"] = answers_when(rare, "healthy", "healthy")

first.health_status = 503
seen["oneUnhealthy"] = answers_when(frequent, "unhealthy", "healthy")

second.health_status = 503
seen["bothUnhealthy"] = answers_when(frequent, "unhealthy", "unhealthy")

frequent.set_targets([])
first.shutdown()
first.server_close()
seen["unnoticedCrash"] = answers_when(rare, "healthy", "healthy")

seen["states"] = list(states_after(True, False, True, False, False, True, True, True))
print(json.dumps(seen))
