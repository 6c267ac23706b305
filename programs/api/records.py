"""JSON files on a master that outlive a failed apply. All pools share them."""

import contextlib
import fcntl
import json
import os
from typing import Iterator

from programs.api.aliases import Json


@contextlib.contextmanager
def locked_record(path):
    # type: (str) -> Iterator[Json]
    """Saves the record unless the block raises an exception. An empty record has no file."""
    with open("/run/mesos-constructs-recovery.lock", "w") as lock_file:
        fcntl.flock(lock_file, fcntl.LOCK_EX)
        record = {}
        if os.path.exists(path):
            with open(path) as stream:
                record = json.load(stream)
        yield record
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
