"""The persistent volumes of an agent, which is an entry of the master's /slaves. Their tasks can run on no other agent."""

import re
from typing import List, Optional, Set

from programs.api.aliases import Json

# The path of an application or a pod with underscores, the name of the volume, and a UUID.
MARATHON_VOLUME = r"([^#]+)#[^#]+#[0-9a-f-]{36}$"


def disks_in(resources):
    # type: (List[Json]) -> List[Json]
    """The field `disk` of each persistent volume."""
    return [each["disk"] for each in resources if "persistence" in each.get("disk", {})]


def disks_of(agent):
    # type: (Json) -> List[Json]
    return disks_in([each for listed in agent.get("reserved_resources_full", {}).values() for each in listed])


def volumes_of(agent):
    # type: (Json) -> List[str]
    return sorted(disk["persistence"]["id"] for disk in disks_of(agent))


def application_of(disk):
    # type: (Json) -> Optional[str]
    """The path of the application or pod for which Marathon has created a volume."""
    match = re.match(MARATHON_VOLUME, disk["persistence"]["id"])
    return "/" + match.group(1).replace("_", "/") if match else None


def applications_of(disks):
    # type: (List[Json]) -> Set[str]
    return {path for path in map(application_of, disks) if path}


def pinned_applications(agent):
    # type: (Json) -> Set[str]
    return applications_of(disks_of(agent))


def running_pinned_applications(agent):
    # type: (Json) -> Set[str]
    return applications_of(disks_in(agent.get("used_resources_full", [])))


def declaring_volumes(apps, pods):
    # type: (List[Json], List[Json]) -> List[str]
    """The paths of the applications and pods with a persistent volume. The arguments are from Marathon's /v2/apps and /v2/pods/::status."""
    owners = [(app["id"], app.get("container") or {}) for app in apps] + [(pod["id"], pod["spec"]) for pod in pods]
    return sorted(path for path, owner in owners if any(volume.get("persistent") for volume in owner.get("volumes") or []))


def has_hidden_disk(agent):
    # type: (Json) -> bool
    """Whether some disk is reserved for a role that the caller may not view. Mesos omits such reservations without an error."""
    if "unreserved_resources" not in agent:
        return False
    visible = [agent["unreserved_resources"]] + list(agent.get("reserved_resources", {}).values())
    return bool(agent.get("resources", {}).get("disk", 0) - sum(each.get("disk", 0) for each in visible) >= 1)
