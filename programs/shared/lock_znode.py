"""The znode that is the record of a command's operation and the cluster's lock. Its children are the claims of deployments.

Every client of ZooKeeper can change them, so their content is untrusted.
"""

import json
import time
from typing import Any, Callable, Dict, List, Optional, Tuple

from programs.shared.daemon_settings import TEXT_TYPES, ZooKeeperUrl  # noqa: F401
from programs.shared.zookeeper_client import (  # noqa: F401
    EPHEMERAL_SEQUENTIAL,
    NO_AUTH,
    Znode,
    ZooKeeperRefusal,
    ZooKeeperSession,
    open_session,
)

LOCK_NAME = "/mesos-constructs"
CLAIM_PREFIX = "claim-"
FREE_RECORD = b"{}"
MAX_SEARCHED_ZNODES = 100


class LockDenied(IOError):
    """ZooKeeper serves, but its ACLs do not allow the lock."""


def object_in(data):
    # type: (bytes) -> Dict[str, Any]
    """Anything but a JSON object counts as an empty one."""
    try:
        value = json.loads(data.decode("utf-8"))
        # Python also reads NaN and Infinity.
        json.dumps(value, allow_nan=False)
    except (ValueError, RuntimeError):
        return {}
    return value if isinstance(value, dict) else {}


def is_claim(claim):
    # type: (Dict[str, Any]) -> bool
    has_texts = all(isinstance(claim.get(key), TEXT_TYPES) for key in ("host", "what"))
    return has_texts and all(isinstance(claim.get(key), (int, float)) for key in ("since", "seconds"))


class LockZnode(object):
    """It is at the root. If the root's ACL denies that, it is below the masters' znode, where Mesos ignores names without a number."""

    def __init__(self, session, masters_path):
        # type: (ZooKeeperSession, str) -> None
        self.session = session
        self.masters_path = masters_path.rstrip("/")
        self.clock_offset = None  # type: Optional[float]
        session.sync()
        self.path = self.find()

    def exists_below(self, parent):
        # type: (str) -> bool
        try:
            return self.session.get(parent + LOCK_NAME) is not None
        except ZooKeeperRefusal as refusal:
            if refusal.code != NO_AUTH:
                raise
            return False

    def find(self):
        # type: () -> str
        if self.masters_path:
            parents = [self.masters_path]
        elif self.exists_below(""):
            parents = []
        else:
            # A machine without a master does not know the masters' znode.
            parents = ["/" + name for name in self.session.children("/")[:MAX_SEARCHED_ZNODES]]
        return next((parent for parent in parents if self.exists_below(parent)), "") + LOCK_NAME

    def read(self):
        # type: () -> Optional[Znode]
        return self.session.get(self.path)

    def create(self, data):
        # type: (bytes) -> bool
        """Returns False if it exists."""
        try:
            return self.session.create(self.path, data) is not None
        except ZooKeeperRefusal as refusal:
            if refusal.code != NO_AUTH or self.path == self.masters_path + LOCK_NAME:
                raise
        self.path = self.masters_path + LOCK_NAME
        return self.create(data)

    def age_of(self, znode):
        # type: (Znode) -> float
        """Uses ZooKeeper's clock. If this machine's clock were ahead, a running command would look dead."""
        if self.clock_offset is None:
            path = self.session.create(self.path + "/clock-", b"", EPHEMERAL_SEQUENTIAL)
            clock = self.session.get(path) if path else None
            if clock is None:
                raise IOError("cannot read ZooKeeper's clock")
            self.clock_offset = clock.modified - time.time()
        return max(time.time() + self.clock_offset - znode.modified, 0)

    def claims(self):
        # type: () -> List[Tuple[str, Znode]]
        """The path and the znode of each claim, live or not."""
        paths = [self.path + "/" + name for name in self.session.children(self.path) if name.startswith(CLAIM_PREFIX)]
        found = [(path, self.session.get(path)) for path in paths]
        return [(path, znode) for path, znode in found if znode is not None]

    def is_live(self, claim_znode):
        # type: (Znode) -> bool
        claim = object_in(claim_znode.data)
        return is_claim(claim) and self.age_of(claim_znode) < claim["seconds"]


def with_lock_znode(url, seconds, act):
    # type: (ZooKeeperUrl, float, Callable[[LockZnode], Any]) -> Any
    """Repeats an action in a new session until it succeeds, which outlasts an election. Raises the last EnvironmentError."""
    if not url.servers:
        raise IOError("this machine has neither a member of ZooKeeper nor a master with a zk:// URL")
    end = time.time() + seconds
    while True:
        try:
            session = open_session(url)
            try:
                return act(LockZnode(session, url.path))
            finally:
                session.close()
        except EnvironmentError as error:
            if isinstance(error, ZooKeeperRefusal) and error.code == NO_AUTH:
                raise LockDenied("ZooKeeper denies access to the znode %s; create it with the ACL world:anyone:cdrwa" % LOCK_NAME)
            if time.time() >= end:
                raise
        time.sleep(1)
