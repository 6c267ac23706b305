"""Applications, their tasks, and their deployments. Like Marathon, it replaces a task only after Mesos has reported its end."""
import datetime
import math
import queue
import threading
import uuid

import logback

DEFAULTS = {"cmd": None, "env": {}, "labels": {}, "instances": 1, "cpus": 1.0, "mem": 128.0, "constraints": [], "healthChecks": [],
            "portDefinitions": [{"port": 0}], "networks": [{"mode": "host"}], "upgradeStrategy": {"minimumHealthCapacity": 1, "maximumOverCapacity": 1}}
CHECK_DEFAULTS = {"portIndex": 0, "gracePeriodSeconds": 300, "intervalSeconds": 60, "timeoutSeconds": 20, "delaySeconds": 15}
# Fields that every answer has, and that accept only these values.
FIXED = {"disk": 0, "gpus": 0, "executor": "", "backoffFactor": 1.15, "requirePorts": False, "killSelection": "YOUNGEST_FIRST"}
# Tasks restart without a delay, never become unreachable, and have no kill policy.
IGNORED = {"backoffSeconds", "maxLaunchDelaySeconds", "unreachableStrategy", "taskKillGracePeriodSeconds"}
UNIQUE = ["hostname", "UNIQUE"]
LIVE = ("TASK_STAGING", "TASK_STARTING", "TASK_RUNNING", "TASK_KILLING")
FAILED = ("TASK_FAILED", "TASK_ERROR", "TASK_LOST", "TASK_DROPPED", "TASK_GONE", "TASK_GONE_BY_OPERATOR", "TASK_UNKNOWN")


class Unsupported(Exception):
    pass


class UnknownVersion(Exception):
    pass


class Locked(Exception):
    """Its argument is the ID of the deployment that holds the lock."""


