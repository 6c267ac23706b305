"""Lists the masters and frameworks that have registered in ZooKeeper. The machines have no client library, and this one can only read."""

import json
import socket
import struct
from typing import Any, Dict, List, Tuple

from programs.cli.adopt.host import decoded
from programs.shared.daemon_settings import ZooKeeperUrl, address_of_pid  # noqa: F401
from programs.update.probes import exchange

GET_DATA, GET_CHILDREN, ADD_AUTH, CLOSE_SESSION = 4, 8, 100, -11
AUTH_XID = -4
NO_NODE = -101
MAX_TOP_ZNODES = 100


def zk_buffer(text):
    # type: (str) -> bytes
    data = text.encode("utf-8")
    return struct.pack(">i", len(data)) + data


class Znodes(object):
    """A session with the first server that serves. Every failure is an EnvironmentError."""

    def __init__(self, url):
        # type: (ZooKeeperUrl) -> None
        for server in url.servers:
            try:
                self.connection = socket.create_connection(server, 3)
                self.exchange(struct.pack(">iqiqi16s", 0, 0, 10000, 0, 16, b""))
                break
            except (EnvironmentError, UnicodeError):
                continue
        else:
            raise IOError("no member of ZooKeeper accepts a session")
        if url.login:
            self.exchange(struct.pack(">iii", AUTH_XID, ADD_AUTH, 0) + zk_buffer("digest") + zk_buffer(url.login))

    def exchange(self, request):
        # type: (bytes) -> bytes
        self.connection.sendall(struct.pack(">i", len(request)) + request)
        return self.receive(struct.unpack(">I", self.receive(4))[0])

    def receive(self, size):
        # type: (int) -> bytes
        data = b""
        while len(data) < size:
            part = self.connection.recv(min(size - len(data), 65536))
            if not part:
                raise IOError("ZooKeeper closed the connection")
            data += part
        return data

    def read(self, operation, path):
        # type: (int, str) -> bytes
        """Empty for a znode that does not exist."""
        reply = self.exchange(struct.pack(">ii", 1, operation) + zk_buffer(path) + b"\0")
        error = struct.unpack(">i", reply[12:16])[0]
        if error not in (0, NO_NODE):
            raise IOError("ZooKeeper refuses to read a znode, with error %d" % error)
        return reply[16:]

    def children(self, path):
        # type: (str) -> List[str]
        rest, names = self.read(GET_CHILDREN, path)[4:], []
        while rest:
            end = 4 + struct.unpack(">I", rest[:4])[0]
            names.append(decoded(rest[4:end]))
            rest = rest[end:]
        return sorted(names)

    def content(self, path):
        # type: (str) -> str
        reply = self.read(GET_DATA, path)
        return decoded(reply[4 : 4 + max(0, struct.unpack(">i", reply[:4])[0])]) if reply else ""

    def close(self):
        # type: () -> None
        try:
            self.exchange(struct.pack(">ii", 1, CLOSE_SESSION))
        except EnvironmentError:
            pass
        self.connection.close()

    def masters(self, path):
        # type: (str) -> List[Dict[str, str]]
        names = [name for name in self.children(path) if name.startswith("json.info_")]
        infos = [json.loads(self.content(path + "/" + name) or "{}") for name in names]
        return [{"name": info.get("hostname"), "address": address_of_pid(info.get("pid", ""))} for info in infos if info]

    def candidates(self, path):
        # type: (str) -> List[str]
        """The hosts in the election of a Marathon or a Metronome."""
        election = path + "/leader-curator"
        hosts = [self.content(election + "/" + name).rpartition(":")[0] for name in self.children(election)]
        return [host for host in hosts if host]

    def at_top(self, read):
        # type: (Any) -> List[Tuple[str, Any]]
        """What `masters` or `candidates` finds below each znode at the top. Other software can keep its znodes private."""
        found = []
        for name in self.children("/")[:MAX_TOP_ZNODES]:
            try:
                found.append(("/" + name, read("/" + name)))
            except (EnvironmentError, ValueError):
                continue
        return [(path, result) for path, result in found if result]


def four_letter_word(address, port, word):
    # type: (str, int, str) -> str
    try:
        return decoded(exchange(address, port, word.encode("ascii")))
    except EnvironmentError:
        return ""
