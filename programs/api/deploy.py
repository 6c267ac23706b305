"""Creates or updates an application, a group, or a pod, and waits until all instances are healthy and have kept running.

An unchanged definition is a no-op.
"""

import functools
from typing import List, Optional

from programs.api.aliases import Json
from programs.api.definitions.comparison import format_value, normalize, without_empty
from programs.api.releases.deployment_status import Progress, log_addresses, statuses
from programs.api.frameworks.marathon_client import MarathonResource
from programs.api.definitions.marathon_comparison import (
    UNORDERED_LISTS,
    autoscaled_counts,
    comparable,
    definition_changes,
    rules_of,
    wanted_definition,
)
from programs.api.frameworks.marathon_counts import instance_counts, restarts_pod
from programs.api.frameworks.marathon_leader import Leader
from programs.api.volumes.marathon_volumes import dropped_owners, require_consent
from programs.api.releases.rollback import roll_back, working_version
from programs.api.frameworks.step import Step, log, read_input

ELECTION_RISK = "Until it ends, an election of Marathon, the masters, or ZooKeeper can make Marathon kill the old instances"


def with_resets(step, definition, current):
    # type: (Step, Json, Json) -> Json
    """Before Marathon 1.4, an omitted field keeps its value, so the request must contain the default."""
    body, app_id = dict(definition), step.config["id"]
    for field, rule in rules_of(step.config, app_id).items():
        if field in body or normalize(current.get(field), rule, UNORDERED_LISTS) == normalize(None, rule, UNORDERED_LISTS):
            continue
        body[field] = rule.get("=", [] if "*" in rule else None) if isinstance(rule, dict) else rule
        if body[field] is None:
            shown = format_value(without_empty(current[field]), step.hide)
            step.fail(
                "Marathon before 1.4 cannot unset %s of %s, which is %s; set a value, or use a new ID" % (field, app_id, shown)
            )
    return body


def must_finish(config, current, deployment):
    # type: (Json, Optional[Json], Json) -> bool
    """Whether a running deployment does work that the new one would not take over."""
    # The deployment still stops the instances of a removed definition.
    if current is None:
        return True
    definition = wanted_definition(config, current)
    if not restarts_pod(deployment, config["id"]) or definition.get("scaling", {}).get("instances") == 0:
        return False
    # A pod that is only scaled keeps its old instances, and Marathon has no request to restart it.
    return comparable(config, dict(current, scaling={})) == comparable(config, dict(definition, scaling={}))


def start_deployment(resource):
    # type: (MarathonResource) -> bool
    """Returns whether the definition differed."""
    step = resource.step
    config, leader, differed = step.config, Leader(resource), False
    while True:
        current = resource.read()
        if current and resource.kind == "pods":
            current = current["spec"]
        for name, count in sorted(autoscaled_counts(config, current).items()):
            step.log_once("%s is autoscaled, and keeps instances: %d" % (name, count))
        lines = definition_changes(config, current, step.hide)
        if not lines:
            log("%s is up to date" % resource.id)
            return differed
        if leader.had_to_wait():
            continue
        differed = True
        if current and resource.kind == "groups":
            require_consent(step, dropped_owners(current, config["definition"]), "the group " + resource.id)
        for line in lines:
            step.log_once(line)
        body, query = wanted_definition(config, current), ""
        if resource.kind == "apps" and not config["merges"]:
            query = "&partialUpdate=false"
        elif resource.kind == "apps" and current:
            body = with_resets(step, body, current)
        answer = resource.change("PUT", query, body, functools.partial(must_finish, config, current))
        if answer:
            status, response = answer
            if status not in (200, 201):
                step.fail("Marathon rejected %s: %s" % (resource.id, resource.error_text(status, response)))
            log("started deployment %s" % response.get("deploymentId"))
            return True


def wait_for_one_off_tasks(resource):
    # type: (MarathonResource) -> None
    """A deployment of their group would end them, and its rollback would run their commands again."""
    while resource.kind == "groups":
        apps = statuses(resource, resource.read())
        names = [app["id"] for app in apps if "mesos-constructs.run" in (app.get("labels") or {})]
        if not names:
            return
        reason = "a one-off task runs in %s; wait for it, or delete that application" % " and ".join(names)
        resource.step.log_and_wait(reason)


def risk_lines(resource):
    # type: (MarathonResource) -> List[str]
    is_open = any(app.get("deployments") and instance_counts(app)[2] for app in statuses(resource, resource.read()))
    return ["the deployment is still open. " + ELECTION_RISK] if is_open else []


def deploy(step):
    # type: (Step) -> None
    resource = MarathonResource(step)
    # Only a Marathon that has answered once gets extra time.
    resource.call("GET", "/v2/info")
    step.allow_elections()

    wait_for_one_off_tasks(resource)
    rolls_back = step.config.get("rollback")
    previous = working_version(resource) if rolls_back else None
    differed = start_deployment(resource)

    step.if_left = "a deployment of %s can still be open; %s. %s" % (resource.id, step.again, ELECTION_RISK) if differed else None
    # Without a version to return to, instances may fail until the timeout, for example while their database starts.
    progress = Progress(resource, step.config.get("maxSeconds", 0), gives_up=bool(previous and differed))
    lines = progress.wait()
    verdict = progress.clock.verdict()
    outcome = roll_back(resource, previous) if lines and previous and differed else []
    step.if_left = None

    if outcome:
        step.fail("%s: %s" % (verdict, "\n  ".join(lines + outcome + risk_lines(resource))))
    if lines and rolls_back:
        lines.append(
            "no rollback, because " + ("this apply changed nothing" if previous else "no healthy version ran before this apply")
        )
    if lines and (progress.is_deploying or any(each.restarts() for each in progress.failures.values())):
        lines.append(
            "the new instances stay, and Marathon keeps trying; to go back, restore the last good definition and " + step.again
        )
    if lines:
        step.fail("%s: %s" % (verdict, "\n  ".join(lines + risk_lines(resource))))
    log("%s is deployed and healthy" % resource.id)
    log_addresses(resource)


if __name__ == "__main__":
    deploy(Step(read_input()))
