"""record.py MASTER_URL MARATHON_URL SCENARIO...: records a real Marathon on loopback into SCENARIO.jsonl. See README.md."""

import json
import pathlib
import shlex
import sys
import threading
import time
from typing import Any

from programs.api.deploy import deploy
from programs.api.frameworks import framework_client
from programs.api.frameworks.step import Step
from programs.shared.http_client import Response, Unreachable, send

Json = dict[str, Any]

MASTER, MARATHON, *SCENARIOS = sys.argv[1:]
SICK = pathlib.Path("/tmp/recorded-server-is-sick")
EMBED = "&".join(f"embed=app.{name}" for name in ("counts", "deployments", "lastTaskFailure", "taskStats", "tasks"))

SERVER = f"""import http.server, os, time
ready = time.time() + 25
class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path == "/crash": os._exit(1)
        self.send_response(500 if time.time() < ready or os.path.exists("{SICK}" + os.environ["MARATHON_APP_ID"][1:]) else 200)
        self.end_headers()
http.server.HTTPServer(("127.0.0.1", int(os.environ["PORT0"])), Handler).serve_forever()"""

# The values of `addApplication()`.
DEFINITION = {
    "cmd": "exec python3 -c " + shlex.quote(SERVER),
    "instances": 2,
    "cpus": 0.1,
    "mem": 64,
    "portDefinitions": [{"port": 0}],
    "taskKillGracePeriodSeconds": 10,
    "upgradeStrategy": {"minimumHealthCapacity": 1, "maximumOverCapacity": 0.75},
    "healthChecks": [{"protocol": "MESOS_HTTP", "path": "/", "portIndex": 0, "intervalSeconds": 10, "timeoutSeconds": 9}],
}


def ask(method: str, url: str, body: object = None) -> tuple[int, Any]:
    """The status is 0 without an answer."""
    try:
        response = send(method, url, body and json.dumps(body).encode(), {"Content-Type": "application/json"}, timeout=5)
    except Unreachable:
        return 0, {}
    return response.status, document_in(response)


def document_in(response: Response) -> Any:
    return json.loads(response.text) if response.text.startswith(("{", "[")) else {}


