"""Restores the version that ran before a release.

Marathon can revert a deployment only while it runs. Without health checks, a deployment ends as soon as its tasks have
started, even if they crash a moment later. So the rollback requests the earlier version instead.
"""

import time
from typing import Callable, List, Optional

from programs.api.aliases import Json
from programs.api.definitions.marathon_comparison import comparable
from programs.api.frameworks.marathon_client import MarathonResource
from programs.api.frameworks.marathon_counts import POD_CHECKS
from programs.api.frameworks.marathon_leader import Leader
from programs.api.frameworks.step import NEW_LEADER_SECONDS
from programs.api.releases.deployment_status import Progress, definition_in, statuses
from programs.api.releases.kept_instances import instances_to_keep, keep_instances
from programs.api.volumes.marathon_volumes import consent_for, volume_owners, without_consent
from programs.shared.marathon_health import all_results, instance_counts, running_in

# Systems Manager gives a step one hour more than its timeout.
MAX_ROLLBACK_SECONDS = 1800


def lacks_results(app):
    # type: (Json) -> bool
    """A finished deployment had healthy instances, but a new leader needs a moment to learn that."""
    is_checked = app.get("healthChecks") not in (None, [], POD_CHECKS) and running_in(app) and not app.get("deployments")
    return bool(is_checked) and not any(all_results(task) for task in running_in(app))


def read_with_results(resource):
    # type: (MarathonResource) -> Optional[Json]
    """The wait is short, because an instance that has crashed and hangs at its start has no results either."""
    leader, end = Leader(resource), time.time() + NEW_LEADER_SECONDS
    while True:
        current = resource.read()
        if not any(map(lacks_results, statuses(resource, current))) or time.time() >= end:
            return current

        if leader.had_to_wait():
            end = time.time() + NEW_LEADER_SECONDS
        else:
            resource.step.wait_for_leader("Marathon has no health results for " + resource.id)


def working_version(resource):
    # type: (MarathonResource) -> Optional[Json]
    """Returns the current definition, if each application that wants instances has a healthy one."""
    current = read_with_results(resource)
    apps = statuses(resource, current)
    if not current or not apps or any(app["instances"] and not instance_counts(app)[1] for app in apps):
        return None
    return apps[0] if resource.kind == "apps" else definition_in(resource, current)


def volume_refusal(resource, current, previous):
    # type: (MarathonResource, Json, Json) -> Optional[str]
    added = volume_owners("groups", current) - volume_owners("groups", previous) if resource.kind == "groups" else set()
    refused = without_consent(resource.step, added)
    if not refused:
        return None
    return (
        "no rollback, because it would delete the persistent volumes of %s. To go back, restore the last good definitions "
        "of the other applications, or restore the whole group and apply with %s" % (", ".join(refused), consent_for(refused))
    )


def roll_back(resource, previous, is_foreign):
    # type: (MarathonResource, Json, Callable[[Json], bool]) -> List[str]
    """Returns the lines that describe the outcome. `is_foreign` recognizes a definition that somebody else has deployed."""
    step, spec = resource.step, dict(previous)
    version = spec.pop("version")
    # Pods have no request for a version.
    body = spec if resource.kind == "pods" else {"version": version}
    target = "%s to its version %s" % (resource.id, version)
    step.deadline = time.time() + min(step.config["seconds"], MAX_ROLLBACK_SECONDS)
    step.allow_elections()
    # A complete update would ignore the version.
    query = "&partialUpdate=true" if resource.kind == "apps" and not step.config["merges"] else ""
    leader, has_asked = Leader(resource), False
    while True:
        if leader.had_to_wait():
            continue

        # A deployment that starts after this list can belong to a newer release.
        known = {deployment["id"] for deployment in resource.deployments()}
        current = definition_in(resource, resource.read())
        if current is None:
            return ["no rollback, because somebody has removed " + resource.id]
        # The response to an earlier request can have been lost.
        if has_asked and comparable(step.config, current) == comparable(step.config, previous):
            return outcome_of_rollback(resource, target)
        if is_foreign(current):
            return ["no rollback, because a different release has changed %s meanwhile" % resource.id]
        refusal = volume_refusal(resource, current, previous)
        if refusal:
            return [refusal]

        step.log_once("the release is not healthy; rolling back " + target)
        has_asked = True
        answer = resource.change("PUT", query, body, lambda deployment: deployment["id"] not in known)  # noqa: B023
        if answer:
            break

    if answer[0] not in (200, 201):
        return ["Marathon refused to roll back %s: %s" % (target, resource.error_text(*answer))]
    kept = instances_to_keep(previous, current) if resource.kind == "apps" else set()
    if kept:
        keep_instances(resource, kept, answer[1]["deploymentId"])
    return outcome_of_rollback(resource, target)


def outcome_of_rollback(resource, target):
    # type: (MarathonResource, str) -> List[str]
    lines = Progress(resource, MAX_ROLLBACK_SECONDS, gives_up=True).wait()
    if lines:
        return ["rolled back %s, which is not healthy yet:" % target] + lines
    return ["rolled back %s, which is healthy; the next apply tries the release again" % target]