class Applications:
    def __init__(self) -> None:
        self.definitions, self.tasks, self.deployments, self.subscribers = {}, {}, {}, []
        # The IDs of the tasks that must end.
        self.doomed, self.kills = set(), queue.Queue()
        # The ended tasks whose instances start again, by application and time of its last change.
        self.restarts = {}
        # By application: the instances of its current version, including those that wait for an offer.
        self.scheduled = {}
        # By application: all its definitions, with the current one last.
        self.histories = {}
        # By application, and only in a leader's memory: how many instances may exist, and the new tasks that have replaced an old one.
        self.capacities, self.replacements = {}, {}
        # By application: its last failed task. A task that has finished, or that Mesos has killed, is no failure.
        self.failures = {}
        # The simulated Mesos cannot.
        self.runs_containers = False
        self.lock = threading.Lock()
        # No port is used twice, so that a stale route fails.
        self.next_port = 31000

    def put(self, definition: dict, force: bool) -> dict:
        """Every change except scaling restarts the application, by its upgrade strategy."""
        version = _now()
        app = {**DEFAULTS, **FIXED, **definition, "version": version, "versionInfo": {"lastConfigChangeAt": version, "lastScalingAt": version}}
        app["healthChecks"] = [{**CHECK_DEFAULTS, **({"path": "/"} if check["protocol"] == "MESOS_HTTP" else {}), **check} for check in app["healthChecks"]]
        unsupported = [*(definition.keys() - {"id", *DEFAULTS, *FIXED, *IGNORED, *["container"] * self.runs_containers}), *(name for name in FIXED if app[name] != FIXED[name]),
                       *(each for each in app["constraints"] if each != UNIQUE),
                       *(check["protocol"] for check in app["healthChecks"] if check["protocol"] not in ("MESOS_HTTP", "MESOS_TCP"))]
        if unsupported:
            raise Unsupported(unsupported)
        if app["id"] in self.deployments and not force:
            raise Locked(self.deployments[app["id"]]["id"])
        history = self.histories.setdefault(app["id"], [])
        is_scaling = bool(history) and _unscaled(history[-1]) == _unscaled(app)
        if is_scaling:
            app["versionInfo"]["lastConfigChangeAt"] = _changed(history[-1])
        history.append(app)
        self.definitions[app["id"]] = app
        actions = [{"action": "RestartApplication" if len(history) > 1 and not is_scaling else "ScaleApplication", "app": app["id"]}]
        self.deployments[app["id"]] = {"id": str(uuid.uuid4()), "version": version, "affectedApps": [app["id"]], "affectedPods": [],
                                       "steps": [{"actions": actions}], "currentActions": actions, "currentStep": 1, "totalSteps": 1}
        self.publish("api_post_event", appDefinition=app)
        deployment_id = self.deployments[app["id"]]["id"]
        self.scheduled[app["id"]] = 0
        if is_scaling:
            self.scheduled[app["id"]] = max(0, app["instances"] - len(self.tasks_of(app, current=False)))
            self.kill(self.tasks_of(app)[app["instances"]:])
        self.begin(app)
        return {"version": version, "deploymentId": deployment_id}

    def revert(self, app_id: str) -> dict:
        """Undoes the last change."""
        history = self.histories[app_id]
        if len(history) == 1:
            return self.delete(app_id)
        return self.roll_back(app_id, history[-2]["version"], force=True)

    def roll_back(self, app_id: str, version: str, force: bool) -> dict:
        """The former definition gets a new version, so its old instances are replaced too."""
        former = self.version_of(app_id, version)
        return self.put({name: value for name, value in former.items() if not name.startswith("version")}, force)

    def version_of(self, app_id: str, version: str) -> dict:
        former = next((app for app in self.histories.get(app_id, []) if app["version"] == version), None)
        if former is None:
            raise UnknownVersion
        return former

    def wipe(self, task_ids: list[str]) -> None:
        """Ends tasks with their instances."""
        tasks = [self.tasks[task_id] for task_id in task_ids if task_id in self.tasks]
        for task in tasks:
            self.scheduled[task["appId"]] -= task["version"] >= _changed(self.definitions[task["appId"]])
        self.kill(tasks)

    def kill(self, tasks: list[dict]) -> None:
        for task in tasks:
            self.doomed.add(task["id"])
            self.kills.put(task)

    def resume(self) -> None:
        """A new leader repeats the unconfirmed kills, and begins each deployment again."""
        for task_id in self.doomed & self.tasks.keys():
            self.kills.put(self.tasks[task_id])
        for app_id in list(self.deployments):
            self.begin(self.definitions[app_id])

    def begin(self, app: dict) -> None:
        existing = len(self.tasks_of(app, current=False)) + self.scheduled[app["id"]]
        healthy = [task["id"] for task in self.tasks_of(app) if task["id"] not in self.doomed and _is_ready(app, task)]
        surplus, self.capacities[app["id"]] = _restart_strategy(app, existing, len(healthy))
        self.replacements[app["id"]] = set(healthy)
        self.kill_old(app, surplus if _changed(app) == app["version"] else 0)
        self.proceed(app)

    def delete(self, app_id: str) -> dict:
        self.kill(self.tasks_of(self.definitions.pop(app_id)))
        self.deployments.pop(app_id, None)
        del self.histories[app_id]
        self.failures.pop(app_id, None)
        self.publish("app_terminated_event", appId=app_id)
        return {"version": _now(), "deploymentId": str(uuid.uuid4())}

    def tasks_of(self, app: dict, current: bool | None = None) -> list[dict]:
        return [task for task in self.tasks.values() if task["appId"] == app["id"] and current in (None, task["version"] >= _changed(app))]

    def missing(self, app: dict) -> int:
        return self.scheduled[app["id"]] - len(self.tasks_of(app, current=True))

    def wants(self, app: dict, host: str) -> bool:
        """Constraints count only the tasks of one version."""
        return self.missing(app) > 0 and not (UNIQUE in app["constraints"] and any(task["host"] == host for task in self.tasks_of(app, current=True)))

    def add_task(self, app: dict, host: str, agent_id: str) -> dict:
        """Like Marathon, it keeps health results by instance, so a restarted task shows those of the previous one."""
        restarts = self.restarts.get((app["id"], _changed(app)))
        new = {"id": f"{app['id'][1:].replace('/', '_')}.instance-{uuid.uuid1()}._app.0", "version": app["version"], "healthCheckResults": []}
        previous = restarts.pop() if restarts else new
        instance, _, incarnation = previous["id"].rpartition(".")
        task_id = f"{instance}.{int(incarnation) + 1}"
        ports = [self.next_port + index for index in range(len(_declared_ports(app)))]
        self.next_port += len(ports)
        self.tasks[task_id] = {"id": task_id, "appId": app["id"], "host": host, "slaveId": agent_id, "state": "TASK_STAGING", "version": previous["version"],
                               "ports": ports, "stagedAt": _now(), "healthCheckResults": previous["healthCheckResults"], "healthy": None}
        logback.info("core.launchqueue.impl.TaskLauncherActor", f"Synced single {task_id} from InstanceTracker: {logback.definition_text(app)}")
        return self.tasks[task_id]

    def update(self, status: dict) -> None:
        task = self.tasks.get(status["task_id"]["value"])
        if task is None:
            return
        app_id = task["appId"]
        if status["state"] != task["state"]:
            task["state"] = status["state"]
            if task["state"] == "TASK_RUNNING":
                task["startedAt"] = _now()
            if task["state"] in FAILED:
                self.failures[app_id] = {**{name: task[name] for name in ("appId", "host", "slaveId", "state", "version")}, "taskId": task["id"],
                                         "message": status.get("message", ""), "timestamp": _now()}
            if task["state"] not in LIVE:
                del self.tasks[task["id"]]
                if task["id"] not in self.doomed:
                    self.restart(task)
            self.publish("status_update_event", appId=app_id, taskId=task["id"], taskStatus=task["state"], host=task["host"], ports=task["ports"])
        if "healthy" in status and status["healthy"] != task["healthy"]:
            self.note_health(task, status["healthy"])
        if app_id in self.deployments:
            self.proceed(self.definitions[app_id])

    def restart(self, ended: dict) -> None:
        app = self.definitions[ended["appId"]]
        if ended["version"] >= _changed(app):
            self.restarts.setdefault((app["id"], _changed(app)), []).append(ended)
        elif app["id"] not in self.deployments:
            self.scheduled[app["id"]] += 1

    def note_health(self, task: dict, is_alive: bool) -> None:
        """`healthy` is Mesos' last report about this task. Marathon's API does not show it."""
        before, now = (task["healthCheckResults"] or [{}])[0], _now()
        times = {"firstSuccess": before.get("firstSuccess", now), "lastSuccess": now} if is_alive else {"lastFailure": now}
        task["healthCheckResults"] = [{**before, **times, "alive": is_alive, "consecutiveFailures": 0 if is_alive else 1}]
        task["healthy"] = is_alive

        self.publish("status_update_event", appId=task["appId"], taskId=task["id"], taskStatus=task["state"], host=task["host"], ports=task["ports"])
        if is_alive != before.get("alive", False):
            self.publish("health_status_changed_event", appId=task["appId"], alive=is_alive)

    def proceed(self, app: dict) -> None:
        """Kills an old task for each new one that is ready, and fills the free capacity. It waits for no load balancer."""
        app_id = app["id"]
        if _changed(app) != app["version"]:
            return self.proceed_with_scaling(app)

        ready = {task["id"] for task in self.tasks_of(app, current=True) if _is_ready(app, task)}
        self.kill_old(app, len(ready - self.replacements[app_id]))
        self.replacements[app_id] |= ready

        old = self.tasks_of(app, current=False)
        self.scheduled[app_id] = max(self.scheduled[app_id], min(app["instances"], self.capacities[app_id] - len(old)))
        if len(ready) == app["instances"] and not old:
            self.publish("deployment_success", id=self.deployments.pop(app_id)["id"])

    def proceed_with_scaling(self, app: dict) -> None:
        """Only the added instances must get ready."""
        added = [task for task in self.tasks_of(app) if task["version"] == app["version"] and _is_ready(app, task)]
        if len(added) >= app["instances"] - self.histories[app["id"]][-2]["instances"] and len(self.tasks_of(app)) <= app["instances"]:
            self.publish("deployment_success", id=self.deployments.pop(app["id"])["id"])

    def kill_old(self, app: dict, count: int) -> None:
        """The unhealthy ones are first."""
        old = [task for task in self.tasks_of(app, current=False) if task["id"] not in self.doomed]
        self.kill(sorted(old, key=_is_healthy)[:count])

    def shown(self, app_id: str, embed: set) -> dict:
        app = self.definitions[app_id]
        tasks, old = self.tasks_of(app), self.tasks_of(app, current=False)
        ended = self.restarts.get((app_id, _changed(app)), [])
        return {**app, **{f"tasks{name.title()}": count for name, count in _counts(tasks).items()},
                "deployments": [{"id": self.deployments[app_id]["id"]}] if app_id in self.deployments else [],
                **({"tasksStats": {"withOutdatedConfig": {"stats": {"counts": _counts(old)}}} if old else {}} if "taskStats" in embed else {}),
                **({"lastTaskFailure": self.failures[app_id]} if "lastTaskFailure" in embed and app_id in self.failures else {}),
                **({"tasks": [_shown_task(task) for task in tasks + ended]} if "tasks" in embed else {})}

    def publish(self, kind: str, **fields: object) -> None:
        for subscriber in list(self.subscribers):
            subscriber.put({"eventType": kind, "timestamp": _now(), **fields})


