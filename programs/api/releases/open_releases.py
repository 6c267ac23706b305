"""The releases that an election would damage.

A new leader of Marathon resumes each deployment by killing as many old instances as there are extra ones, even if no new
instance is healthy.
"""

import time
from typing import List, Set

from programs.api.aliases import Json
from programs.api.frameworks.marathon_counts import affected, pod_as_application
from programs.api.volumes.persistent_volumes import declaring_volumes
from programs.shared.marathon_health import instance_counts, parse_time


def seconds_running(deployment):
    # type: (Json) -> int
    # The version of a deployment is the time of its start.
    return int(time.time() - parse_time(deployment["version"]))


def awaiting_restart(deployments):
    # type: (List[Json]) -> Set[str]
    """The applications and pods that the current or a later step of a deployment restarts."""
    steps = [step for each in deployments for step in each.get("steps", [])[max(each.get("currentStep", 1) - 1, 0) :]]
    # Old versions of Marathon have a plain list for a step, or `type` in place of `action`.
    actions = [action for step in steps for action in (step["actions"] if isinstance(step, dict) else step)]
    return {each.get("app") or each["pod"] for each in actions if each.get("action", each.get("type")).startswith("Restart")}


def open_releases(deployments, apps, pods):
    # type: (List[Json], List[Json], List[Json]) -> List[Json]
    """The deployments that have running instances to lose. An application with a persistent volume never has extra instances."""
    with_volumes = set(declaring_volumes(apps, pods))
    restarting = awaiting_restart(deployments)
    new_healthy, at_risk = {}, set()
    for app in apps + [pod_as_application(pod, deployments) for pod in pods]:
        running, new_healthy[app["id"]], outdated = instance_counts(app)
        # Marathon's own rollback gets a version in the past, so that the instances which it replaces do not look outdated.
        can_lose = outdated > 0 or (running > 0 and app["id"] in restarting)
        if can_lose and app["instances"] > 0 and app["id"] not in with_volumes:
            at_risk.add(app["id"])

    return [
        {
            "id": deployment["id"],
            "affected": affected(deployment),
            "atRisk": sorted(at_risk.intersection(affected(deployment))),
            "hasVolumes": not with_volumes.isdisjoint(affected(deployment)),
            "newHealthy": sum(new_healthy.get(name, 0) for name in affected(deployment)),
            "age": seconds_running(deployment),
        }
        for deployment in deployments
        if not at_risk.isdisjoint(affected(deployment))
    ]
