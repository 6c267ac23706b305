"""Marathon's documents about the application /web and the pod /pod."""

import time
from typing import Any

from program_case import START

Json = dict[str, Any]


def stamp(seconds: int) -> str:
    """Marathon's form of a time, which counts from the start of the case."""
    return time.strftime("%Y-%m-%dT%H:%M:%S.123Z", time.gmtime(START + seconds))


OLDEST, OLD, NEW, LATER = stamp(-9000), stamp(-5000), stamp(-1000), stamp(-500)
DEPLOYING = [{"id": "d1"}]
NOT_FOUND = (404, {"message": "not found"})

READY_LEADER = {
    "GET /v2/deployments": [],
    "GET /v2/queue": {"queue": []},
    "GET /v2/info": {"marathon_config": {"mesos_leader_ui_url": "http://master.invalid"}},
    # Each version has a different definition.
    **{
        f"GET /v2/apps{name}/versions/{version}": {"cmd": version, "version": version}
        for name in ("/web", "/a", "/b")
        for version in (OLD, NEW, LATER)
    },
}
UNREGISTERED: Json = {"marathon_config": {}}


def app(running: int = 2, healthy: int = 2, outdated: int = 0, failing: int = 0, **fields: Any) -> Json:
    """`running`, `healthy`, and `failing` count the instances of the version NEW. The outdated ones are healthy."""
    results = [[{"alive": True}]] * healthy + [[{"alive": False}]] * failing + [[]] * running
    tasks = [{"version": NEW, "healthCheckResults": each} for each in results[:running]]
    return {
        "id": "/web",
        "instances": 2,
        "version": NEW,
        "versionInfo": {"lastConfigChangeAt": NEW},
        "healthChecks": [{"protocol": "MESOS_HTTP"}],
        "tasks": tasks + [{"version": OLD, "healthCheckResults": [{"alive": True}]}] * outdated,
        **fields,
    }


def without(document: Json, *names: str) -> Json:
    return {name: value for name, value in document.items() if name not in names}


def task(name: str, version: str = NEW, started: int = 0, alive: bool | None = None, **fields: Any) -> Json:
    results = [] if alive is None else [{"alive": alive}]
    known = {"id": name, "version": version, "startedAt": stamp(started), "healthCheckResults": results}
    return {**known, "state": "TASK_RUNNING", **fields}


def failure(name: str = "new.1", message: str = "Command exited with status 1", **fields: Any) -> Json:
    """The failure of a task that the release has started."""
    return {"taskId": name, "state": "TASK_FAILED", "message": message, "version": NEW, **fields}


def pod(*instances: Json, **fields: Any) -> Json:
    spec = {"id": "/pod", "version": NEW, "scaling": {"instances": 1}}
    return {"id": "/pod", "spec": spec, "instances": list(instances), **fields}


def pod_instance(status: str = "STABLE", **fields: Any) -> Json:
    return {"id": "i1", "status": status, "agentHostname": "agent-1", "specReference": "/v2/pods/pod::versions/" + NEW, **fields}


def container(ending: str, **fields: Any) -> Json:
    return {"containerId": "pod.instance-0a1b2c3d-0000-0000-0000-0123456789ab." + ending, **fields}


def read_request(kind: str) -> str:
    """The request with which the programs read /web, /pod, or the group /shop."""
    embed = ("counts", "deployments", "lastTaskFailure", "tasks")
    if kind == "pods":
        return "GET /v2/pods/pod::status"
    if kind == "apps":
        return "GET /v2/apps/web?" + "&".join(f"embed=app.{name}" for name in embed)

    parts = ["groups", "apps", "pods", *(f"apps.{name}" for name in embed)]
    return "GET /v2/groups/shop?" + "&".join(f"embed=group.{name}" for name in parts)


IDS = {"apps": "/web", "groups": "/shop", "pods": "/pod"}


def group(*apps: Json) -> Json:
    return {"id": "/shop", "version": NEW, "apps": list(apps)}


def answer_with(kind: str, state: Json | None) -> Any:
    if state is None:
        return NOT_FOUND
    return {"app": state} if kind == "apps" else state