def task_variables(app: dict, task: dict) -> dict:
    """Marathon's variables have the agent's name and ports, even in a bridge. Those of the definition replace them."""
    ports = [str(port) for port in task["ports"]]
    variables = {"HOST": task["host"], **({"PORT": ports[0], "PORTS": ",".join(ports)} if ports else {})}
    for index, (declared, port) in enumerate(zip(_declared_ports(app), ports, strict=True)):
        variables[f"PORT{index}"] = port
        variables[f"PORT_{declared.get('containerPort') or declared.get('port') or port}"] = port
        if "name" in declared:
            variables[f"PORT_{declared['name'].upper()}"] = port
    return {**variables, **app["env"]}


def _declared_ports(app: dict) -> list[dict]:
    return app.get("container", {}).get("portMappings", app["portDefinitions"])


def _restart_strategy(app: dict, existing: int, healthy: int) -> tuple[int, int]:
    """Returns how many old instances to kill at once, and how many instances may exist. Both arguments count all versions."""
    wanted, strategy = app["instances"], app["upgradeStrategy"]
    needed = math.ceil(wanted * strategy["minimumHealthCapacity"])
    capacity = int(wanted * (1 + strategy["maximumOverCapacity"]))
    if needed == capacity <= healthy:
        capacity += 1

    # Each extra instance costs an old one, whatever the health of the extra one.
    return max(0, healthy - needed, existing - wanted), capacity


