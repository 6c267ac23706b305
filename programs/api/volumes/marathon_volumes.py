"""Keeps a step from deleting persistent volumes without consent.

Marathon deletes them only with their application or pod. It keeps those of instances that it scales down, and refuses to change
the volumes of a definition. The checks read what Marathon runs, so they also cover definitions that others have deployed.
"""

from typing import Iterable, List, Optional, Set

from programs.api.aliases import Json
from programs.api.consent import ACCEPT_LOSS, accepted_losses
from programs.api.definitions.marathon_comparison import applications_by_id, groups_of
from programs.api.frameworks.step import Step
from programs.api.volumes.persistent_volumes import declaring_volumes


def volume_owners(kind, current):
    # type: (str, Optional[Json]) -> Set[str]
    """The IDs of the applications and pods with persistent volumes in a result of `MarathonResource.read()`."""
    if current is None:
        return set()

    groups = groups_of(current) if kind == "groups" else [{kind: [current]}]
    return {name for each in groups for name in declaring_volumes(each.get("apps") or [], each.get("pods") or [])}


def dropped_owners(current, wanted):
    # type: (Json, Json) -> Set[str]
    """The owners of volumes that a new definition of a group removes. A pod stays as long as its own group does."""
    groups = {each["id"] for each in groups_of(wanted)}
    apps = applications_by_id(wanted)

    dropped_apps = [app for name, app in applications_by_id(current).items() if name not in apps]
    dropped_pods = [pod for each in groups_of(current) if each["id"] not in groups for pod in each.get("pods") or []]
    return set(declaring_volumes(dropped_apps, dropped_pods))


def without_consent(step, owners):
    # type: (Step, Set[str]) -> List[str]
    """The input has `destroys` for an explicit RemovalPolicy.DESTROY."""
    return [] if step.config.get("destroys") else sorted(owners - accepted_losses())


def consent_for(owners):
    # type: (Iterable[str]) -> str
    return "the environment variable %s=%s" % (ACCEPT_LOSS, ",".join(sorted(accepted_losses().union(owners))))


def require_consent(step, owners, place):
    # type: (Step, Set[str], str) -> None
    """Call this before a request that removes these owners of volumes from `place`."""
    refused = without_consent(step, owners)
    if refused:
        step.refuse(
            "removing %s would delete the data in persistent volumes, without a snapshot. To keep the data, keep each ID in %s; "
            "to give it up, apply again with %s" % (", ".join(refused), place, consent_for(refused))
        )

    for name in sorted(owners):
        step.log_once("warning: deleting the persistent volumes of " + name)
