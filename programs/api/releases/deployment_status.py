"""Follows a deployment, and reports the addresses of its instances.

The optional input `addresses` has more URLs, by application ID.
"""

import time
from typing import Dict, List, Optional, Set

from programs.api.aliases import Json
from programs.api.frameworks.framework_client import Unavailable
from programs.api.releases.launch_queue import delay_of, queued_by_id, waiting_reason
from programs.api.frameworks.marathon_client import MarathonResource, wait_until_done
from programs.api.definitions.marathon_comparison import applications_by_id
from programs.api.frameworks.marathon_counts import OWN_PROTOCOLS, instance_counts, pod_as_application
from programs.api.frameworks.marathon_leader import Leader
from programs.api.releases.release_advice import failure_advice, health_advice, is_failed_pull, lacks_image
from programs.api.releases.release_clock import ReleaseClock
from programs.api.releases.release_failures import Failures, pod_attempts, pod_failure
from programs.api.releases.release_watch import Watch
from programs.api.frameworks.step import Step, log

MAX_LISTED = 10
LOST_RESULTS = "Marathon's new leader has lost its health results"


def statuses(resource, current):
    # type: (MarathonResource, Optional[Json]) -> List[Json]
    """The status of each application or pod in the result of `resource.read()`."""
    if not current:
        return []
    if resource.kind == "groups":
        return [app for _, app in sorted(applications_by_id(current).items())]
    if resource.kind == "pods":
        status = pod_as_application(current, resource.deployments())
        since = [item.get("statusSince") for item in current.get("instances", []) if item["status"] == "STABLE"]
        return [dict(status, lastTaskFailure=pod_failure(current), attempts=pod_attempts(current), stableSince=since)]
    return [current]


def is_ready(app):
    # type: (Json) -> bool
    wanted = app["instances"]
    return instance_counts(app) == (wanted, wanted, 0) and not app.get("tasksStaged") and not app.get("deployments")


def failure_lines(step, app, failures, shows_older):
    # type: (Step, Json, Failures, bool) -> List[str]
    """With `shows_older`, they include a failure from before this wait."""
    lines, failure, restarts = [], failures.last, failures.restarts()
    # Without an image, there is no output to read.
    if restarts and not is_failed_pull(failure):
        count = " (%d %s)" % (restarts, "restart" if restarts == 1 else "restarts") if step.is_overdue() else ""
        lines.append("instances ended and started again%s; read their output with logs %s --previous" % (count, app["id"]))
    if failure and (shows_older or failures.is_recent):
        place = "".join(text % failure[name] for text, name in ((" of %s", "container"), (" on %s", "host")) if failure.get(name))
        cause = " ".join(step.hide(failure[name]) for name in ("state", "message") if failure.get(name))
        lines.append("last failure%s: %s" % (place, " ".join(cause.split())))
        lines += failure_advice(app, failure)
    elif restarts and step.is_overdue() and not app.get("healthChecks"):
        lines.append("Marathon has recorded no failure, so they probably exited with status 0; use a job for work that ends")
    return lines


def lacks_room(app):
    # type: (Json) -> bool
    """Marathon allows one instance beyond the strategy only if all were healthy when the deployment began."""
    wanted, (running, healthy, outdated) = app["instances"], instance_counts(app)
    capacity = int(wanted * (1 + app.get("upgradeStrategy", {}).get("maximumOverCapacity", 1)))
    return bool(app.get("deployments") and outdated) and healthy == running and capacity == wanted == running + outdated


def may_have_lost_results(app):
    # type: (Json) -> bool
    """A leader that resumes a deployment shows no results for the instances that had passed Mesos' checks. Mesos sends only changes."""
    running, healthy, _ = instance_counts(app)
    if app.get("deployments") or app.get("tasksUnhealthy") != 0 or not healthy < running == app["instances"]:
        return False
    return any(check.get("protocol", "HTTP") not in OWN_PROTOCOLS for check in app["healthChecks"])


def status_lines(step, app, queued, failures):
    # type: (Step, Json, Json, Failures) -> List[str]
    running, healthy, outdated = instance_counts(app)
    older = ", and %d of an older version" % outdated if outdated else ""
    # A worker between two crashes counts as healthy.
    is_crashing = step.is_overdue() and healthy == app["instances"] and failures.restarts()
    health = "but they do not keep running" if is_crashing else "%d healthy" % healthy
    lines = ["%d of %d instances started, %s%s" % (running, app["instances"], health, older)]
    timed_out = step.is_overdue()
    if timed_out or healthy >= app["instances"]:
        lines += ["deployment %s is still running" % item["id"] for item in app.get("deployments") or []]
    delay = delay_of(queued)
    # Without a delay, an older failure can be long repaired.
    lines += failure_lines(step, app, failures, timed_out or delay > 0)
    if timed_out and healthy < running:
        lines.append("%d started, but did not pass the health checks" % (running - healthy))
    elif timed_out and failures.awaits_health and not failures.last:
        lines.append("an instance ended before it passed the health checks")
    # A recorded failure explains more, and Mesos' kill of an unhealthy task leaves none.
    if timed_out and not failures.last and (failures.awaits_health or failures.restarts()):
        lines += health_advice(app, has_fixed_timeout="maxSeconds" not in step.config)
    if timed_out and may_have_lost_results(app):
        lines.append("after an election during a deployment, Marathon can lack their results; if so, restart the application")
    if delay > 0 or queued.get("count"):
        lines.append(waiting_reason(queued) + (" by %d s" % delay if timed_out and delay > 0 else ""))
    elif timed_out and not app.get("tasksStaged") and lacks_room(app):
        lines.append("upgradeStrategy leaves no room for a new instance; raise maximumOverCapacity, or kill an old instance")
    return ["%s: %s" % (app["id"], line) for line in lines]


