"""Finds the servers behind addresses such as http://web.localhost."""

import contextlib
import os
import random
import re
import socket
import ssl
from pathlib import Path

import fleet
import load_balancers
from instance import text_of
from namespaces import opened_in
from own_names import team_site_of
from project import Json, Refusal, needs
from target_group import Server


def connect(server: Server, seconds: int) -> socket.socket:
    """Connects to a machine through the router."""
    return opened_in("/run/netns/internet", lambda: socket.create_connection(server, seconds))


def task_ports() -> dict[str, set[Server]]:
    """The first port of each running task, by its application's ID. Unlike Marathon's API, their variables need no login and no leader."""
    found: dict[str, set[Server]] = {}
    for process in filter(str.isdigit, os.listdir("/proc")):
        variables = dict(each.partition("=")[::2] for each in text_of(Path("/proc", process, "environ")).split("\0"))
        with contextlib.suppress(KeyError, ValueError, StopIteration):
            # A container's definition replaces HOST, and can replace PORT0. Each machine has a cgroup with its ID.
            application, port = variables["MARATHON_APP_ID"], int(variables["PORTS"].split(",")[0])
            cgroups = text_of(Path("/proc", process, "cgroup"))
            machine = next(each for each in fleet.existing() if f"/{each.id}/" in cgroups)
            if fleet.is_reachable(machine):
                found.setdefault(application, set()).add((machine.address, port))
    return found


def host_of(application: str) -> str:
    return ".".join(reversed(application.strip("/").split("/")))


def listening() -> dict[str, str]:
    """The host names of the applications whose tasks accept connections, by ID."""
    found = {}
    for application, servers in task_ports().items():
        with contextlib.suppress(Refusal), connect_to_any(list(servers)):
            found[application] = host_of(application)
    return found


def connect_to_host(host: str) -> socket.socket:
    """Traefik serves the hosts of routes. Other applications get their requests directly."""
    route = next((each for each in needs["routes"] if each["host"] == host), None) or team_site_of(host)
    if route is None:
        return connect_to_any([server for name, servers in task_ports().items() if host_of(name) == host for server in servers])

    return connect_to_site(route, host)


def connect_to_site(site: Json, host: str) -> socket.socket:
    connection = connect_to_machines(site["pattern"], site["port"])
    return ssl._create_unverified_context().wrap_socket(connection, server_hostname=host) if site["hasTls"] else connection


def connect_to_machines(pattern: str, port: int) -> socket.socket:
    """If the port has a load balancer, that chooses the machine."""
    machines = [each for each in fleet.existing() if re.fullmatch(pattern, each.fqdn)]

    group = load_balancers.group_with([(each.address, port) for each in machines])
    if group is not None:
        return group.connect()

    return connect_to_any([(each.address, port) for each in machines if fleet.is_reachable(each)])


def connect_to_any(servers: list[Server]) -> socket.socket:
    for server in random.sample(servers, len(servers)):
        with contextlib.suppress(OSError):
            return connect(server, 3)
    raise Refusal("nothing serves this address now; see mesos-constructs local list")
