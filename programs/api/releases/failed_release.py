"""Rolls back a release that an earlier apply has left open."""

from typing import List, Optional, Tuple

from programs.api.aliases import Json
from programs.api.frameworks.framework_client import FrameworkClient
from programs.shared.marathon_health import OWN_PROTOCOLS, healthy_tasks, is_current, running_in, version_digits


def split_by_version(app):
    # type: (Json) -> Tuple[List[Json], List[Json]]
    """The running tasks of other versions, and those of the current one. After a rollback, the others can be later."""
    running = running_in(app)
    return [task for task in running if not is_current(app, task)], [task for task in running if is_current(app, task)]


def remove_broken_surplus(api, app):
    # type: (FrameworkClient, Json) -> None
    """A rollback first kills the surplus. Marathon ignores the results of its own checks in that choice, and could kill good tasks."""
    if not any(check.get("protocol", "HTTP") in OWN_PROTOCOLS for check in app.get("healthChecks") or []):
        return
    old, new = split_by_version(app)
    surplus = max(len(old) + len(new) - app["instances"], 0)
    healthy = healthy_tasks(app)
    broken = [task["id"] for task in new if task not in healthy][:surplus]
    if broken:
        # Without `wipe`, Marathon would start them again.
        api.call("POST", "/v2/tasks/delete?wipe=true", {"ids": broken})


def serving_version(app):
    # type: (Json) -> Optional[str]
    """The newest version among the old tasks, preferably among the healthy ones."""
    old, _ = split_by_version(app)
    candidates = [task["version"] for task in healthy_tasks(app) if not is_current(app, task)] or [
        task["version"] for task in old
    ]
    return max(candidates, key=version_digits) if candidates else None


def roll_back_release(api, release):
    # type: (FrameworkClient, Json) -> Tuple[int, Json]
    """Returns Marathon's answer. The release must not change an application with a persistent volume, which `wipe` would delete."""
    # A pod is not found.
    found = [api.get("/v2/apps%s?embed=app.tasks" % name, {}) for name in release["atRisk"]]
    apps = [each["app"] for each in found if each]
    for app in apps:
        remove_broken_surplus(api, app)

    # The deployment's own rollback restores the definition before it, which is broken too after two failed releases.
    version = serving_version(apps[0]) if apps and len(release["affected"]) == 1 else None
    if version is not None:
        answer = api.call("PUT", "/v2/apps%s?force=true&partialUpdate=true" % apps[0]["id"], {"version": version})
        # Marathon deletes old versions.
        if answer[0] != 404:
            return answer
    return api.call("DELETE", "/v2/deployments/%s?force=false" % release["id"])
