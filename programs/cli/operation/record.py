"""Reads the record of the cluster's operation and the claims of deployments. With `write`, it first replaces that version of the record."""

import json
import sys
from typing import Any, Dict, List, Optional

from programs.cli.report import MAX_REPORTED, report
from programs.shared.lock_location import ensemble_url
from programs.shared.lock_znode import FREE_RECORD, LockZnode, object_in, with_lock_znode  # noqa: F401
from programs.shared.zookeeper_client import Znode  # noqa: F401

RETRY_SECONDS = 18
NO_VERSION = -1


class UnknownOutcome(Exception):
    """Nothing shows whether a write has happened."""


def version_of(znode):
    # type: (Optional[Znode]) -> int
    return NO_VERSION if znode is None else znode.version


class RecordWrite(object):
    """A write that can be repeated after a broken connection, because only one attempt can match the version."""

    def __init__(self, request):
        # type: (Dict[str, Any]) -> None
        self.version = request["version"]  # type: int
        self.record = request.get("record")  # type: Optional[Dict[str, Any]]
        self.unanswered_data = None  # type: Optional[bytes]
        self.is_written = False

    def attempt(self, lock):
        # type: (LockZnode) -> None
        if self.is_written:
            return
        znode = lock.read()
        if version_of(znode) == self.version:
            self.send(lock, znode)
        if not self.is_written and self.unanswered_data is not None:
            self.is_written = self.has_arrived(lock.read())

    def send(self, lock, znode):
        # type: (LockZnode, Optional[Znode]) -> None
        if self.record is not None:
            data = json.dumps(self.record, separators=(",", ":")).encode("ascii")
        else:
            data = FREE_RECORD if znode is None else znode.data
        earlier, self.unanswered_data = self.unanswered_data, data
        if znode is None:
            self.is_written = lock.create(data)
        else:
            self.is_written = lock.session.replace(lock.path, data, self.version)
        self.unanswered_data = earlier

    def has_arrived(self, znode):
        # type: (Optional[Znode]) -> bool
        """Only the next version shows whose write has won."""
        if znode is None or znode.version != self.version + 1:
            raise UnknownOutcome("ZooKeeper's answer to a write was lost, and the record has changed again since")
        return znode.data == self.unanswered_data


def live_claims(lock):
    # type: (LockZnode) -> List[Dict[str, Any]]
    claims = [object_in(znode.data) for _, znode in lock.claims() if lock.is_live(znode)]
    return [{key: claim[key] for key in ("host", "what", "since")} for claim in claims[:MAX_REPORTED]]


def exchange_record(lock, write):
    # type: (LockZnode, Optional[RecordWrite]) -> Dict[str, Any]
    if write is not None:
        write.attempt(lock)
        if write.is_written:
            # A later version would let the command overwrite a record that it has not seen.
            return {"version": write.version + 1, "age": 0, "isWritten": True, "claims": live_claims(lock)}
    znode = lock.read()
    return {
        "version": version_of(znode),
        "age": 0 if znode is None else int(lock.age_of(znode)),
        "record": {} if znode is None else object_in(znode.data),
        "isWritten": False,
        "claims": live_claims(lock),
    }


def main():
    # type: () -> None
    params = json.load(sys.stdin)
    url = ensemble_url(params["checks"], params["healthRecord"])
    write = RecordWrite(params["write"]) if "write" in params else None
    try:
        report(with_lock_znode(url, RETRY_SECONDS, lambda lock: exchange_record(lock, write)))
    except (EnvironmentError, UnknownOutcome) as error:
        report({"problem": str(error)})


if __name__ == "__main__":
    main()
