"""A deployment's side of the cluster's lock.

A step writes its claim and then reads the record of the operation. A command writes the record and then lists the claims. So one of them
always sees the other.
"""

import json
import re
import time
from typing import Any, Callable, Dict, List, Optional

from programs.shared.daemon_settings import TEXT_TYPES, ZooKeeperUrl  # noqa: F401
from programs.shared.lock_znode import CLAIM_PREFIX, FREE_RECORD, LockZnode, object_in, with_lock_znode  # noqa: F401
from programs.shared.reminders import pause

# A running command rewrites the record much more often.
HOLDER_SECONDS = 90
# Long enough for the lock of a killed command to expire.
CLAIM_WAIT_SECONDS = 120
CLAIM_PAUSE_SECONDS = 5
# Long enough for an election of ZooKeeper.
ELECTION_SECONDS = 10


class ClusterBusy(Exception):
    """A command holds the cluster's lock. The text ends with a fix that the caller completes."""


def field_of(parent, key, kind):
    # type: (Dict[str, Any], str, Any) -> Any
    """A value of the wrong type counts as an empty one."""
    value = parent.get(key)
    return value if isinstance(value, kind) else kind()


def printable(value):
    # type: (Any) -> str
    return str(re.sub("[^ -~]", "?", value)[:200]) if isinstance(value, TEXT_TYPES) else "unknown"


def describe_run(run):
    # type: (Dict[str, Any]) -> str
    try:
        since = time.strftime("%Y-%m-%d %H:%M UTC", time.gmtime(run["since"] + 0))
    except (KeyError, TypeError, ValueError, OverflowError, EnvironmentError):
        since = "an unknown time"
    return "`%s`, which %s started at %s," % (printable(run.get("command")), printable(run.get("by")), since)


class OperationRecord(object):
    def __init__(self, record, age):
        # type: (Dict[str, Any], float) -> None
        self.holder = field_of(record, "holder", dict) if age < HOLDER_SECONDS else {}
        self.operation = field_of(record, "operation", dict)
        entries = [each for each in field_of(self.operation, "step", list) if isinstance(each, dict)]
        self.step = [each for each in entries if isinstance(each.get("machine"), TEXT_TYPES)]
        self.drained = field_of(self.operation, "drained", list)

    def owns(self, fqdn):
        # type: (str) -> bool
        """Whether only the operation may reactivate an agent."""
        return fqdn in self.drained

    def unfinished_voters(self):
        # type: () -> List[str]
        return [each["machine"] for each in self.step if each.get("isVoter")]

    def agents_in_the_way(self, fqdns):
        # type: (List[str]) -> List[str]
        """The machines that keep a deployment from draining these agents. The operation would reactivate its own agents during their update.

        The record does not name services, so every other machine of the step counts unless it votes.
        """
        others = [each["machine"] for each in self.step if not each.get("isVoter") and each["machine"] not in fqdns]
        return sorted(set(others + [name for name in self.drained if isinstance(name, TEXT_TYPES)]))

    def obstacle(self, unfinished):
        # type: (List[str]) -> Optional[str]
        """Why a step must wait. `unfinished` has the machines of the operation's step that are in its way."""
        if self.holder.get("allowsUpdates") is True:
            return None
        if self.holder:
            return "%s holds the cluster's lock; wait until it has finished" % describe_run(self.holder)
        if unfinished:
            return "%s has stopped in a step on %s; run it again to finish it, or with --give-up" % (
                describe_run(self.operation),
                ", ".join(printable(name) for name in unfinished[:10]),
            )
        return None


class DeploymentClaim(object):
    """`content` has the `host`, `what` the step does, and the `seconds` of its lease."""

    def __init__(self, url, name, content):
        # type: (ZooKeeperUrl, str, Dict[str, Any]) -> None
        self.url = url
        self.name = CLAIM_PREFIX + name
        self.data = json.dumps(dict(content, since=int(time.time()))).encode("ascii")

    def write(self, retry_seconds=ELECTION_SECONDS):
        # type: (float) -> OperationRecord
        """Creates or renews the claim, and returns the record as it is afterwards. Raises EnvironmentError if ZooKeeper fails."""
        return with_lock_znode(self.url, retry_seconds, self._write_and_read)

    def take(self, unfinished_in, on_wait):
        # type: (Callable[[OperationRecord], List[str]], Callable[[str], None]) -> OperationRecord
        """Waits until no command is in the way. Meanwhile, there is no claim, which would stop that command."""
        end, logged = time.time() + CLAIM_WAIT_SECONDS, None
        while True:
            try:
                record = self.write()
            except EnvironmentError:
                # The command may have stopped a member of ZooKeeper just now.
                if logged is None:
                    raise
                obstacle = logged  # type: Optional[str]
            else:
                obstacle = record.obstacle(unfinished_in(record))
                if obstacle is None:
                    return record
                self.release()
            if time.time() > end:
                raise ClusterBusy(obstacle)
            if obstacle != logged:
                on_wait("waiting up to %d seconds for a command: %s" % (CLAIM_WAIT_SECONDS, obstacle))
            logged = obstacle
            pause(CLAIM_PAUSE_SECONDS, str(obstacle), on_wait)

    def release(self):
        # type: () -> None
        try:
            with_lock_znode(self.url, ELECTION_SECONDS, lambda lock: lock.session.delete(lock.path + "/" + self.name))
        except EnvironmentError:
            # Its lease ends it.
            pass

    def _write_and_read(self, lock):
        # type: (LockZnode) -> OperationRecord
        if lock.read() is None:
            lock.create(FREE_RECORD)
        for path, claim in lock.claims():
            if not lock.is_live(claim):
                lock.session.delete(path, claim.version)
        path = lock.path + "/" + self.name
        if not lock.session.replace(path, self.data):
            lock.session.create(path, self.data)
        znode = lock.read()
        return OperationRecord({}, 0) if znode is None else OperationRecord(object_in(znode.data), lock.age_of(znode))
