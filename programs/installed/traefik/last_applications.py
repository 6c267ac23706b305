"""Marathon's last list of applications, for the time in which it does not answer.

The loss of a zone can take agents and Marathon's leader at once. Traefik must avoid those agents without waiting for an election.
"""

import sys
import threading
from typing import Callable, Dict, Optional

from programs.installed.background import in_background
from programs.installed.traefik.marathon_instances import MarathonInstances

# How long a request waits for Marathon if the last list would also do.
PATIENCE_SECONDS = 0.5


class Reading(object):
    """One request to Marathon."""

    def __init__(self, number, path, headers):
        # type: (int, str, Dict[str, str]) -> None
        self.number = number
        self.path = path
        self.headers = headers
        self.text = ""
        self.error = None  # type: Optional[ValueError]
        self.done = threading.Event()


class LastApplications(object):
    def __init__(self, marathon, read_text):
        # type: (MarathonInstances, Callable[..., str]) -> None
        self.marathon = marathon
        self.read_text = read_text
        self.lock = threading.Lock()
        self.count = 0
        self.last = None  # type: Optional[Reading]
        # Whether an agent has become silent, or has returned, since Marathon's last answer.
        self.is_urgent = False

    def read(self, path, headers):
        # type: (str, Dict[str, str]) -> str
        """Returns Marathon's answer, or its last one if Traefik must not wait. Raises ValueError if there is neither."""
        with self.lock:
            self.count += 1
            reading = Reading(self.count, path, headers)
        in_background(self.fetch, reading)
        while not reading.done.wait(PATIENCE_SECONDS) or reading.error is not None:
            last = self.last
            # The list can have secrets, so it is only for a client with the same login.
            if self.is_urgent and last is not None and (last.path, last.headers) == (path, headers):
                sys.stderr.write("Marathon has not answered, so Traefik gets its last list of applications\n")
                self.marathon.stale.set()
                return last.text
            if reading.error is not None:
                raise reading.error
        return reading.text

    def fetch(self, reading):
        # type: (Reading) -> None
        try:
            reading.text = self.marathon.from_any(reading.path, reading.headers, self.read_text)
            with self.lock:
                if self.last is None or self.last.number < reading.number:
                    self.last = reading
                    self.is_urgent = False
        except Exception as error:
            reading.error = ValueError(str(error))
        reading.done.set()
