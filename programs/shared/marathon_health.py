"""Decides whether a task of Marathon is healthy, and whose failure its end is.

Traefik's filter, releases, rollbacks, `status`, and the alarms all ask this module. It reads an application with its `tasks`.
Marathon's own counts are wrong after a crash or a drain, because the next task of an instance inherits the health results of
the previous one.

Until an instance starts again, Marathon lists its ended task, without a version.

An application can have the added field `equalVersions`: earlier versions that have its current definition.
"""

import calendar
import math
import re
import time
from typing import Any, Dict, List, Optional, Set, Tuple

Json = Dict[str, Any]

# Marathon runs the health checks of these protocols itself. Mesos runs the others.
OWN_PROTOCOLS = ("HTTP", "HTTPS", "TCP")

WATCH_SECONDS = 60


def watch_seconds(timeout):
    # type: (int) -> int
    """How long a new task must keep running. A short timeout is the way to deploy a program that exits earlier on purpose."""
    return min(WATCH_SECONDS, timeout // 2)


def step_seconds(app):
    # type: (Json) -> int
    """How long a release can go without progress. As `releaseDefaults()` in lib/marathon/applications/resilient-defaults.ts."""
    instances = app["instances"]
    per_step = max(1, int(instances * app.get("upgradeStrategy", {}).get("maximumOverCapacity", 1)))
    batches = min(20, int(math.ceil(instances / float(per_step))))
    starts = [
        max(check.get("gracePeriodSeconds", 300), check.get("delaySeconds", 0)) + check.get("intervalSeconds", 60)
        for check in app.get("healthChecks") or []
    ]
    return max([300 + max(0, batches - 2) * 60] + starts) + (app.get("taskKillGracePeriodSeconds") or 0)


def version_digits(text):
    # type: (Optional[str]) -> str
    """Makes times comparable. Marathon writes them with and without trailing zeros."""
    return re.sub(r"\D", "", (text or "").split("::versions/")[-1]).rstrip("0")


def parse_time(text):
    # type: (Optional[str]) -> float
    """A missing time counts as now, and so does one from a clock that runs ahead."""
    if not text:
        return time.time()
    return min(time.time(), calendar.timegm(time.strptime(version_digits(text).ljust(14, "0")[:14], "%Y%m%d%H%M%S")))


def is_running(task):
    # type: (Json) -> bool
    """Old versions of Marathon report no state, and no start for a task that is still staging."""
    return task["state"] == "TASK_RUNNING" if "state" in task else task.get("startedAt", "") is not None


def running_in(app):
    # type: (Json) -> List[Json]
    return [task for task in app.get("tasks") or [] if is_running(task)]


def is_current(app, task):
    # type: (Json, Json) -> bool
    """Whether a task has the latest definition. Scaling changes the version too, and a reverted deployment gets an earlier one."""
    changed = app.get("versionInfo", {}).get("lastConfigChangeAt") or app.get("version")
    first, own, last = map(version_digits, (changed, task.get("version"), app.get("version")))
    return first <= own <= last or task.get("version") in app.get("equalVersions", [])


def all_results(task):
    # type: (Json) -> List[Json]
    return [result for result in task.get("healthCheckResults") or [] if result]


def own_results(task):
    # type: (Json) -> List[Json]
    """The results without those that an earlier task of the instance has left."""

    def is_own(result):
        # type: (Json) -> bool
        latest = max(version_digits(result.get("lastSuccess")), version_digits(result.get("lastFailure")))
        return not latest or latest >= version_digits(task.get("startedAt"))

    return [result for result in all_results(task) if is_own(result)]


def has_inherited_results(task):
    # type: (Json) -> bool
    return own_results(task) != all_results(task)


def count_checks(app, task):
    # type: (Json, Json) -> int
    """How many checks a task must pass. Marathon shows only the checks of the latest definition."""
    count = len(app.get("healthChecks") or [])
    return count if is_current(app, task) else min(count, 1)


def health_verdict(task, checks):
    # type: (Json, int) -> Optional[bool]
    """Whether a running task passes this number of checks. None if it has not been judged yet, or a new leader lacks the results."""
    results = own_results(task)
    failed = [result for result in results if not result["alive"]]
    # During the grace period, Marathon shows failures without counting them.
    if any(result.get("consecutiveFailures", 1) for result in failed):
        return False
    return True if len(results) >= checks and not failed else None


def tasks_with(verdict, app):
    # type: (Optional[bool], Json) -> List[Json]
    """The running tasks of all versions that have this verdict. Without checks, each one is healthy."""
    return [task for task in running_in(app) if health_verdict(task, count_checks(app, task)) is verdict]


def healthy_tasks(app):
    # type: (Json) -> List[Json]
    return tasks_with(True, app)


def instance_counts(app):
    # type: (Json) -> Tuple[int, int, int]
    """Returns how many instances of the current version run, how many of those are healthy, and how many of other versions run."""
    current = [task for task in running_in(app) if is_current(app, task)]
    healthy = [task for task in healthy_tasks(app) if is_current(app, task)]
    return len(current), len(healthy), len(running_in(app)) - len(current)


def healthy_since(task):
    # type: (Json) -> float
    """When a task has started, or has passed its first health check. A restarted instance inherits `firstSuccess` for good."""
    started, times = task.get("startedAt"), []
    for result in own_results(task):
        is_inherited = version_digits(result.get("firstSuccess")) < version_digits(started)
        times.append(result.get("lastSuccess" if is_inherited else "firstSuccess"))
    return max(map(parse_time, [started] + [each for each in times if each]))


def settled_tasks(app, seconds):
    # type: (Json, int) -> List[Json]
    """The tasks that have been healthy for this long."""
    return [task for task in healthy_tasks(app) if time.time() >= healthy_since(task) + seconds]


class Blame(object):
    """Decides which tasks and failures of an application belong to a release.

    A release answers for a task that it has started, until that task has been healthy for the time of the watch.
    """

    def __init__(self, seconds, before=None, added=0):
        # type: (int, Optional[Json], int) -> None
        """`before` is the earlier status of an application that keeps its instances, and gets `added` more."""
        self.seconds = seconds
        self.added = added
        self.settled = set()  # type: Set[str]
        # A release must not report success for a version that has never worked. Added instances prove it again.
        is_finished = before is not None and not before.get("deployments") and not instance_counts(before)[2]
        self.before = before if before and is_finished and (added or settled_tasks(before, seconds)) else None

    def share_of(self, app):
        # type: (Json) -> Json
        """The application without the instances that ran before the release. `whole` then has the complete one."""
        self.settled.update(task["id"] for task in settled_tasks(app, self.seconds) if "id" in task)
        if self.before is None:
            return app

        tasks = [task for task in app.get("tasks") or [] if not self._is_earlier(app, task)]
        # Marathon can replace a lost instance meanwhile, and somebody can scale the application down.
        added = min(self.added, max(0, app["instances"] - self.before["instances"]))
        wanted = max(added, len([task for task in tasks if is_running(task) and is_current(app, task)]))
        return dict(app, tasks=tasks, instances=wanted, tasksStaged=0, whole=app)

    def is_on_release(self, app, ended):
        # type: (Json, Json) -> bool
        """For a task that has ended, or for `lastTaskFailure`."""
        has_settled = ended.get("taskId", ended.get("id")) in self.settled
        return is_current(app, ended) and not self._is_earlier(app, ended) and not has_settled

    def _is_earlier(self, app, task):
        # type: (Json, Json) -> bool
        if self.before is None or not is_current(app, task):
            return False
        # If Marathon restarts the application after all, its new tasks count.
        is_kept = is_current(app, self.before)
        return version_digits(task.get("version")) <= version_digits(self.before["version"]) or (is_kept and not self.added)
