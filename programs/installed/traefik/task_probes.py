"""The task filter's own checks of new tasks.

Marathon stops an old task as soon as a new one is healthy, which can be before Traefik has the new one. So during a rolling
deployment, the filter runs the checks of new tasks too, and much more often than Marathon does. It does the same after a
crash or a drain, because Marathon announces no change of health for an instance that it already takes for healthy.
"""

import time
from typing import Callable, Dict, List, Set, Tuple

from programs.installed.background import in_background
from programs.shared.marathon_health import Json
from programs.shared.task_checks import TaskCheck


class Probe(object):
    """Repeats the checks of one task until it is stopped."""

    def __init__(self, checks, on_change):
        # type: (List[TaskCheck], Callable[[], None]) -> None
        self.checks = checks
        self.on_change = on_change
        self.has_passed = False
        self.is_stopped = False

    def repeat(self):
        # type: () -> None
        while not self.is_stopped:
            has_passed = all(each.ask(each.check.get("timeoutSeconds", 20)).passes for each in self.checks)
            if has_passed != self.has_passed:
                self.has_passed = has_passed
                self.on_change()
            time.sleep(2 if has_passed else 0.2)


class TaskProbes(object):
    def __init__(self, on_change):
        # type: (Callable[[], None]) -> None
        self.on_change = on_change
        # By task ID and kind of check.
        self.running = {}  # type: Dict[Tuple[str, str], Probe]
        self.used = set()  # type: Set[Tuple[str, str]]

    def passes(self, app, task, kind, may_start=True):
        # type: (Json, Json, str, bool) -> bool
        """The last result of a task's `healthChecks` or `readinessChecks`. The first call with `may_start` starts them."""
        key = task["id"], kind
        if key not in self.running:
            if not may_start or any("COMMAND" in check.get("protocol", "COMMAND") for check in app[kind]):
                return False
            try:
                self.running[key] = Probe([TaskCheck(app, task, check) for check in app[kind]], self.on_change)
            except (LookupError, ValueError):
                return False
            in_background(self.running[key].repeat)
        self.used.add(key)
        return self.running[key].has_passed

    def stop_unused(self):
        # type: () -> None
        """Stops the probes whose results nobody has read since the last call."""
        for key in set(self.running) - self.used:
            self.running.pop(key).is_stopped = True
        self.used = set()
