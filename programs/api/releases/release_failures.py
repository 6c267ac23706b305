"""Follows the failures of applications and pods from poll to poll.

Marathon keeps the last failure of an application. It records none for a task that exits with 0, or that Mesos kills for its
health check, so only the missing task shows those.

It reports the failure of a pod only until the instance starts again, which can take less than a second. After that, only the
new IDs of its containers show the restart.
"""

import re
import time
from typing import Dict, List, Optional

from programs.api.aliases import Json
from programs.api.draining.marathon_tasks import ENDED
from programs.api.frameworks.marathon_counts import first_task_id, spec_version
from programs.shared.marathon_health import Blame, instance_counts, is_current, tasks_with, version_digits

# The end of a task's ID: the instance, the container, and since Marathon 1.8 the number of the attempt.
POD_TASK = re.compile(r"[0-9a-f]{12}\.([^.]+)(?:\.(\d+))?$")

# A shorter series of failures can end by itself, for example when a new permission takes effect.
REPEATED_FAILURES = 3
FAILING_SECONDS = 60


def pod_failure(pod):
    # type: (Json) -> Optional[Json]
    """The failure that the status of a pod shows now, with the fields of an application's `lastTaskFailure`."""
    instances = {item["id"]: item for item in pod.get("instances", [])}
    if pod.get("terminationHistory"):
        ended = max(pod["terminationHistory"], key=lambda item: item["terminatedAt"])
        container = (ended.get("containers") or [{}])[0]
        task = POD_TASK.search(container.get("containerId", ""))
        instance = instances.get(ended["instanceID"], {})
        return {
            "taskId": first_task_id(ended.get("containers") or []),
            "host": instance.get("agentHostname"),
            "slaveId": instance.get("agentId"),
            "container": task and task.group(1),
            # Marathon writes TASK_FAILED as TaskFailed here.
            "state": re.sub(r"([a-z])([A-Z])", r"\1_\2", container.get("lastKnownState", "")).upper(),
            "message": ended.get("message"),
            "timestamp": ended["terminatedAt"],
            # An instance that has started after the last change has the current version.
            "version": spec_version(instance) or min(ended["startedAt"], pod["spec"]["version"], key=version_digits),
        }
    # Marathon also restarts an instance whose commands have succeeded, but records no failure.
    for item in instances.values():
        containers = item.get("containers", [])
        if item["status"] == "PENDING" and {each["status"] for each in containers} == {"TASK_FINISHED"}:
            return {
                "host": item.get("agentHostname"),
                "state": "TASK_FINISHED",
                "message": "All containers exited with status 0, but a pod must keep running",
                "timestamp": containers[0]["statusSince"],
                "version": spec_version(item) or pod["spec"]["version"],
            }
    return None


class Failures(object):
    """The failures of one application or pod, as far as they belong to its current release."""

    def __init__(self, blame):
        # type: (Blame) -> None
        self.blame = blame
        self.last = None  # type: Optional[Json]
        # The last task that has ended too early, or its failure.
        self.last_ended = None  # type: Optional[Json]
        # How many restarts this wait has seen.
        self.restarts = 0
        # Whether the last failure has happened during this wait.
        self.is_recent = False
        # Whether the newest instance has not passed its health checks. Marathon stops counting it when Mesos begins to kill it.
        self.awaits_health = False
        self.has_failed_check = False
        self._healthy = 0
        self._has_looked = False
        # The times of the polls that have found a failure.
        self._times = []  # type: List[float]
        self._tasks = {}  # type: Dict[str, Json]

    def update(self, app):
        # type: (Json) -> bool
        """Returns whether an instance has failed or restarted since the previous poll. `app` is the release's share."""
        failure, restarts = app.get("lastTaskFailure"), self.restarts
        is_new = False
        self._count_ended_tasks(app)
        if failure and failure != self.last and self.blame.is_on_release(app, failure):
            self.last = self.last_ended = failure
            self.is_recent = is_new = self._has_looked
        self._follow_health(app)
        self._has_looked = True

        has_failed = is_new or self.restarts > restarts
        if has_failed:
            self._times.append(time.time())
        return has_failed

    def keeps_failing(self, since):
        # type: (float) -> bool
        times = [each for each in self._times if each >= since]
        return len(times) >= REPEATED_FAILURES and times[-1] - times[0] >= FAILING_SECONDS

    def _follow_health(self, app):
        # type: (Json) -> None
        running, healthy, _ = instance_counts(app)
        self.awaits_health = healthy < running or (self.awaits_health and healthy <= self._healthy)
        self.has_failed_check = self.has_failed_check or any(is_current(app, task) for task in tasks_with(False, app))
        self._healthy = healthy

    def _count_ended_tasks(self, app):
        # type: (Json) -> None
        before = [task for task in self._tasks.values() if is_current(app, task)]
        self._tasks = {task["id"]: task for task in app.get("tasks") or [] if "id" in task and task.get("state") not in ENDED}

        ended = [task for task in before if task["id"] not in self._tasks and self.blame.is_on_release(app, task)]
        # Marathon itself ends the tasks beyond a lower number of instances.
        surplus = max(0, len(before) - app["instances"])
        if len(ended) > surplus:
            self.restarts += len(ended) - surplus
            self.last_ended = ended[-1]
