"""The result of a program for a command, and concurrent requests."""

import base64
import json
import sys
import threading
import time
import zlib
from typing import Any, Callable, Dict, Iterable

# The limit of each list in a report.
MAX_REPORTED = 200


def report(value):
    # type: (Dict[str, Any]) -> None
    """Prints a value in compressed form, because Systems Manager returns at most 24,000 characters."""
    sys.stdout.write("report %s\n" % base64.b64encode(zlib.compress(json.dumps(value).encode("ascii"), 9)).decode("ascii"))


def in_parallel(function, items, seconds):
    # type: (Callable[[Any], Any], Iterable[Any], float) -> Dict[Any, Any]
    """Returns the results by item. Omits items that fail, or that are not done in time."""
    pending, end = list(items), time.time() + seconds
    results = {}  # type: Dict[Any, Any]

    def work():
        # type: () -> None
        while time.time() < end:
            try:
                item = pending.pop()
            except IndexError:
                return
            try:
                results[item] = function(item)
            except Exception:
                pass

    threads = [threading.Thread(target=work) for _ in range(min(len(pending), 64))]
    for thread in threads:
        thread.daemon = True
        thread.start()
    for thread in threads:
        thread.join(max(end - time.time(), 0))
    return dict(results)
