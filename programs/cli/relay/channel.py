"""The connection between a command and its relay: lines of JSON in both directions."""

import hashlib
import json
import os
import select
import socket
import sys
import threading
import time
from typing import Any, Dict, Optional

SECONDS_TO_CONNECT = 120


class Channel(object):
    def __init__(self, source, sink):
        # type: (int, int) -> None
        self.source = source
        self.sink = sink
        self.unread = b""
        self.lock = threading.Lock()

    def read_line(self, seconds):
        # type: (float) -> Optional[bytes]
        """Returns None at the end of the input, and after that many seconds of silence."""
        parts = [self.unread]
        while b"\n" not in parts[-1]:
            try:
                parts.append(os.read(self.source, 65536) if select.select([self.source], [], [], seconds)[0] else b"")
            except EnvironmentError:
                return None
            if not parts[-1]:
                return None
        line, self.unread = b"".join(parts).split(b"\n", 1)
        return line

    def write(self, message):
        # type: (Dict[str, Any]) -> None
        data = json.dumps(message).encode("ascii") + b"\n"
        with self.lock:
            while data:
                data = data[os.write(self.sink, data) :]


def sends_key(connection, digest):
    # type: (socket.socket, str) -> bool
    """Whether a client begins with the 64 characters that have this SHA-256 digest."""
    connection.settimeout(20)
    key = b""
    try:
        while len(key) < 64:
            part = connection.recv(64 - len(key))
            if not part:
                return False
            key += part
    except EnvironmentError:
        return False
    connection.settimeout(None)
    return hashlib.sha256(key).hexdigest() == digest


def leave_run_command():
    # type: () -> None
    """Continues in the background, so that Run Command returns."""
    if os.fork():
        os._exit(0)
    os.setsid()
    nothing = os.open(os.devnull, os.O_RDWR)
    for descriptor in range(3):
        os.dup2(nothing, descriptor)


def session_channel(digest):
    # type: (str) -> Channel
    """Prints a port, and waits there for a session of Systems Manager.

    Every process of the machine can connect, so the client must know a key. Run Command stores only the key's digest.
    """
    server = socket.socket()
    server.bind(("127.0.0.1", 0))
    server.listen(8)
    sys.stdout.write("port %d\n" % server.getsockname()[1])
    sys.stdout.flush()
    leave_run_command()
    end = time.time() + SECONDS_TO_CONNECT
    while time.time() < end and select.select([server], [], [], max(end - time.time(), 0))[0]:
        connection = server.accept()[0]
        if sends_key(connection, digest):
            server.close()
            descriptor = os.dup(connection.fileno())
            return Channel(descriptor, descriptor)
        connection.close()
    sys.exit(1)
