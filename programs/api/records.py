"""JSON files on a master that outlive a failed apply. All pools share them."""

import contextlib
import fcntl
import json
import os
from typing import Iterator

from programs.api.aliases import Json


@contextlib.contextmanager
def records_lock():
    # type: () -> Iterator[None]
    with open("/run/mesos-constructs-recovery.lock", "w") as lock_file:
        fcntl.flock(lock_file, fcntl.LOCK_EX)
        yield


def load_record(path):
    # type: (str) -> Json
    if not os.path.exists(path):
        return {}
    with open(path) as stream:
        return json.load(stream)


def save_record(path, record):
    # type: (str, Json) -> None
    """An empty record has no file."""
    if record:
        if not os.path.isdir(os.path.dirname(path)):
            os.makedirs(os.path.dirname(path))
        with open(path + ".new", "w") as stream:
            json.dump(record, stream)
            stream.flush()
            os.fsync(stream.fileno())
        os.rename(path + ".new", path)
    elif os.path.exists(path):
        os.remove(path)


@contextlib.contextmanager
def locked_record(path):
    # type: (str) -> Iterator[Json]
    """Saves the record unless the block raises an exception."""
    with records_lock():
        record = load_record(path)
        yield record
        save_record(path, record)
