"""Runs the applications through Mesos's v1 scheduler API, with the options that Marathon gets for its driver."""
import base64
import http.client
import json
import os
import pathlib
import re
import ssl

import logback
from applications import Applications
from kazoo.client import KazooClient

PRINCIPAL = os.environ["MARATHON_MESOS_AUTHENTICATION_PRINCIPAL"]
SECRET = pathlib.Path(os.environ["MARATHON_MESOS_AUTHENTICATION_SECRET_FILE"]).read_text()
TLS = ssl.create_default_context(cafile=os.environ["LIBPROCESS_SSL_CA_FILE"])


def leading_master() -> tuple[str, int]:
    url = os.environ["MARATHON_MASTER"]
    if url.startswith("file://"):
        url = pathlib.Path(url.removeprefix("file://")).read_text().strip()
    login, hosts, path = re.fullmatch(r"zk://(?:(.*)@)?([^/]+)(/.*)", url).groups()
    client = KazooClient(hosts, auth_data=[("digest", login)] if login else None)
    client.start()
    first = min(name for name in client.get_children(path) if name.startswith("json.info_"))
    info = json.loads(client.get(f"{path}/{first}")[0])
    client.stop()
    return info["hostname"], info["port"]


class Scheduler:
    def __init__(self, applications: Applications) -> None:
        self.applications, self.master, self.framework_id = applications, leading_master(), None
        self.headers = {"Content-Type": "application/json", "Accept": "application/json",
                        "Authorization": "Basic " + base64.b64encode(f"{PRINCIPAL}:{SECRET}".encode()).decode()}

    def call(self, kind: str, arguments: dict) -> http.client.HTTPResponse:
        body = {"type": kind.upper(), kind: arguments, **({"framework_id": self.framework_id} if self.framework_id else {})}
        connection = http.client.HTTPSConnection(*self.master, context=TLS)
        connection.request("POST", "/api/v1/scheduler", json.dumps(body), self.headers)
        response = connection.getresponse()
        if response.status not in (200, 202):
            raise SystemExit(f"{kind}: {response.status} {response.read()}")
        return response

    def run(self) -> None:
        """Ends with the subscription, as Marathon does when it loses the master."""
        info = {"name": os.environ.get("MARATHON_FRAMEWORK_NAME", "marathon"), "user": os.environ["MARATHON_MESOS_USER"], "principal": PRINCIPAL,
                "role": os.environ.get("MARATHON_MESOS_ROLE", "*"), "checkpoint": True}
        events = self.call("subscribe", {"framework_info": info})
        self.headers["Mesos-Stream-Id"] = events.headers["Mesos-Stream-Id"]
        for size in iter(events.readline, b""):
            event = json.loads(events.read(int(size)))
            if event["type"] == "SUBSCRIBED":
                self.framework_id = event["subscribed"]["framework_id"]
            elif event["type"] == "UPDATE":
                self.update(event["update"]["status"])
            elif event["type"] == "ERROR":
                raise SystemExit(event["error"]["message"])
            for offer in event.get("offers", {}).get("offers", []):
                self.answer(offer)
        raise SystemExit("the master ended the subscription")

    def update(self, status: dict) -> None:
        print(status["task_id"]["value"], status["state"], status.get("healthy", ""), status.get("message", ""), flush=True)
        with self.applications.lock:
            self.applications.update(status)
        if "uuid" in status:
            self.call("acknowledge", {name: status[name] for name in ("agent_id", "task_id", "uuid")})

    def kill_tasks(self) -> None:
        for task in iter(self.applications.kills.get, None):
            self.call("kill", {"task_id": {"value": task["id"]}, "agent_id": {"value": task["slaveId"]}})

    def answer(self, offer: dict) -> None:
        """Starts at most one task."""
        free = {each["name"]: each.get("scalar", {}).get("value") for each in offer["resources"]}
        arguments = {"offer_ids": [offer["id"]], "filters": {"refuse_seconds": 1}}
        with self.applications.lock:
            app = next((app for app in self.applications.definitions.values()
                        if self.applications.wants(app, offer["hostname"]) and all(free.get(name, 0) >= app[name] for name in ("cpus", "mem"))), None)
            task = app and self.applications.add_task(app, offer["hostname"], offer["agent_id"]["value"])
        if task:
            launch = {"task_infos": [task_info(app, task, "ports" in free)]}
            operation = {"type": "LAUNCH", "launch": launch}
            logback.info("core.launcher.impl.TaskLauncherImpl", f"Operations on {offer['id']['value']}:\n{logback.protobuf_text(operation)}")
            self.call("accept", {**arguments, "operations": [operation]})
        else:
            self.call("decline", arguments)


def task_info(app: dict, task: dict, offers_ports: bool) -> dict:
    """The simulated Mesos offers no ports."""
    variables = {**app["env"], "HOST": task["host"], **{f"PORT{index}": str(port) for index, port in enumerate(task["ports"])}}
    ports = {"name": "ports", "type": "RANGES", "ranges": {"range": [{"begin": port, "end": port} for port in task["ports"]]}}
    info = {"name": ".".join(reversed(app["id"][1:].split("/"))), "task_id": {"value": task["id"]}, "agent_id": {"value": task["slaveId"]},
            "resources": [{"name": name, "type": "SCALAR", "scalar": {"value": app[name]}} for name in ("cpus", "mem")] + [ports] * offers_ports,
            "command": {"value": app["cmd"], "environment": {"variables": [{"name": name, "value": value} for name, value in variables.items()]}}}
    for check in app["healthChecks"]:
        info["health_check"] = {"type": "HTTP", "http": {"port": task["ports"][check["portIndex"]], "path": check["path"]},
                                "delay_seconds": check["delaySeconds"], "interval_seconds": check["intervalSeconds"],
                                "timeout_seconds": check["timeoutSeconds"], "grace_period_seconds": check["gracePeriodSeconds"],
                                "consecutive_failures": 2 ** 31 - 1}
    return info
