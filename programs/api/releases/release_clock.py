"""Decides how long the wait for a release lasts.

The optional input `maxSeconds` lets each new instance renew the timeout, up to that total.
"""

import time
from typing import Dict, List, Set, Tuple

from programs.api.aliases import Json
from programs.api.frameworks.step import PAUSE, Step
from programs.shared.marathon_health import instance_counts


class ReleaseClock(object):
    """Moves the deadline of a step."""

    def __init__(self, step, max_seconds):
        # type: (Step, int) -> None
        self.step = step
        self.limit = time.time() + max_seconds
        # Why the wait has ended early.
        self.hopeless = ""
        self.has_overtime = False
        # When an application last had more healthy instances than ever before in this wait.
        self.improved_at = time.time()
        # For each version of an application, its highest numbers of running and of healthy instances.
        self.best = {}  # type: Dict[Tuple[str, str], Tuple[int, int]]
        self.forgiven = set()  # type: Set[str]

    def note_progress(self, apps):
        # type: (List[Json]) -> None
        """Only a new maximum counts, so an instance that keeps restarting gains no time."""
        for app in apps:
            version = (app["id"], app.get("versionInfo", {}).get("lastConfigChangeAt", ""))
            running, healthy, _ = instance_counts(app)
            most_running, most_healthy = self.best.get(version, (0, 0))
            self.best[version] = (max(running, most_running), max(healthy, most_healthy))

            if healthy > most_healthy:
                self.improved_at = time.time()
            if running > most_running or healthy > most_healthy:
                self._renew()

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

    def _renew(self):
        # type: () -> None
        config = self.step.config
        if "maxSeconds" in config:
            self._extend_to(min(self.limit, time.time() + config["seconds"]))

    def _extend_to(self, deadline):
        # type: (float) -> None
        if not self.hopeless:
            self.step.deadline = max(self.step.deadline, deadline)
