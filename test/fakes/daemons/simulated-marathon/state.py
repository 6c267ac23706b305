"""Keeps the framework's ID, the applications, and their tasks in one znode."""
import json
import time

from applications import Applications
from kazoo.exceptions import KazooException
from scheduler import Scheduler, zookeeper

FIELDS = ("definitions", "tasks", "deployments", "histories", "scheduled", "doomed", "next_port")


class State:
    def __init__(self, applications: Applications, scheduler: Scheduler) -> None:
        self.applications, self.scheduler = applications, scheduler
        self.client, path = zookeeper("MARATHON_ZK")
        self.path = f"{path}/state/simulated"

    def load(self) -> None:
        self.client.start(timeout=120)
        self.client.retry(self.client.ensure_path, self.path)
        stored = json.loads(self.client.retry(self.client.get, self.path)[0] or "{}")
        self.scheduler.framework_id = stored.pop("framework_id", None)
        vars(self.applications).update(stored, doomed=set(stored.get("doomed", [])))

    def keep(self) -> None:
        """Stores every change within a moment."""
        stored = None
        while True:
            with self.applications.lock:
                text = json.dumps({"framework_id": self.scheduler.framework_id, **{name: getattr(self.applications, name) for name in FIELDS}}, default=sorted)
            try:
                if text != stored:
                    self.client.set(self.path, text.encode())
                    stored = text
            except KazooException as error:
                print(f"state not stored: {error!r}", flush=True)
            time.sleep(0.5)
