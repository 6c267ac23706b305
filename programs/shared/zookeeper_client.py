"""A client for the part of ZooKeeper's protocol that is the same from 3.4 to 3.9. The machines have no client library."""

import socket
import struct
import threading
import time
from collections import namedtuple
from typing import Dict, List, Optional, Tuple

from programs.shared.daemon_settings import ZooKeeperUrl  # noqa: F401

ZK_CREATE, ZK_DELETE, ZK_GET_DATA, ZK_SET_DATA, ZK_GET_CHILDREN, ZK_SYNC, ZK_ADD_AUTH, ZK_CLOSE = 1, 2, 4, 5, 8, 9, 100, -11
AUTH_XID = -4
NO_NODE, NO_AUTH, BAD_VERSION, NODE_EXISTS = -101, -102, -103, -110
PERSISTENT, EPHEMERAL_SEQUENTIAL = 0, 3
ALL_PERMISSIONS = 31
SESSION_MILLISECONDS = 10000
ZK_ANSWER_SECONDS = 4
# ZooKeeper's own limit is 1 MB. A larger size comes from a different kind of server.
MAX_PACKET_BYTES = 1 << 24

# `modified` is in seconds, by the clock of ZooKeeper's leader.
Znode = namedtuple("Znode", ["data", "version", "modified"])


class ZooKeeperRefusal(IOError):
    """The server has answered with an error. After any other EnvironmentError, a write can have happened."""

    def __init__(self, code):
        # type: (int) -> None
        IOError.__init__(self, "ZooKeeper refuses access to a znode, with error %d" % code)
        self.code = code


def zk_buffer(data):
    # type: (bytes) -> bytes
    return struct.pack(">i", len(data)) + data


def zk_text(text):
    # type: (str) -> bytes
    return zk_buffer(text.encode("utf-8"))


def zk_numbers(layout, data):
    # type: (str, bytes) -> Tuple[int, ...]
    try:
        return struct.unpack_from(layout, data)
    except struct.error:
        raise IOError("the answer is not from ZooKeeper")


def split_buffer(data):
    # type: (bytes) -> Tuple[bytes, bytes]
    """Returns the first buffer, and the data after it."""
    end = 4 + max(0, zk_numbers(">i", data)[0])
    return data[4:end], data[end:]


class ZooKeeperSession(object):
    """A server grants a session only while its ensemble has a quorum. Every failure is an EnvironmentError."""

    def __init__(self, server, login):
        # type: (Tuple[str, int], str) -> None
        self.connection = socket.create_connection(server, ZK_ANSWER_SECONDS)
        self.last_xid = 0
        self.exchange(struct.pack(">iqiqi16s", 0, 0, SESSION_MILLISECONDS, 0, 16, b""))
        if login:
            self.exchange(struct.pack(">iii", AUTH_XID, ZK_ADD_AUTH, 0) + zk_text("digest") + zk_text(login))

    def exchange(self, request):
        # type: (bytes) -> bytes
        try:
            self.connection.sendall(zk_buffer(request))
            size = zk_numbers(">I", self.receive(4))[0]
            if size > MAX_PACKET_BYTES:
                raise IOError("the answer is not from ZooKeeper")
            return self.receive(size)
        except EnvironmentError:
            # A late answer must not pass for the answer to the next request.
            self.connection.close()
            raise

    def receive(self, size):
        # type: (int) -> bytes
        data = b""
        while len(data) < size:
            part = self.connection.recv(min(size - len(data), 65536))
            if not part:
                raise IOError("ZooKeeper closed the connection")
            data += part
        return data

    def call(self, operation, path, arguments=b"", expected_errors=()):
        # type: (int, str, bytes, Tuple[int, ...]) -> Optional[bytes]
        """Returns None after an expected error."""
        self.last_xid += 1
        reply = self.exchange(struct.pack(">ii", self.last_xid, operation) + zk_text(path) + arguments)
        error = zk_numbers(">iqi", reply)[2]
        if error in expected_errors:
            return None
        if error != 0:
            raise ZooKeeperRefusal(error)
        return reply[16:]

    def sync(self):
        # type: () -> None
        """Waits until the server has all writes. A follower can be behind its leader."""
        self.call(ZK_SYNC, "/")

    def get(self, path):
        # type: (str) -> Optional[Znode]
        reply = self.call(ZK_GET_DATA, path, b"\0", (NO_NODE,))
        if reply is None:
            return None
        data, stat = split_buffer(reply)
        modified, version = zk_numbers(">qqqqi", stat)[3:]
        return Znode(data, version, modified / 1000.0)

    def children(self, path):
        # type: (str) -> List[str]
        """Empty for a znode that does not exist."""
        rest = (self.call(ZK_GET_CHILDREN, path, b"\0", (NO_NODE,)) or b"")[4:]
        names = []
        while rest:
            name, rest = split_buffer(rest)
            names.append(name.decode("utf-8", "replace"))
        return sorted(names)

    def create(self, path, data, mode=PERSISTENT):
        # type: (str, bytes, int) -> Optional[str]
        """Creates a znode that everybody can change. Returns its path, or None if it exists."""
        acl = struct.pack(">ii", 1, ALL_PERMISSIONS) + zk_text("world") + zk_text("anyone")
        reply = self.call(ZK_CREATE, path, zk_buffer(data) + acl + struct.pack(">i", mode), (NODE_EXISTS,))
        return None if reply is None else split_buffer(reply)[0].decode("utf-8", "replace")

    def replace(self, path, data, version=-1):
        # type: (str, bytes, int) -> bool
        """Returns False if the znode is missing, or has a different version. -1 matches every version."""
        return self.call(ZK_SET_DATA, path, zk_buffer(data) + struct.pack(">i", version), (NO_NODE, BAD_VERSION)) is not None

    def delete(self, path, version=-1):
        # type: (str, int) -> None
        self.call(ZK_DELETE, path, struct.pack(">i", version), (NO_NODE, BAD_VERSION))

    def close(self):
        # type: () -> None
        try:
            self.exchange(struct.pack(">ii", self.last_xid + 1, ZK_CLOSE))
        except EnvironmentError:
            pass
        self.connection.close()


def open_session(url):
    # type: (ZooKeeperUrl) -> ZooKeeperSession
    """A session with the first server that serves. A server that hangs delays the next one by only a second."""
    sessions = []  # type: List[ZooKeeperSession]
    failures = {}  # type: Dict[Tuple[str, int], str]

    def connect(server):
        # type: (Tuple[str, int]) -> None
        try:
            sessions.append(ZooKeeperSession(server, url.login))
        except (EnvironmentError, UnicodeError) as error:
            failures[server] = getattr(error, "strerror", None) or str(error)

    threads = []
    for server in url.servers:
        thread = threading.Thread(target=connect, args=(server,))
        thread.daemon = True
        thread.start()
        thread.join(1)
        threads.append(thread)
        if sessions:
            break
    # The time limit of a socket does not cover the resolver.
    end = time.time() + ZK_ANSWER_SECONDS
    for thread in threads:
        while thread.is_alive() and not sessions and time.time() < end:
            thread.join(0.05)
    if not sessions:
        causes = ["%s: %s" % (server[0], failures.get(server, "timed out")) for server in url.servers]
        raise IOError("no member of ZooKeeper accepts a session (%s)" % "; ".join(causes))
    return sessions[0]
