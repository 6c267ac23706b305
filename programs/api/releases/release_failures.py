"""Follows the failures of applications and pods from poll to poll.

Marathon keeps the last failure of an application. It records none for a task that exits with 0, or that Mesos kills for its
health check, so only the missing task shows those.

It reports the failure of a pod only until the instance starts again, which can take less than a second. After that, only the
number of the attempt in the IDs of its containers shows the restart.
"""

import re
import time
from typing import Dict, List, Optional

from programs.api.aliases import Json
from programs.api.frameworks.marathon_counts import instance_counts, version_digits
from programs.api.draining.marathon_tasks import ENDED
from programs.api.releases.release_watch import Watch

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
        return {
            "host": instances.get(ended["instanceID"], {}).get("agentHostname"),
            "container": task and task.group(1),
            # Marathon writes TASK_FAILED as TaskFailed here.
            "state": re.sub(r"([a-z])([A-Z])", r"\1_\2", container.get("lastKnownState", "")).upper(),
            "message": ended.get("message"),
            "version": ended["startedAt"],
        }
    # Marathon also restarts an instance whose commands have succeeded, but records no failure.
    for item in instances.values():
        containers = item.get("containers", [])
        if item["status"] == "PENDING" and {each["status"] for each in containers} == {"TASK_FINISHED"}:
            return {
                "host": item.get("agentHostname"),
                "state": "TASK_FINISHED",
                "message": "All containers exited with status 0, but a pod must keep running",
                "version": containers[0]["statusSince"],
            }
    return None


def pod_attempts(pod):
    # type: (Json) -> Dict[str, int]
    """The number of the current attempt, by instance. An instance that waits for its next attempt has none."""
    attempts = {}
    for item in pod.get("instances", []):
        for container in item.get("containers", []):
            task = POD_TASK.search(container.get("containerId", ""))
            if task and task.group(2):
                attempts[item["id"]] = int(task.group(2))
    return attempts


def is_of_earlier_release(task, app):
    # type: (Json, Json) -> bool
    changed, started = app.get("versionInfo", {}).get("lastConfigChangeAt"), task.get("version")
    return bool(changed and started and version_digits(started) < version_digits(changed))


class Failures(object):
    """The failures of one application or pod, as far as they belong to its current release."""

    def __init__(self, watch):
        # type: (Watch) -> None
        self._watch = watch
        self.last = None  # type: Optional[Json]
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
        self._ended_tasks = 0
        self._first_attempts = {}  # type: Dict[str, int]
        self._attempts = {}  # type: Dict[str, int]

    def update(self, app):
        # type: (Json) -> bool
        """Returns whether an instance has failed or restarted since the previous poll."""
        failure, restarts = app.get("lastTaskFailure"), self.restarts()
        is_new = False
        if failure and failure != self.last and not is_of_earlier_release(failure, app):
            self.last = failure
            self.is_recent = is_new = self._has_looked
        for instance, attempt in app.get("attempts", {}).items():
            self._first_attempts.setdefault(instance, attempt)
            self._attempts[instance] = attempt
        self._count_ended_tasks(app)
        self._follow_health(app)
        self._has_looked = True

        has_failed = is_new or self.restarts() > restarts
        if has_failed:
            self._times.append(time.time())
        return has_failed

    def restarts(self):
        # type: () -> int
        """How many restarts this wait has seen."""
        return self._ended_tasks + sum(attempt - self._first_attempts[instance] for instance, attempt in self._attempts.items())

    def keeps_failing(self, since):
        # type: (float) -> bool
        times = [each for each in self._times if each >= since]
        return len(times) >= REPEATED_FAILURES and times[-1] - times[0] >= FAILING_SECONDS

    def _follow_health(self, app):
        # type: (Json) -> None
        running, healthy, _ = instance_counts(app)
        self.awaits_health = healthy < running or (self.awaits_health and healthy <= self._healthy)
        self.has_failed_check = self.has_failed_check or bool(app.get("tasksUnhealthy"))
        self._healthy = healthy

    def _count_ended_tasks(self, app):
        # type: (Json) -> None
        before = [task for task in self._tasks.values() if not is_of_earlier_release(task, app)]
        self._tasks = {task["id"]: task for task in app.get("tasks") or [] if "id" in task and task.get("state") not in ENDED}

        # Some workers exit on purpose after a number of messages.
        ended = [task for task in before if task["id"] not in self._tasks and not self._watch.has_passed(task, app)]
        # Marathon itself ends the tasks beyond a lower number of instances.
        surplus = max(0, len(before) - app["instances"])
        self._ended_tasks += max(0, len(ended) - surplus)
