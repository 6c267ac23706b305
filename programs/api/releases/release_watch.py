"""Watches whether new instances keep running.

Marathon ends a deployment as soon as its instances have started, or have passed one health check. A worker that cannot reach its
queue, or a server that runs out of memory, fails only after that.
"""

import time
from typing import Dict

from programs.api.aliases import Json
from programs.api.frameworks.step import Step
from programs.shared.marathon_health import healthy_since, running_in, watch_seconds


class Watch(object):
    def __init__(self, step):
        # type: (Step) -> None
        self.seconds = watch_seconds(step.config["seconds"])
        self.ends = {}  # type: Dict[str, float]

    def start_over(self, app_id):
        # type: (str) -> None
        self.ends.pop(app_id, None)

    def end_for(self, app):
        # type: (Json) -> float
        """For an application whose instances are all healthy. Those that an autoscaler adds later do not move the end."""
        if app["id"] not in self.ends:
            newest = max([healthy_since(task) for task in running_in(app)] or [time.time()])
            self.ends[app["id"]] = newest + self.seconds if app["instances"] else 0
        return self.ends[app["id"]]
