"""Describes what a release still waits for, and at its deadline why it has failed."""

from typing import Dict, List

from programs.api.aliases import Json
from programs.api.frameworks.marathon_client import MarathonResource
from programs.api.frameworks.step import Step
from programs.api.releases.launch_queue import delay_of, queued_by_id, waiting_reason
from programs.api.releases.release_advice import (
    closed_port_advice,
    describe_answer,
    failure_advice,
    health_advice,
    is_failed_pull,
)
from programs.api.releases.release_failures import Failures
from programs.api.releases.release_probes import ReleaseProbes, is_checked_inside, network_check
from programs.api.releases.task_output import read_output
from programs.shared.marathon_health import (
    OWN_PROTOCOLS,
    Blame,
    all_results,
    healthy_tasks,
    instance_counts,
    is_current,
    running_in,
    tasks_with,
)
from programs.shared.redaction import redacted

MAX_LISTED = 10
# Reading an agent can take seconds.
MAX_WITH_OUTPUT = 3

RESTARTED = "instances ended and started again%s; read their output with %s"


class Findings(object):
    """What a wait has learned about one application or pod."""

    def __init__(self, step, blame):
        # type: (Step, Blame) -> None
        self.blame = blame
        self.failures = Failures(blame)
        self.probes = ReleaseProbes(step)


def logs_command(app, ended):
    # type: (Json, Json) -> str
    task_id = ended.get("taskId") or ended.get("id")
    return "logs %s %s" % (app["id"], "--task " + task_id if task_id else "--previous")


def without_secrets(step, text):
    # type: (Step, str) -> str
    """For the words of a task, which can also have secrets that the step does not know."""
    return redacted(text, step.mask.spans(text), True)


def failure_lines(step, app, failures, shows_older):
    # type: (Step, Json, Failures, bool) -> List[str]
    """With `shows_older`, they include a failure from before this wait."""
    lines, failure, restarts = [], failures.last, failures.restarts
    # Without an image, there is no output to read.
    if restarts and not is_failed_pull(failure):
        count = "%d %s" % (restarts, "restart" if restarts == 1 else "restarts")
        # The count and the task change with each restart, and a wait prints every new line.
        if step.is_overdue():
            lines.append(RESTARTED % (" (%s)" % count, logs_command(app, failures.last_ended or {})))
        else:
            lines.append(RESTARTED % ("", logs_command(app, {})))
    if failure and (shows_older or failures.is_recent):
        place = "".join(text % failure[name] for text, name in ((" of %s", "container"), (" on %s", "host")) if failure.get(name))
        cause = " ".join(without_secrets(step, failure[name]) for name in ("state", "message") if failure.get(name))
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
    if app.get("deployments") or tasks_with(False, app) or not healthy < running == app["instances"]:
        return False
    is_by_mesos = any(check.get("protocol", "HTTP") not in OWN_PROTOCOLS for check in app["healthChecks"])
    # A restarted instance has inherited results, and only needs time.
    return is_by_mesos and any(len(all_results(task)) < len(app["healthChecks"]) for task in running_in(app))


def status_lines(step, app, queued, findings):
    # type: (Step, Json, Json, Findings) -> List[str]
    failures, probes = findings.failures, findings.probes
    running, healthy, outdated = instance_counts(app)
    older = ", and %d of an older version" % outdated if outdated else ""
    # A worker between two crashes counts as healthy.
    is_crashing = step.is_overdue() and healthy == app["instances"] and failures.restarts
    health = "but they do not keep running" if is_crashing else "%d healthy" % healthy
    noun = "additional instances" if "whole" in app else "instances"
    lines = ["%d of %d %s started, %s%s" % (running, app["instances"], noun, health, older)]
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
    answer = describe_answer(network_check(app) or {}, probes.answer) if probes.answer else ""
    if answer and failures.awaits_health:
        lines.append(without_secrets(step, answer))
    if probes.closed_port is not None and (timed_out or not is_checked_inside(app, probes.closed_port)):
        lines.append(closed_port_advice(app, probes.closed_port, probes.is_local_only))
    # A recorded failure explains more, and Mesos' kill of an unhealthy task leaves none.
    if timed_out and not failures.last and (failures.awaits_health or failures.restarts) and not probes.is_local_only:
        lines += health_advice(app, probes.answer, has_fixed_timeout="maxSeconds" not in step.config)
    if timed_out and may_have_lost_results(app) and (not answer or probes.answer and probes.answer.passes):
        lines.append("after an election during a deployment, Marathon can lack their results; if so, restart the application")
    if delay > 0 or queued.get("count"):
        lines.append(waiting_reason(queued) + (" by %d s" % delay if timed_out and delay > 0 else ""))
    elif timed_out and not app.get("tasksStaged") and lacks_room(app):
        lines.append("upgradeStrategy leaves no room for a new instance; raise maximumOverCapacity, or kill an old instance")
    return ["%s: %s" % (app["id"], line) for line in lines]


def output_lines(resource, app, failures):
    # type: (MarathonResource, Json, Failures) -> List[str]
    """The output of the last task that has ended too early, or else of one that is not healthy."""
    healthy = healthy_tasks(app)
    waiting = [task for task in running_in(app) if is_current(app, task) and task not in healthy]
    task = failures.last_ended or (waiting[0] if waiting else None)
    if task is None or is_failed_pull(task):
        return []

    output = read_output(resource, task)
    # The check of a task that crashes fails too, which explains nothing.
    lines = ["Mesos' last health check: " + output.check_result] if output.check_result and not failures.last else []
    if output.last_lines:
        lines.append("the last lines of %s:" % (task.get("taskId") or task["id"]))
    return ["%s: %s" % (app["id"], line) for line in lines] + ["  | " + line for line in output.last_lines]


def pending_lines(resource, pending, findings):
    # type: (MarathonResource, List[Json], Dict[str, Findings]) -> List[str]
    queue, lines = queued_by_id(resource), []  # type: Dict[str, Json], List[str]
    # List failing and queued applications first, because the others may only be waiting for them.
    listed = sorted(pending, key=lambda app: (not findings[app["id"]].failures.last_ended, app["id"] not in queue))
    for index, app in enumerate(listed[:MAX_LISTED]):
        lines += status_lines(resource.step, app, queue.get(app["id"], {}), findings[app["id"]])
        if resource.step.is_overdue() and index < MAX_WITH_OUTPUT:
            lines += output_lines(resource, app, findings[app["id"]].failures)
    if len(pending) > MAX_LISTED:
        lines.append("and %d more applications" % (len(pending) - MAX_LISTED))
    return lines
