"""Watches whether new instances keep running.

Marathon ends a deployment as soon as its instances have started, or have passed one health check. A worker that cannot reach its
queue, or a server that runs out of memory, fails only after that.
"""

import calendar
import time
from typing import Dict, List, Optional

from programs.api.aliases import Json
from programs.api.frameworks.marathon_counts import is_healthy
from programs.api.frameworks.step import Step

WATCH_SECONDS = 60


def parse_time(text):
    # type: (Optional[str]) -> float
    """A missing time counts as now, and so does one from a clock that runs ahead."""
    return min(time.time(), calendar.timegm(time.strptime(text[:19], "%Y-%m-%dT%H:%M:%S"))) if text else time.time()


def healthy_since(app):
    # type: (Json) -> float
    """When the newest instance has started, or has passed its first health check. Only a pod has `stableSince`."""
    if "stableSince" in app:
        return max(map(parse_time, app["stableSince"] or [None]))

    times = []  # type: List[Optional[str]]
    for task in app.get("tasks") or []:
        if task.get("state", "TASK_RUNNING") == "TASK_RUNNING":
            results = [result for result in task.get("healthCheckResults") or [] if result]
            times += [task.get("startedAt")] + [result["firstSuccess"] for result in results if result.get("firstSuccess")]
    return max(map(parse_time, times or [None]))


class Watch(object):
    def __init__(self, step):
        # type: (Step) -> None
        # A short timeout is the way to deploy a program that exits within a minute on purpose.
        self.seconds = min(WATCH_SECONDS, step.config["seconds"] // 2)
        self.ends = {}  # type: Dict[str, float]

    def start_over(self, app_id):
        # type: (str) -> None
        self.ends.pop(app_id, None)

    def has_passed(self, task, app):
        # type: (Json, Json) -> bool
        """Whether one task is healthy, and has kept running for long enough."""
        is_working = is_healthy(task) or not app.get("healthChecks")
        return is_working and time.time() >= healthy_since({"tasks": [task]}) + self.seconds

    def end_for(self, app):
        # type: (Json) -> float
        """For an application whose instances are all healthy. Those that an autoscaler adds later do not move the end."""
        if app["id"] not in self.ends:
            self.ends[app["id"]] = healthy_since(app) + self.seconds if app["instances"] else 0
        return self.ends[app["id"]]
