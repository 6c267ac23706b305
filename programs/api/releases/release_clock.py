"""Decides how long the wait for a release lasts.

The optional input `maxSeconds` lets each new instance renew the timeout, up to that total.
"""

import time
from typing import Dict, List, Set, Tuple

from programs.api.aliases import Json
from programs.api.frameworks.step import PAUSE, Step
from programs.shared.marathon_health import instance_counts

# Instances that crash in turn can all be healthy for a moment. So a version's highest number of healthy instances counts as
# progress only after it has lasted this long, and only once.
LASTING_SECONDS = 30


class ReleaseClock(object):
    """Moves the deadline of a step."""

    def __init__(self, step, max_seconds):
        # type: (Step, int) -> None
        self.step = step
        self.limit = time.time() + max_seconds
        # Why the wait has ended early.
        self.hopeless = ""
        self.has_overtime = False
        # When an application reached a maximum of healthy instances that has then lasted for the first time.
        self.settled_at = time.time()
        # The later of `settled_at` and the time when an application first reached its current number of healthy instances.
        self.improved_at = self.settled_at
        # For each version of an application: its highest number of running instances, and when it first had 0, 1, 2, ... healthy ones.
        self.most_running = {}  # type: Dict[Tuple[str, str], int]
        self.healthy_at = {}  # type: Dict[Tuple[str, str], List[float]]
        # For each version that is at its maximum of healthy instances: since when it has been there.
        self.at_maximum_since = {}  # type: Dict[Tuple[str, str], float]
        # The maximums that have lasted, each with its version.
        self.settled = set()  # type: Set[Tuple[Tuple[str, str], int]]
        self.forgiven = set()  # type: Set[str]

    def note_progress(self, apps):
        # type: (List[Json]) -> None
        """Only a new maximum counts, so an instance that keeps restarting gains no time."""
        self.improved_at = self.settled_at
        for app in apps:
            version = (app["id"], app.get("versionInfo", {}).get("lastConfigChangeAt", ""))
            running, healthy, _ = instance_counts(app)
            most_running = self.most_running.get(version, 0)
            times = self.healthy_at.setdefault(version, [self.settled_at])
            if running > most_running or healthy >= len(times):
                self._renew()

            self.most_running[version] = max(running, most_running)
            self._note_health(version, healthy)

    def note_failure(self, app_id):
        # type: (str) -> None
        """A good release can lose an instance with its agent, so the first replacement gets the whole time."""
        if app_id not in self.forgiven:
            self.forgiven.add(app_id)
            self._renew()

    def allow_watch(self, end):
        # type: (float) -> None
        """Instances that were healthy in time get one chance to show that they keep running."""
        needed = end + 3 * PAUSE
        if needed > self.step.deadline and not self.has_overtime:
            self.has_overtime = True
            self._extend_to(needed)

    def give_up(self, reason):
        # type: (str) -> None
        self.hopeless = reason
        self.step.deadline = time.time()

    def verdict(self):
        # type: () -> str
        """Why the wait has ended without success."""
        config = self.step.config
        if self.hopeless:
            return self.hopeless
        if "maxSeconds" in config and time.time() < self.limit:
            return "timed out after %d s without progress" % config["seconds"]
        return "timed out after %d s" % (config.get("maxSeconds") or config["seconds"])

    def _note_health(self, version, healthy):
        # type: (Tuple[str, str], int) -> None
        times = self.healthy_at[version]
        if healthy >= len(times):
            times.extend([time.time()] * (healthy + 1 - len(times)))
            self.at_maximum_since[version] = time.time()
        elif healthy < len(times) - 1:
            self.at_maximum_since.pop(version, None)
        elif healthy > 0:
            self.at_maximum_since.setdefault(version, time.time())

        since = self.at_maximum_since.get(version)
        if since is not None and time.time() >= since + LASTING_SECONDS and (version, healthy) not in self.settled:
            self.settled.add((version, healthy))
            self.settled_at = max(self.settled_at, since)
        self.improved_at = max(self.improved_at, self.settled_at, times[healthy])

    def _renew(self):
        # type: () -> None
        config = self.step.config
        if "maxSeconds" in config:
            self._extend_to(min(self.limit, time.time() + config["seconds"]))

    def _extend_to(self, deadline):
        # type: (float) -> None
        if not self.hopeless:
            self.step.deadline = max(self.step.deadline, deadline)
