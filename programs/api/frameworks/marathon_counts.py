"""Reads Marathon's deployments, and gives a pod the status of an application."""

from typing import List

from programs.api.aliases import Json

# Stands for all checks of a pod's containers, which its status does not describe.
POD_CHECKS = [{"protocol": "POD"}]


def affected(deployment):
    # type: (Json) -> List[str]
    return sorted(deployment.get("affectedApps", []) + deployment.get("affectedPods", []))


def restarts_pod(deployment, pod_id):
    # type: (Json, str) -> bool
    if pod_id not in deployment.get("affectedPods", []):
        return False
    actions = [action for step in deployment["steps"] for action in step["actions"]]
    return any(action.get("pod") == pod_id and action["action"] == "RestartPod" for action in actions)


def host_ports(instance):
    # type: (Json) -> List[int]
    endpoints = [endpoint for container in instance.get("containers", []) for endpoint in container.get("endpoints", [])]
    return [endpoint["allocatedHostPort"] for endpoint in endpoints if "allocatedHostPort" in endpoint]


def first_task_id(containers):
    # type: (List[Json]) -> str
    """Stands for all tasks of one attempt of a pod's instance. It is empty between two attempts."""
    return min([container["containerId"] for container in containers if container.get("containerId")] or [""])


def spec_version(instance):
    # type: (Json) -> str
    return instance.get("specReference", "").split("::versions/")[-1]


def instance_as_task(instance):
    # type: (Json) -> Json
    """Marathon judges the containers of a pod itself, by the reports of their current tasks."""
    task_id = first_task_id(instance.get("containers", []))
    task = {
        "state": "TASK_RUNNING" if instance["status"] in ("STABLE", "DEGRADED") else "TASK_STAGING",
        "version": spec_version(instance),
        "startedAt": instance.get("statusSince"),
        "healthCheckResults": [{"alive": True}] if instance["status"] == "STABLE" else [],
        "host": instance.get("agentHostname"),
        "slaveId": instance.get("agentId"),
        "ports": host_ports(instance),
    }
    return dict(task, id=task_id) if task_id else task


def pod_as_application(pod, deployments):
    # type: (Json, List[Json]) -> Json
    """Converts the status of a pod to the fields of an application's status."""
    tasks = [instance_as_task(instance) for instance in pod.get("instances", [])]
    own = [item for item in deployments if pod["id"] in item.get("affectedPods", [])]
    version, is_restarted = pod["spec"].get("version"), any(restarts_pod(item, pod["id"]) for item in own)
    return {
        "id": pod["id"],
        "instances": pod["spec"].get("scaling", {}).get("instances", 1),
        "healthChecks": POD_CHECKS,
        "tasks": tasks,
        "deployments": own,
        "version": version,
        # Scaling also changes the version of a pod, but keeps its instances.
        "equalVersions": [] if is_restarted else [task["version"] for task in tasks],
    }
