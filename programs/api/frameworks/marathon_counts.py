"""Counts the instances of Marathon's applications and pods. During a release, only those of the new version count."""

import re
from typing import List, Tuple

from programs.api.aliases import Json

# Marathon runs the health checks of these protocols itself. Mesos runs the others.
OWN_PROTOCOLS = ("HTTP", "HTTPS", "TCP")


def affected(deployment):
    # type: (Json) -> List[str]
    return sorted(deployment.get("affectedApps", []) + deployment.get("affectedPods", []))


def restarts_pod(deployment, pod_id):
    # type: (Json, str) -> bool
    if pod_id not in deployment.get("affectedPods", []):
        return False
    actions = [action for step in deployment["steps"] for action in step["actions"]]
    return any(action.get("pod") == pod_id and action["action"] == "RestartPod" for action in actions)


def version_digits(text):
    # type: (str) -> str
    """Marathon writes the time of a version with and without trailing zeros."""
    return re.sub(r"\D", "", text.split("::versions/")[-1]).rstrip("0")


def is_healthy(task):
    # type: (Json) -> bool
    results = [result for result in task.get("healthCheckResults") or [] if result]
    return bool(results) and all(result["alive"] for result in results)


def count_stable(instances):
    # type: (List[Json]) -> int
    return len([item for item in instances if item["status"] == "STABLE"])


def host_ports(instance):
    # type: (Json) -> List[int]
    endpoints = [endpoint for container in instance.get("containers", []) for endpoint in container.get("endpoints", [])]
    return [endpoint["allocatedHostPort"] for endpoint in endpoints if "allocatedHostPort" in endpoint]


def pod_as_application(pod, deployments):
    # type: (Json, List[Json]) -> Json
    """Converts the status of a pod to the fields of an application's status."""
    running = [item for item in pod.get("instances", []) if item["status"] in ("STABLE", "DEGRADED")]
    own = [item for item in deployments if pod["id"] in item.get("affectedPods", [])]
    old = []
    # Scaling also changes the version of a pod, but keeps its instances.
    if any(restarts_pod(item, pod["id"]) for item in own):
        old = [item for item in running if version_digits(item["specReference"]) != version_digits(pod["spec"]["version"])]
    return {
        "id": pod["id"],
        "instances": pod["spec"]["scaling"]["instances"],
        "healthChecks": True,
        "tasksRunning": len(running),
        "tasksHealthy": count_stable(running),
        "tasksStats": {"withOutdatedConfig": {"stats": {"counts": {"running": len(old), "healthy": count_stable(old)}}}},
        "tasks": [{"host": item.get("agentHostname"), "ports": host_ports(item)} for item in running],
        "deployments": own,
        "versionInfo": {"lastConfigChangeAt": pod["spec"].get("version")},
    }


def instance_counts(app):
    # type: (Json) -> Tuple[int, int, int]
    """Returns how many instances of the current version run, how many of those are healthy, and how many of older versions run."""
    # Marathon 1.9 renamed this field, but not the value of `embed` that requests it.
    stats = app.get("tasksStats") or app.get("taskStats", {})
    old = stats.get("withOutdatedConfig", {}).get("stats", {}).get("counts", {})
    running = app.get("tasksRunning", 0) - old.get("running", 0)
    healthy = app.get("tasksHealthy", 0) - old.get("healthy", 0) if app.get("healthChecks") else running
    return running, healthy, old.get("running", 0)
