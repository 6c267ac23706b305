"""Compares an application, a group, or a pod in Marathon with the input of its step, which has these fields:

- `kind`: "apps", "groups", or "pods"
- `id` and `definition`
- `comparison`: the relevant fields with their defaults, because Marathon adds fields to a definition
- `decided`: the fields that Marathon chooses, by application ID
- `autoscaled` (optional): IDs of the applications or the pod that keep their current number of instances
"""

import copy
from typing import Dict, List, Optional

from programs.api.aliases import Hide, Json
from programs.api.definitions.comparison import field_changes, normalize, without_empty

UNORDERED_LISTS = ("acceptedResourceRoles", "constraints", "dependencies", "healthChecks", "httpStatusCodesForReady")


def groups_of(group):
    # type: (Json) -> List[Json]
    """The group and all groups below it."""
    return [group] + [each for child in group.get("groups") or [] for each in groups_of(child)]


def applications_by_id(group):
    # type: (Json) -> Dict[str, Json]
    return {app["id"]: app for each in groups_of(group) for app in each.get("apps") or []}


def parts_of(config, resource):
    # type: (Json, Json) -> Dict[str, Json]
    """The applications or the pod of a definition, by ID."""
    return applications_by_id(resource) if config["kind"] == "groups" else {config["id"]: resource}


def autoscaled_counts(config, current):
    # type: (Json, Optional[Json]) -> Dict[str, int]
    """The number of instances of each autoscaled application or pod that Marathon has."""
    parts = parts_of(config, current) if current else {}
    scalings = {name: parts[name].get("scaling", parts[name]) for name in config.get("autoscaled", []) if name in parts}
    return {name: scaling.get("instances", 1) for name, scaling in scalings.items()}


def wanted_definition(config, current):
    # type: (Json, Optional[Json]) -> Json
    """The definition with the numbers that autoscalers have chosen. Omitting them would reset them to 1."""
    definition = copy.deepcopy(config["definition"])
    parts = parts_of(config, definition)
    for name, count in autoscaled_counts(config, current).items():
        if name in parts:
            holder = parts[name].setdefault("scaling", {"kind": "fixed"}) if config["kind"] == "pods" else parts[name]
            holder["instances"] = count
    return definition


def rules_of(config, app_id):
    # type: (Json, str) -> Json
    decided = config["decided"].get(app_id, [])
    return {field: rule for field, rule in config["comparison"].items() if field not in decided}


def with_pod_defaults(original, rules):
    # type: (Json, Json) -> Json
    """Adds the defaults that the catalogue cannot express: objects that Marathon always reports, and values that depend on other
    fields.
    """
    pod = copy.deepcopy(original)
    for name in ("executorResources", "scaling", "scheduling"):
        pod.setdefault(name, {})
    disks = [volume["persistent"] for volume in pod.get("volumes", []) if "persistent" in volume]
    for disk in disks:
        disk.setdefault("type", "mount" if "profileName" in disk else "root")
    scheduling = pod["scheduling"]
    scheduling.setdefault("backoff", {})
    scheduling.setdefault("upgrade", {"minimumHealthCapacity": 0.5, "maximumOverCapacity": 0} if disks else {})
    strategy = scheduling.setdefault("unreachableStrategy", "disabled" if disks else {})
    if strategy != "disabled":
        scheduling["unreachableStrategy"] = dict(rules["scheduling"]["unreachableStrategy"]["="], **strategy)
    pod["networks"] = pod.get("networks") or [{"mode": "host"}]
    for container in pod.get("containers", []):
        # Marathon discards this field.
        container.pop("check", None)
        if pod["networks"][0].get("mode", "container") != "container":
            for endpoint in container.get("endpoints", []):
                endpoint.setdefault("hostPort", 0)
    return pod


def comparable(config, resource):
    # type: (Json, Json) -> Dict[str, Json]
    """The applications or the pod of a definition, normalized and by ID."""
    if config["kind"] == "pods":
        resource = with_pod_defaults(resource, config["comparison"])
    return {name: normalize(part, rules_of(config, name), UNORDERED_LISTS) for name, part in parts_of(config, resource).items()}


def group_dependencies(group):
    # type: (Json) -> Dict[str, Json]
    return {each["id"]: {"dependencies": without_empty(sorted(each.get("dependencies") or []))} for each in groups_of(group)}


def changes_by_id(old, new, hide, noun=""):
    # type: (Dict[str, Json], Dict[str, Json], Hide, str) -> List[str]
    lines = []
    for name in sorted(set(old) | set(new)):
        if name in old and name in new:
            lines += field_changes(name, old[name], new[name], hide)
        else:
            lines.append(("removing " if name in old else "creating ") + noun + name)
    return lines


def definition_changes(config, current, hide):
    # type: (Json, Optional[Json], Hide) -> List[str]
    """Returns a line for each difference.

    `current` is the application, the group, or the pod's `spec`, or None if Marathon lacks it.
    """
    definition = wanted_definition(config, current)
    lines = changes_by_id(comparable(config, current) if current else {}, comparable(config, definition), hide)
    if config["kind"] == "groups":
        lines += changes_by_id(group_dependencies(current) if current else {}, group_dependencies(definition), hide, "the group ")
    return lines
