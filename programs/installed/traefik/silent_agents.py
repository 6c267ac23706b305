"""Finds the agents that do not answer.

Marathon calls their tasks healthy until Mesos gives them up. That takes 75 seconds, or ten minutes if the leading master was lost
with them, as in the loss of a zone. So the filter connects to one task of each agent. A refused connection is an answer too.
A firewall or a full queue can drop the packets for some ports, so after a miss, the filter tries the agent's other ports as well.
"""

import errno
import random
import select
import socket
import struct
import sys
import time
from typing import Any, Callable, Dict, FrozenSet, List, Optional, Set

# The limit for a connection, and the time between two. The kernel repeats a lost first packet after one second.
ROUND_SECONDS = 1.5
MISSES = 2
LOOKUP_SECONDS = 60
# Each connection needs a file descriptor, and the loss of a zone silences a third of the agents.
MAX_PORTS = 16

ANSWERS = (0, errno.ECONNREFUSED, errno.ECONNRESET)


class Agent(object):
    def __init__(self, host):
        # type: (str) -> None
        self.host = host
        self.ports = []  # type: List[int]
        self.answering_port = None  # type: Optional[int]
        self.misses = 0
        self.address = None  # type: Optional[str]
        self.looked_up = 0.0

    def look_up(self):
        # type: () -> None
        """A lookup for each connection would exceed the limits of AWS's name server in a large cluster."""
        if (self.address is None or self.misses >= MISSES) and abs(time.time() - self.looked_up) > LOOKUP_SECONDS:
            self.looked_up = time.time()
            try:
                self.address = socket.gethostbyname(self.host)
            except (EnvironmentError, UnicodeError):
                pass

    def ports_to_try(self):
        # type: () -> List[int]
        ports = self.ports
        if self.misses > 0:
            return random.sample(ports, min(len(ports), MAX_PORTS))
        return [port for port in ports if port == self.answering_port] or ports[:1]


def start_connection(agent, port):
    # type: (Agent, int) -> Optional[socket.socket]
    """None if this machine cannot try, which says nothing about the agent."""
    try:
        connection = socket.socket()
    except EnvironmentError:
        return None
    connection.setblocking(False)
    # The kernel holds back the last packet of the handshake, and then resets the connection. The task never sees it.
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_QUICKACK, 0)
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
    if connection.connect_ex((agent.address, port)) == errno.EINPROGRESS:
        return connection
    connection.close()
    return None


def probe(agents):
    # type: (List[Agent]) -> None
    """Connects to all agents at once."""
    poll = select.poll()
    waiting = {}  # type: Dict[int, Any]
    tried = set()  # type: Set[Agent]
    answered = set()  # type: Set[Agent]

    def collect(seconds):
        # type: (float) -> None
        for number, _ in poll.poll(seconds * 1000):
            poll.unregister(number)
            agent, port, connection = waiting.pop(number)
            if connection.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR) in ANSWERS:
                agent.answering_port = port
                answered.add(agent)
            connection.close()

    for agent in agents:
        for port in agent.ports_to_try():
            connection = start_connection(agent, port)
            if connection is not None:
                tried.add(agent)
                waiting[connection.fileno()] = agent, port, connection
                poll.register(connection, select.POLLOUT)
            collect(0)
    end = time.time() + ROUND_SECONDS
    while 0 < end - time.time() <= ROUND_SECONDS:
        collect(max(end - time.time(), 0))
    # On a busy machine, this thread can have been paused while the answers came.
    collect(0)
    for _, _, connection in waiting.values():
        connection.close()
    for agent in tried:
        agent.misses = 0 if agent in answered else agent.misses + 1


class SilentAgents(object):
    def __init__(self, on_change):
        # type: (Callable[[], None]) -> None
        self.on_change = on_change
        self.agents = {}  # type: Dict[str, Agent]
        self.hosts = frozenset()  # type: FrozenSet[str]

    def avoid(self, apps):
        # type: (List[Dict[str, Any]]) -> None
        """Removes the tasks on silent agents, and watches the agents of these applications from now on."""
        ports = {}  # type: Dict[str, Set[int]]
        for app in apps:
            for task in app["tasks"]:
                if task.get("host") and task.get("ports"):
                    ports.setdefault(task["host"], set()).update(task["ports"])
            # If none answers, the fault can be on this machine, and nothing is gained by refusing the requests.
            app["tasks"] = [task for task in app["tasks"] if task.get("host") not in self.hosts] or app["tasks"]
        agents = {host: self.agents.get(host) or Agent(host) for host in ports}
        for host, agent in agents.items():
            agent.ports = sorted(ports[host])
        self.agents = agents

    def watch(self):
        # type: () -> None
        while True:
            agents = list(self.agents.values())
            for agent in agents:
                agent.look_up()
            probe([agent for agent in agents if agent.address is not None])
            hosts = frozenset(agent.host for agent in agents if agent.misses >= MISSES)
            if hosts != self.hosts:
                self.hosts = hosts
                sys.stderr.write("agents that do not answer: %s\n" % (", ".join(sorted(hosts)) or "none"))
                self.on_change()
