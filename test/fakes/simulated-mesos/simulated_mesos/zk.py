"""ZooKeeper: URLs, the masters' election and its observers, the replicas of the log."""
import json
import socket
import threading

from . import log
from .errors import FlagError


class ZkUrl:
    """zk://[user:password@]host:port,.../path - everything after the first / behind the hosts is the path."""

    def __init__(self, text):
        text = text.strip()
        if not text.startswith("zk://"):
            raise FlagError(f"'{text}' does not start with zk://")
        rest = text[5:]
        hosts, sign, path = rest.partition("/")
        self.path = "/" + path if sign else "/"
        while self.path.endswith("/") and len(self.path) > 1:
            self.path = self.path[:-1]
        self.login = None
        if "@" in hosts:
            self.login, _, hosts = hosts.rpartition("@")
            if ":" not in self.login:
                self.login += ":"
        self.hosts = hosts

    def problem(self):
        """Why the ZooKeeper client itself cannot start, or None; the real daemon hangs and retries for ever."""
        unknown, parts = "", self.hosts.split(",")
        for part in parts:
            host, _, port = part.strip().rpartition(":")
            if not host or not port.isdigit():
                return f"'{part}' is not host:port"
            try:
                socket.getaddrinfo(host, int(port))
                parts = []
            except socket.gaierror as error:
                unknown = f"cannot resolve '{host}': {error.strerror}"
                if error.errno == socket.EAI_AGAIN:  # a name that does not exist is skipped, a name server that fails is not
                    return unknown
        return unknown if parts else None


class Group:
    """A session that survives reconnects; `lost` is called once when it is gone."""

    def __init__(self, url, timeout, lost):
        from kazoo.client import KazooClient, KazooState
        from kazoo.security import make_acl, make_digest_acl
        self.url, self.timeout, self._lost, self._timer = url, timeout, lost, None
        auth = [("digest", url.login)] if url.login else None
        acl = None
        if url.login:
            user, _, password = url.login.partition(":")
            acl = [make_digest_acl(user, password, all=True), make_acl("world", "anyone", read=True)]
        hosts = ",".join(part.strip() for part in url.hosts.split(","))
        self.client = KazooClient(hosts=hosts, timeout=timeout, auth_data=auth, default_acl=acl,
                                  connection_retry={"max_tries": -1, "delay": 0.1, "max_delay": 1})
        self.state = KazooState
        self.client.add_listener(self._changed)
        self.client.start_async()

    def _changed(self, state):
        if self._timer:
            self._timer.cancel()
            self._timer = None
        if state == self.state.SUSPENDED:
            self._timer = threading.Timer(self.timeout, self._lost)
            self._timer.daemon = True
            self._timer.start()
        elif state == self.state.LOST:
            self._lost()

    def connected(self):
        return self.client.connected


class Masters:
    """Election below the path: the lowest json.info_ node leads."""

    def __init__(self, url, timeout, changed, lost, mine=None, replica=None):
        self.changed, self.mine, self.replica, self.path = changed, mine, replica, url.path
        self.leader, self.node, self._nodes, self._wanted = None, None, [], threading.Event()
        self.group = Group(url, timeout, lost)
        threading.Thread(target=self._run, daemon=True).start()
        self.group.client.add_listener(lambda state: self._wanted.set())

    def _run(self):
        from kazoo.exceptions import KazooException, NodeExistsError
        client = self.group.client
        while True:
            try:
                if client.connected:
                    if self.mine and self.node is None:
                        client.ensure_path(self.path)
                        if self.replica:
                            client.ensure_path(self.path + "/log_replicas")
                            client.create(self.path + "/log_replicas/", self.replica.encode(), ephemeral=True, sequence=True)
                        self.node = client.create(self.path + "/json.info_", json.dumps(self.mine).encode(), ephemeral=True, sequence=True)
                    self._look(client)
                    self._wanted.wait(2)
                else:
                    self._wanted.wait(0.2)
            except (KazooException, NodeExistsError) as error:
                log.warning(f"ZooKeeper at {self.group.url.hosts}: {type(error).__name__} {error}; retrying")
                self._wanted.wait(1)
            self._wanted.clear()

    def _look(self, client):
        from kazoo.exceptions import NoNodeError
        try:
            children = client.get_children(self.path, watch=lambda event: self._wanted.set())
        except NoNodeError:
            children = []
        nodes = sorted(name for name in children if name.startswith("json.info_"))
        leader = None
        for name in nodes:
            try:
                leader = json.loads(client.get(f"{self.path}/{name}")[0])
                break
            except (NoNodeError, ValueError):
                continue
        self._nodes = nodes
        if (leader or {}).get("id") != (self.leader or {}).get("id"):
            self.leader = leader
            self.changed(leader)

    def left_together(self):
        """Whether one transaction has removed a master's two znodes, as at the end of its session."""
        election, replicas = (self.group.client.exists(self.path + below) for below in ("", "/log_replicas"))
        return replicas is not None and election.pzxid == replicas.pzxid

    def replicas(self):
        """Addresses (ip, port) of all log replicas."""
        from kazoo.exceptions import KazooException
        client, found = self.group.client, []
        try:
            for name in client.get_children(self.path + "/log_replicas"):
                where = client.get(f"{self.path}/log_replicas/{name}")[0].decode().rpartition("@")[2]
                host, _, port = where.rpartition(":")
                found.append((host, int(port)))
        except (KazooException, ValueError):
            pass
        return found
