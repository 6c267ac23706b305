"""Reports the leader of Marathon, its running deployments, and the healthy instances of its applications and pods.

Besides those of the client, the input can have the field `missing`: the host names of agents whose instances do not count.
With `listsHosts`, the report also says where the healthy instances run.
"""

from typing import Dict, List, Set, Tuple

from programs.api.aliases import Json
from programs.api.frameworks.framework_client import FrameworkClient
from programs.api.releases.launch_queue import waiting_reasons
from programs.api.frameworks.marathon_counts import affected, instance_counts, is_healthy, pod_as_application, version_digits
from programs.api.releases.open_releases import open_releases, seconds_running
from programs.api.volumes.persistent_volumes import declaring_volumes
from programs.api.frameworks.step import Step, read_input
from programs.cli.report import MAX_REPORTED, report

MAX_DEPLOYMENTS = 20


def application_health(app):
    # type: (Json) -> Json
    _, healthy, outdated = instance_counts(app)
    # During a release, the instances of older versions also answer requests.
    serving = app.get("tasksHealthy" if app.get("healthChecks") else "tasksRunning", 0)
    return {"id": app["id"], "healthy": healthy, "wanted": app["instances"], "outdated": outdated, "serving": serving}


def without_tasks_on(missing, app):
    # type: (Set[str], Json) -> Json
    """The health of an application without its tasks on these agents."""
    health = application_health(app)
    tasks = [
        task for task in app.get("tasks") or [] if task["host"] in missing and task.get("state", "TASK_RUNNING") == "TASK_RUNNING"
    ]
    counted = [task for task in tasks if not app.get("healthChecks") or is_healthy(task)]
    changed = version_digits(app.get("versionInfo", {}).get("lastConfigChangeAt", ""))
    current = [task for task in counted if version_digits(task["version"]) >= changed]
    return dict(
        health,
        healthy=max(health["healthy"] - len(current), 0),
        serving=max(health["serving"] - len(counted), 0),
        missing=[task["host"] for task in tasks],
    )


def pod_health(missing, pod, deployments):
    # type: (Set[str], Json, List[Json]) -> Json
    instances = pod.get("instances", [])
    present = [item for item in instances if item.get("agentHostname") not in missing]
    health = application_health(pod_as_application(dict(pod, instances=present), deployments))
    hosts = [item["agentHostname"] for item in instances if item.get("agentHostname") in missing]
    return dict(health, missing=hosts) if hosts else health


def deployment_summary(deployment):
    # type: (Json) -> Json
    names = affected(deployment)
    return {"first": names[0], "count": len(names), "minutes": seconds_running(deployment) // 60}


def pod_constraints(pod):
    # type: (Json) -> List[List[str]]
    constraints = pod["spec"].get("scheduling", {}).get("placement", {}).get("constraints", [])
    return [[each["fieldName"], each["operator"], each.get("value", "")] for each in constraints]


def by_constraints(apps, pods):
    # type: (List[Json], List[Json]) -> List[Json]
    pinned = set(declaring_volumes(apps, pods))
    listed = [(app["id"], app.get("constraints")) for app in apps] + [(pod["id"], pod_constraints(pod)) for pod in pods]
    groups = {}  # type: Dict[Tuple[Tuple[str, ...], ...], List[str]]
    for name, constraints in listed:
        if constraints and name not in pinned:
            groups.setdefault(tuple(sorted(map(tuple, constraints))), []).append(name)
    return [{"constraints": key, "ids": sorted(names)} for key, names in sorted(groups.items())]


def serving_hosts(app):
    # type: (Json) -> List[str]
    running = [task for task in app.get("tasks") or [] if task.get("state", "TASK_RUNNING") == "TASK_RUNNING"]
    healthy = [task for task in running if is_healthy(task)]
    # An application can have no health check, and a new leader can lack the results.
    unchecked = [task for task in running if not any(task.get("healthCheckResults") or [])]
    return sorted({task["host"] for task in healthy or unchecked})


def hosts_by_id(apps, pods):
    # type: (List[Json], List[Json]) -> Dict[str, List[str]]
    hosts = {app["id"]: serving_hosts(app) for app in apps}
    for pod in pods:
        stable = [item for item in pod.get("instances", []) if item["status"] == "STABLE"]
        hosts[pod["id"]] = sorted({item["agentHostname"] for item in stable if item.get("agentHostname")})
    return hosts


def marathon_status(client, missing, lists_hosts):
    # type: (FrameworkClient, Set[str], bool) -> Json
    deployments = sorted(filter(affected, client.get("/v2/deployments")), key=lambda item: item["version"])
    tasks = "&embed=apps.tasks" if missing or lists_hosts else ""
    apps = client.get("/v2/apps?embed=apps.counts&embed=apps.taskStats" + tasks)["apps"]
    healths = [without_tasks_on(missing, app) if missing else application_health(app) for app in apps]
    # Marathon has pods since 1.4.
    pods = client.get("/v2/pods/::status", [])
    healths += [pod_health(missing, pod, deployments) for pod in pods]
    healths.sort(key=lambda item: item["id"])
    unhealthy = [item for item in healths if item["healthy"] < item["wanted"]]
    return {
        "leader": client.get("/v2/leader")["leader"].split(":")[0],
        "applications": len(healths),
        "listed": [[item["id"], item["healthy"], item["wanted"], item["serving"]] for item in healths],
        "unhealthy": unhealthy[:MAX_REPORTED],
        "unhealthyCount": len(unhealthy),
        "waiting": dict(sorted(waiting_reasons(client).items())[:MAX_REPORTED]) if unhealthy else {},
        "hosts": hosts_by_id(apps, pods) if lists_hosts else {},
        "constrained": by_constraints(apps, pods),
        "usesVolumes": bool(declaring_volumes(apps, pods)),
        "releasing": sorted(name for release in open_releases(deployments, apps, pods) for name in release["atRisk"]),
        "deployments": [deployment_summary(item) for item in deployments[:MAX_DEPLOYMENTS]],
    }


def main():
    # type: () -> None
    params = read_input()
    report(marathon_status(FrameworkClient(Step(params)), set(params.get("missing", [])), params.get("listsHosts", False)))


if __name__ == "__main__":
    main()
