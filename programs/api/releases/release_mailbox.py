"""Passes the calls of `ReleaseClient` through ZooKeeper, because a voter without Marathon has no route or credentials to its API.

Each of Marathon's machines keeps a mailbox, which is an ephemeral child of the cluster's lock. A voter writes a question into it,
and the machine replaces the question with the answer. Every client of ZooKeeper can write both, so they are untrusted.
"""

import json
import time
from typing import List

from programs.api.aliases import Json
from programs.api.frameworks.local_marathons import MarathonAway, MarathonError
from programs.api.releases.release_client import ENDING_ACTIONS, ReleaseClient
from programs.shared.daemon_settings import ZooKeeperUrl  # noqa: F401
from programs.shared.lock_znode import FREE_RECORD, LockZnode, object_in, with_lock_znode  # noqa: F401
from programs.shared.zookeeper_client import EPHEMERAL_SEQUENTIAL

MAILBOX_NAME = "releases-%s-"
MAILBOX_PAUSE_SECONDS = 1
# A machine that is busy for longer loses its session, and opens a new mailbox.
MAILBOX_ANSWER_SECONDS = 12


def answer_to(question, client):
    # type: (Json, ReleaseClient) -> Json
    try:
        if question["action"] in ENDING_ACTIONS:
            client.end(question["action"], question.get("id", ""))
            return {"releases": []}
        return {"releases": client.releases()}
    except MarathonError as error:
        return {"error": "%s" % error}


def serve_mailbox(lock, key, client):
    # type: (LockZnode, str, ReleaseClient) -> None
    """Answers until the mailbox is gone, or the session fails."""
    if lock.read() is None:
        lock.create(FREE_RECORD)
    path = lock.session.create(lock.path + "/" + MAILBOX_NAME % key, b"", EPHEMERAL_SEQUENTIAL)

    while path is not None:
        znode = lock.session.get(path)
        if znode is None:
            return
        question = object_in(znode.data)
        if "action" in question:
            lock.session.replace(path, json.dumps(answer_to(question, client)).encode("ascii"), znode.version)
        time.sleep(MAILBOX_PAUSE_SECONDS)


def exchange_in_mailbox(lock, path, question):
    # type: (LockZnode, str, Json) -> Json
    """Only the next version of the znode is the answer. A later one belongs to a different voter."""
    before = lock.session.get(path)
    if before is None or not lock.session.replace(path, json.dumps(question).encode("ascii"), before.version):
        return {}

    end = time.time() + MAILBOX_ANSWER_SECONDS
    while time.time() < end:
        znode = lock.session.get(path)
        if znode is None or znode.version > before.version + 2:
            break
        if znode.version == before.version + 2:
            return object_in(znode.data)
        time.sleep(0.1)
    return {}


class MailboxClient(object):
    """A voter's side, with the methods of `ReleaseClient`."""

    def __init__(self, url, key):
        # type: (ZooKeeperUrl, str) -> None
        self.url = url
        self.key = key

    def releases(self):
        # type: () -> List[Json]
        return self._ask({"action": "list"})

    def end(self, action, deployment_id):
        # type: (str, str) -> None
        self._ask({"action": action, "id": deployment_id})

    def _ask(self, question):
        # type: (Json) -> List[Json]
        try:
            return with_lock_znode(self.url, 0, lambda lock: self._ask_each_machine(lock, question))
        except EnvironmentError as error:
            raise MarathonAway(str(error))

    def _mailboxes(self, lock):
        # type: (LockZnode) -> List[str]
        """The machines may be connecting again."""
        for _ in range(MAILBOX_ANSWER_SECONDS):
            names = [name for name in lock.session.children(lock.path) if name.startswith(MAILBOX_NAME % self.key)]
            if names:
                return names
            time.sleep(1)
        raise MarathonError("none of its machines reports releases to ZooKeeper")

    def _ask_each_machine(self, lock, question):
        # type: (LockZnode, Json) -> List[Json]
        reason = "none of its machines answers through ZooKeeper"
        # The newest comes first, because the mailbox of a broken session stays for some seconds.
        for name in reversed(self._mailboxes(lock)):
            answer = exchange_in_mailbox(lock, lock.path + "/" + name, question)
            if "releases" in answer:
                return answer["releases"]
            reason = answer.get("error", reason)
        raise MarathonAway(reason)
