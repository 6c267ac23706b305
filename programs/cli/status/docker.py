"""Whether the Docker engine of this machine can start containers. An agent accepts tasks even if it cannot."""

import os
import socket
from contextlib import closing
from typing import Optional

from programs.cli.status.restarts import main_process

DOCKER_SOCKET = "/run/docker.sock"
PING_SECONDS = 10


def docker_problem():
    # type: () -> Optional[str]
    # This comes first, because a connection would make systemd start the engine.
    if main_process("docker") is None:
        return "its service is not running"
    # daemon.json can name a different socket.
    if not os.path.exists(DOCKER_SOCKET):
        return None
    try:
        with closing(socket.socket(socket.AF_UNIX)) as connection:
            connection.settimeout(PING_SECONDS)
            connection.connect(DOCKER_SOCKET)
            connection.sendall(b"GET /_ping HTTP/1.0\r\n\r\n")
            answer = connection.recv(4096)
    except EnvironmentError as error:
        return "it does not answer (%s)" % error
    return None if answer.split()[1:2] == [b"200"] else "it answers with an error"