def pending_lines(resource, pending, failures):
    # type: (MarathonResource, List[Json], Dict[str, Failures]) -> List[str]
    queue = queued_by_id(resource)
    # List queued applications first, because the others may only be waiting for them.
    listed = sorted(pending, key=lambda app: app["id"] not in queue)[:MAX_LISTED]
    lines = [line for app in listed for line in status_lines(resource.step, app, queue.get(app["id"], {}), failures[app["id"]])]
    if len(pending) > MAX_LISTED:
        lines.append("and %d more applications" % (len(pending) - MAX_LISTED))
    return lines


class Progress(object):
    """Waits until all instances of the current version are healthy, and have kept running."""

    def __init__(self, resource, max_seconds, gives_up):
        # type: (MarathonResource, int, bool) -> None
        """With `gives_up`, repeated failures end the wait before its timeout. A missing image always does."""
        self.resource = resource
        self.gives_up = gives_up
        self.clock = ReleaseClock(resource.step, max_seconds)
        self.watch = Watch(resource.step)
        self.leader = Leader(resource)
        self.earlier_waits = resource.step.leader_waits
        self.is_deploying = False
        self.left_behind = set()  # type: Set[str]
        self.restarted = set()  # type: Set[str]
        self.failures = {}  # type: Dict[str, Failures]

    def wait(self):
        # type: () -> List[str]
        """Returns the lines that describe what is not healthy at the deadline."""
        return wait_until_done(self.resource.step, self._poll)

    def _poll(self):
        # type: () -> List[str]
        resource = self.resource
        current = resource.read(["counts", "deployments", "lastTaskFailure", "taskStats", "tasks"])
        apps = statuses(resource, current)
        # Without health checks, each poll can see a different attempt of an instance that keeps crashing.
        failed = [app["id"] for app in apps if self.failures.setdefault(app["id"], Failures(self.watch)).update(app)]
        pending = [app for app in apps if app["id"] in failed or not is_ready(app)]
        self.is_deploying = any(app.get("deployments") for app in pending)
        if current is None:
            return ["%s no longer exists in Marathon" % resource.id]
        self._restart_left_behind([] if self.is_deploying or resource.kind == "pods" else pending)

        self.clock.note_progress(apps)
        for app in apps:
            # Marathon can list a new deployment late, so the old instances can have looked ready.
            if app["id"] in failed or instance_counts(app)[2]:
                self.watch.start_over(app["id"])
        for app_id in failed:
            # An instance that was killed for its health check has had its time.
            if not self.failures[app_id].has_failed_check:
                self.clock.note_failure(app_id)
            if self._is_hopeless(self.failures[app_id]):
                self.clock.give_up()
        return pending_lines(resource, pending, self.failures) if pending else self._watch_lines(apps)

    def _is_hopeless(self, failures):
        # type: (Failures) -> bool
        return (self.gives_up or lacks_image(failures.last)) and failures.keeps_failing(self.clock.improved_at)

    def _watch_lines(self, apps):
        # type: (List[Json]) -> List[str]
        watched = [app for app in apps if time.time() < self.watch.end_for(app)]
        if not watched:
            return []

        self.clock.allow_watch(max(map(self.watch.end_for, watched)))
        if self.resource.step.is_overdue():
            return pending_lines(self.resource, watched, self.failures)
        return ["%s: watching for %d s whether the new instances keep running" % (self.resource.id, self.watch.seconds)]

    def _reason_to_restart(self, app):
        # type: (Json) -> Optional[str]
        # Marathon deploys only what a request changes, so the other applications would keep their old instances.
        if instance_counts(app)[2] or app["id"] in self.resource.interrupted:
            return "a canceled deployment did not finish it"
        if self.resource.step.leader_waits > self.earlier_waits and may_have_lost_results(app):
            return LOST_RESULTS
        return None

    def _restart_left_behind(self, idle):
        # type: (List[Json]) -> None
        step = self.resource.step
        reasons = {app["id"]: self._reason_to_restart(app) for app in idle}
        found = {app_id for app_id, reason in reasons.items() if reason} - self.restarted
        # Two polls must agree, because Marathon reads instances and deployments at different moments.
        for app_id in sorted(found & self.left_behind):
            if self.leader.had_to_wait():
                break
            try:
                status, _ = self.resource.call("POST", "/v2/apps%s/restart?force=false" % app_id, {})
            except Unavailable:
                continue
            if status == 200:
                log("restarting %s, because %s" % (app_id, reasons[app_id]))
                self.restarted.add(app_id)
                if reasons[app_id] == LOST_RESULTS:
                    step.extend_to(time.time() + step.config["seconds"])
        self.left_behind = found


def log_addresses(resource):
    # type: (MarathonResource) -> None
    for app in statuses(resource, resource.read(["tasks"])):
        tasks = [task for task in app.get("tasks") or [] if task.get("state", "TASK_RUNNING") == "TASK_RUNNING"]
        addresses = sorted(
            ", ".join("%s:%d" % (task["host"], port) for port in task.get("ports") or []) or task["host"] for task in tasks
        )
        for address in addresses[:MAX_LISTED]:
            log("%s runs on %s" % (app["id"], address))
        if len(addresses) > MAX_LISTED:
            log("%s has %d more instances" % (app["id"], len(addresses) - MAX_LISTED))
        for url in resource.step.config.get("addresses", {}).get(app["id"], []):
            log("%s is available at %s" % (app["id"], url))
