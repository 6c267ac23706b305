"""Decides which tasks get requests from Traefik."""

import re
from typing import Dict, List, Optional, Set

from programs.installed.traefik.task_probes import TaskProbes
from programs.shared.marathon_health import (
    Json,
    count_checks,
    has_inherited_results,
    health_verdict,
    is_current,
    own_results,
    running_in,
)
from programs.shared.task_checks import ports_of


class TaskState(object):
    """The memory of a task. Marathon shows only the checks of the newest version, and a new leader has no results at first."""

    def __init__(self, app, task, is_first_answer):
        # type: (Json, Json, bool) -> None
        # None until Marathon has a verdict.
        self.is_healthy = None  # type: Optional[bool]
        # None if the task's checks are unknown.
        self.check_count = count_checks(app, task) if is_current(app, task) else None
        self.may_have_served = not is_current(app, task) or is_first_answer and not app.get("deployments")

    def update(self, app, task):
        # type: (Json, Json) -> None
        verdict = health_verdict(task, count_checks(app, task) if self.check_count is None else self.check_count)
        has_failed = not all(result["alive"] for result in own_results(task))
        if has_failed or has_inherited_results(task):
            self.may_have_served = False
        if verdict is not None:
            self.is_healthy = verdict
        elif has_failed and self.is_healthy:
            # A task that has passed its checks gets no second grace period.
            self.is_healthy = False


class TaskHealth(object):
    def __init__(self, probes, respects_readiness):
        # type: (TaskProbes, bool) -> None
        self.probes = probes
        self.respects_readiness = respects_readiness
        # By task ID. None before Marathon's first answer.
        self.states = None  # type: Optional[Dict[str, TaskState]]
        # The applications in a release. It can lose all old tasks before a new one runs.
        self.rolling = set()  # type: Set[str]

    def keep_healthy(self, apps):
        # type: (List[Json]) -> None
        """Removes the tasks that must get no requests."""
        states = {}  # type: Dict[str, TaskState]
        self.rolling = {app["id"] for app in apps if self.is_rolling(app)}
        for app in apps:
            app["tasks"] = self.serving_tasks(app, states)
            # Traefik before 1.4 would drop the tasks without results.
            for task in app["tasks"]:
                task["healthCheckResults"] = [{"alive": True}]
        self.states = states
        self.probes.stop_unused()

    def is_rolling(self, app):
        # type: (Json) -> bool
        """A deployment that began before this program can be a release too."""
        has_old_tasks = not all(is_current(app, task) for task in app["tasks"])
        return bool(app.get("deployments")) and (has_old_tasks or app["id"] in self.rolling or self.states is None)

    def serving_tasks(self, app, states):
        # type: (Json, Dict[str, TaskState]) -> List[Json]
        """Adds the application's tasks to `states`."""
        has_readiness = self.respects_readiness and app.get("readinessChecks")
        healthy, doubtful = [], []
        for task in running_in(app):
            state = states[task["id"]] = (self.states or {}).get(task["id"]) or TaskState(app, task, self.states is None)
            state.update(app, task)
            is_new = app["id"] in self.rolling and is_current(app, task)
            is_undecided = state.is_healthy is None
            may_probe = is_new or has_inherited_results(task) and is_current(app, task)
            # A probe counts until Marathon has a verdict, even if the release ends or a different one follows.
            if state.is_healthy or is_undecided and self.probes.passes(app, task, "healthChecks", may_start=may_probe):
                healthy.append(task)
            elif is_undecided and state.may_have_served:
                doubtful.append(task)
            # Marathon has no event for a task that becomes ready.
            if is_new and has_readiness and self.probes.passes(app, task, "readinessChecks"):
                app["readinessCheckResults"] = [{"taskId": task["id"], "ready": True}] + (app.get("readinessCheckResults") or [])
        return healthy or doubtful


def as_unavailable(app, service):
    # type: (Json, str) -> Json
    """Traefik 2 drops the routes of an application without tasks, and answers 404. These answer 503, and yield to others."""
    labels = app.get("labels") or {}
    prefix = "unavailable" + app["id"].replace("/", "_").replace(".", "__")
    own = [name for name in labels if re.match(r"(?i)traefik\.(http|tcp|udp)\.", name)]
    options = [match for match in (re.match(r"(?i)traefik\.http\.routers\.([^.]+)\.(.+)", name) for name in own) if match]
    if not options and (not ports_of(app) or any(re.match(r"(?i)traefik\.(tcp|udp)", name) for name in own)):
        return app
    result = {name: value for name, value in labels.items() if name not in own}
    result["traefik.http.services.%s.loadbalancer.server.port" % prefix] = "1"
    router = "traefik.http.routers." + prefix + "_%s.%s"
    for option in options:
        if re.match(r"(?i)rule|entrypoints|tls", option.group(2)):
            result[router % option.groups()] = labels[option.string]
    for name in [option.group(1) for option in options] or [""]:
        result[router % (name, "service")] = service
        result[router % (name, "priority")] = "1"
    tasks = [{"state": "TASK_RUNNING", "host": "localhost"}]
    return {"id": app["id"], "labels": result, "constraints": app.get("constraints"), "tasks": tasks}