def _is_healthy(task: dict) -> bool:
    return bool(task["healthy"])


def _shown_task(task: dict) -> dict:
    """An ended task stays in the list until its instance starts again, but loses some fields."""
    if task["state"] in LIVE:
        return {name: value for name, value in task.items() if name != "healthy"}
    return {**{name: value for name, value in task.items() if name not in ("healthy", "version", "stagedAt", "startedAt")}, "ports": []}


def _changed(app: dict) -> str:
    return app["versionInfo"]["lastConfigChangeAt"]


def _unscaled(app: dict) -> dict:
    return {name: value for name, value in app.items() if name not in ("instances", "version", "versionInfo")}


def _is_ready(app: dict, task: dict) -> bool:
    return task["state"] == "TASK_RUNNING" and (not app["healthChecks"] or _is_healthy(task))


def _counts(tasks: list[dict]) -> dict:
    running = [task for task in tasks if task["state"] == "TASK_RUNNING"]
    results = [result["alive"] for task in running for result in task["healthCheckResults"]]
    return {"staged": len(tasks) - len(running), "running": len(running), "healthy": results.count(True), "unhealthy": results.count(False)}


def _now() -> str:
    return datetime.datetime.now(datetime.UTC).isoformat(timespec="milliseconds").replace("+00:00", "Z")
