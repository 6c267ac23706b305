"""Records that follow the steps from one master to the next. With its own file alone, a master would miss what others did meanwhile.

A child of the lock's znode has a copy of the file, and the ID of the master that wrote it. That master keeps using its file, so an
operator can still delete the record there. All other masters use the copy.
"""

import binascii
import contextlib
import copy
import json
import os
import sys
import zlib
from typing import Any, Callable, Iterator, Optional

from programs.api.aliases import Json
from programs.api.frameworks.step import APPLY_AGAIN
from programs.api.masters.claiming_client import masters_ensemble
from programs.api.masters.mesos_client import announce
from programs.api.records import load_record, records_lock, save_record
from programs.shared.lock_znode import FREE_RECORD, LockDenied, LockZnode, object_in, with_lock_znode  # noqa: F401
from programs.shared.zookeeper_client import MAX_PACKET_BYTES, Znode  # noqa: F401

# A new machine can have the host name of a master, but not its files.
WRITER_RECORD = "/var/lib/mesos-constructs/record-writer.json"
ENSEMBLE_SECONDS = 120


def writer_id():
    # type: () -> str
    if not os.path.exists(WRITER_RECORD):
        save_record(WRITER_RECORD, {"id": binascii.hexlify(os.urandom(8)).decode("ascii")})
    return load_record(WRITER_RECORD)["id"]


def copy_in(znode):
    # type: (Optional[Znode]) -> Json
    """Every client of ZooKeeper can write the znode, so anything but a record counts as no copy."""
    try:
        content = object_in(zlib.decompressobj().decompress(znode.data, MAX_PACKET_BYTES)) if znode else {}
    except zlib.error:
        return {}
    record = content.get("record")
    return content if isinstance(record, dict) and all(isinstance(each, dict) for each in record.values()) else {}


class SharedRecord(object):
    def __init__(self, params, path):
        # type: (Json, str) -> None
        self.params = params
        self.path = path
        self.url = masters_ensemble(params["masters"])
        # Clusters can share an ensemble.
        self.name = "/" + os.path.basename(path) + self.url.path.rstrip("/").replace("/", ":")

    def load(self):
        # type: () -> Json
        return self._with_copy(lambda lock: self._newest(copy_in(self._znode(lock))))

    def save(self, before, after):
        # type: (Json, Json) -> None
        self._with_copy(lambda lock: self._write(lock, before, after))

    def _znode(self, lock):
        # type: (Optional[LockZnode]) -> Optional[Znode]
        return lock.session.get(lock.path + self.name) if lock else None

    def _newest(self, stored):
        # type: (Json) -> Json
        return stored["record"] if stored and stored.get("writer") != writer_id() else load_record(self.path)

    def _write(self, lock, before, after):
        # type: (Optional[LockZnode], Json, Json) -> None
        """Writes only the changed entries, because a different master can run a step for a different pool."""
        znode = self._znode(lock)
        stored = copy_in(znode)
        record = {key: entry for key, entry in self._newest(stored).items() if key in after or key not in before}
        record.update((key, entry) for key, entry in after.items() if entry != before.get(key))
        # The file comes first, because it counts as soon as the copy names this master.
        save_record(self.path, record)
        if lock is None or not (record or stored):
            return
        content = {"writer": writer_id(), "record": record}
        if content == stored:
            return
        if lock.read() is None:
            lock.create(FREE_RECORD)
        # Uncompressed, the entries of some thousand agents would exceed a znode's limit.
        path, data = lock.path + self.name, zlib.compress(json.dumps(content).encode("ascii"))
        if not (lock.session.replace(path, data, znode.version) if znode else lock.session.create(path, data)):
            raise IOError("a different master keeps changing it")

    def _with_copy(self, act):
        # type: (Callable[[Optional[LockZnode]], Any]) -> Any
        """Without ZooKeeper, there is only one master. If it denies the lock, the step's claim prints a warning."""
        try:
            return with_lock_znode(self.url, ENSEMBLE_SECONDS, act) if self.url.servers else act(None)
        except LockDenied:
            return act(None)
        except EnvironmentError as error:
            announce(
                "cannot tell which agents need a drain, because the masters' record %s was unavailable for %d seconds: %s; "
                "repair ZooKeeper or this master, and %s"
                % (os.path.basename(self.path), ENSEMBLE_SECONDS, error, self.params.get("again", APPLY_AGAIN)),
                sys.stderr,
            )
            sys.exit(1)


@contextlib.contextmanager
def shared_record(params, path):
    # type: (Json, str) -> Iterator[Json]
    """Like `locked_record`. It ends the program if ZooKeeper does not answer."""
    shared = SharedRecord(params, path)
    with records_lock():
        record = shared.load()
        before = copy.deepcopy(record)
        yield record
        shared.save(before, record)