class Recorder:
    def __init__(self, name: str) -> None:
        self.id = "/" + name
        self.lines: list[Json] = []
        self.last: Json = {}
        self.app: Json = {}
        self.versions: set[str] = set()
        self.lock = threading.Lock()
        self.is_done = False

    def note(self, **fields: Any) -> None:
        self.lines.append({"at": round(time.time(), 2), **fields})

    def note_change(self, name: str, value: Any) -> None:
        if self.last.get(name) != value:
            self.last[name] = value
            self.note(**{name: value})

    def look(self) -> None:
        with self.lock:
            status, answer = ask("GET", f"{MARATHON}/v2/apps{self.id}?{EMBED}")
            self.note_change("status", status)
            if status == 200:
                self.note_application(answer["app"])
                self.note_others()
            self.note_change("serving", sorted(task["id"] for task in self.tasks() if self.request(task, "/") == 200))

    def note_application(self, app: Json) -> None:
        # These ages change in every answer.
        for group in app.get("tasksStats", {}).values():
            group["stats"].pop("lifeTime", None)
        changed = {name: app.get(name) for name in sorted({*app, *self.app}) if app.get(name) != self.app.get(name)}
        self.app = app
        if changed:
            self.note(app=changed)

        for version in {app["version"], *(task["version"] for task in self.tasks())} - self.versions:
            self.versions.add(version)
            self.note(version=ask("GET", f"{MARATHON}/v2/apps{self.id}/versions/{version}")[1])

    def note_others(self) -> None:
        answers = [ask("GET", f"{MARATHON}/v2/{path}") for path in ("deployments", "queue", "info")]
        if any(status != 200 for status, _ in answers):
            return

        deployments, queue, info = (document for _, document in answers)
        waiting = [each for each in queue["queue"] if each["app"]["id"] == self.id]
        self.note_change("deployments", [each for each in deployments if self.id in each["affectedApps"]])
        self.note_change("queue", [{"app": {"id": self.id}, "count": each["count"], "delay": each["delay"]} for each in waiting])
        self.note_change("isRegistered", bool(info["marathon_config"].get("mesos_leader_ui_url")))

    def tasks(self) -> list[Json]:
        return [task for task in self.app.get("tasks", []) if task["state"] == "TASK_RUNNING"]

    def request(self, task: Json, path: str) -> int:
        return ask("GET", f"http://127.0.0.1:{task['ports'][0]}{path}")[0]

    def follow(self) -> None:
        while not self.is_done:
            self.look()
            time.sleep(0.5)

    def release(self, **changes: Any) -> None:
        """Runs the library's program, and notes what it changes."""

        def send_and_note(method: str, url: str, body: bytes | None, *others: Any, **options: Any) -> Response:
            if method == "GET":
                return send(method, url, body, *others, **options)
            self.look()
            with self.lock:
                response = send(method, url, body, *others, **options)
                self.note(write=f"{method} {url.removeprefix(MARATHON)}", answer=[response.status, document_in(response)])
            self.look()
            return response

        fields = {"kind": "apps", "id": self.id, "definition": {**DEFINITION, "id": self.id, **changes}, "rollback": True}
        rules = {"comparison": {"cmd": None, "instances": 1}, "decided": {}, "merges": False, "force": False}
        config = {**fields, **rules, "seconds": 320, "maxSeconds": 1240}
        framework_client.send = send_and_note
        self.note(release=config)
        try:
            deploy(Step({**config, "endpoints": [MARATHON]}))
        except SystemExit:
            pass

    def record(self, scenario: Any) -> None:
        assert ask("POST", f"{MARATHON}/v2/apps", {**DEFINITION, "id": self.id})[0] == 201
        time.sleep(110)
        self.look()
        follower = threading.Thread(target=self.follow)
        follower.start()
        try:
            time.sleep(3)
            scenario(self)
            time.sleep(15)
        finally:
            self.is_done = True
            follower.join()
            ask("DELETE", f"{MARATHON}/v2/apps{self.id}?force=true")
        text = "".join(json.dumps(line, separators=(",", ":")) + "\n" for line in self.lines)
        pathlib.Path(__file__).with_name(f"{self.id[1:]}.jsonl").write_text(text)


def crash(recorder: Recorder) -> None:
    """One instance crashes. Later both do, and their successors never get well."""
    recorder.request(recorder.tasks()[0], "/crash")
    time.sleep(50)

    flag = SICK.with_name(SICK.name + "crash")
    flag.touch()
    for task in recorder.tasks():
        recorder.request(task, "/crash")
    time.sleep(40)
    recorder.is_done = True
    time.sleep(2)
    flag.unlink()


def drain(recorder: Recorder) -> None:
    """Mesos drains the agent of the first instance."""
    agent = {"agent_id": {"value": recorder.tasks()[0]["slaveId"]}}
    assert ask("POST", f"{MASTER}/api/v1", {"type": "DRAIN_AGENT", "drain_agent": agent})[0] == 200
    time.sleep(45)
    ask("POST", f"{MASTER}/api/v1", {"type": "REACTIVATE_AGENT", "reactivate_agent": agent})


def scaling(recorder: Recorder) -> None:
    """Two instances become four, while one of the first two crashes every 20 seconds."""
    version, scaled = recorder.app["version"], threading.Event()

    def crash_in_turn() -> None:
        while not scaled.wait(20):
            earlier = [task for task in recorder.tasks() if task["id"].rpartition(".")[0] in instances]
            recorder.request(min(earlier, key=lambda task: task["startedAt"]), "/crash")

    instances = [task["id"].rpartition(".")[0] for task in recorder.tasks() if task["version"] == version]
    threading.Thread(target=crash_in_turn).start()
    recorder.release(instances=4)
    scaled.set()


def rollback(recorder: Recorder) -> None:
    """A release crashes at its start."""
    recorder.release(cmd="sleep 1; exit 1")


def election(recorder: Recorder) -> None:
    """Marathon's leader resigns, and a good release begins at once."""
    assert ask("DELETE", f"{MARATHON}/v2/leader")[0] == 200
    time.sleep(2)
    recorder.release(cmd="true; " + DEFINITION["cmd"])


if __name__ == "__main__":
    for name in SCENARIOS:
        Recorder(name).record(globals()[name])
