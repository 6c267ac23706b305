"""Keeps a waiting program from being silent."""

import time
from typing import Any, Callable, List

# Systems Manager adds the time until its next request for output.
REMINDER_SECONDS = 30

last_reminder = []  # type: List[float]


def pause(seconds, reason, report):
    # type: (float, str, Callable[[str], Any]) -> None
    """Sleeps between two attempts. Twice a minute, it also reports why the last attempt has failed."""
    now = time.time()
    if not last_reminder:
        last_reminder.append(now)
    elif now - last_reminder[0] >= REMINDER_SECONDS:
        last_reminder[0] = now
        report("still waiting: " + reason)
    time.sleep(seconds)
