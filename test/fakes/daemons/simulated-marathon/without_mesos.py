"""Starts the simulated Marathon on loopback, with this process in place of Mesos and Docker. It needs root.

An image is a shell command, from the JSON in the variable `images`. Like a container in a bridge, each task has its own network. Like
Mesos, the health check enters that network, and connects to the container's port. The agent's port accepts connections if the
container's own address does. The program ends with its standard input.
"""
import json
import os
import pathlib
import runpy
import select
import socket
import subprocess
import sys
import threading
from unittest import mock

from applications import Applications, task_variables

IMAGES = json.loads(os.environ["images"])
AGENT = "127.0.0.2"
# An address for documentation. It exists only in the network of each task.
CONTAINER = "192.0.2.2"


class Scheduler:
    def __init__(self, applications: Applications, url: str) -> None:
        self.applications, self.processes, self.listeners = applications, {}, []
        applications.runs_containers = True
        self.info = {"name": "marathon", "hostname": "localhost", "failover_timeout": 0, "user": "root"}
        self.master, self.framework_id = ("localhost", 5050), {"value": "simulated"}
        self.has_registered = threading.Event()
        self.has_registered.set()

    def kill_tasks(self) -> None:
        for task in iter(self.applications.kills.get, None):
            self.processes[task["id"]].kill()

    def run(self) -> None:
        marathon = self.applications
        try:
            while not select.select([sys.stdin], [], [], 0.5)[0]:
                with marathon.lock:
                    for task in list(marathon.tasks.values()):
                        marathon.update({"task_id": {"value": task["id"]}, **self.status_of(task)})
                    for app in marathon.definitions.values():
                        if marathon.wants(app, AGENT):
                            self.start(app, marathon.add_task(app, AGENT, "agent"))
        finally:
            for process in self.processes.values():
                process.kill()

    def start(self, app: dict, task: dict) -> None:
        command = app["cmd"] or IMAGES[app["container"]["docker"]["image"]]
        words = ["unshare", "--net", "--pid", "--kill-child", "sh", "-c", f"ip link set lo up && ip address add {CONTAINER} dev lo && {command}"]
        self.processes[task["id"]] = subprocess.Popen(words, env={"PATH": os.environ["PATH"], **task_variables(app, task)})

    def status_of(self, task: dict) -> dict:
        process = self.processes[task["id"]]
        if process.poll() is not None:
            state = "TASK_KILLED" if task["id"] in self.applications.doomed else "TASK_FAILED" if process.returncode else "TASK_FINISHED"
            return {"state": state, "message": f"Container exited with status {process.returncode}"}

        app = next(each for each in self.applications.histories[task["appId"]] if each["version"] == task["version"])
        passes = not task["healthy"] and any(_passes(app, check, process.pid) for check in app["healthChecks"])
        if passes and _passes(app, app["healthChecks"][0], process.pid, CONTAINER):
            self.listeners.append(socket.create_server((AGENT, task["ports"][0])))
        # In the grace period, Mesos reports no failed check.
        return {"state": "TASK_RUNNING", **({"healthy": True} if passes else {})}


def _passes(app: dict, check: dict, pid: int, host: str = "127.0.0.1") -> bool:
    network = f"/proc/{pid}/ns/net"
    if os.path.realpath(network).endswith(os.readlink("/proc/self/ns/net")):
        return False
    port = app["container"]["portMappings"][check["portIndex"]]["containerPort"]
    if check["protocol"] == "MESOS_TCP":
        request = ["bash", "-c", f": < /dev/tcp/{host}/{port}"]
    else:
        request = ["curl", "--fail", "--noproxy", "*", f"http://{host}:{port}{check['path']}"]
    return subprocess.run(["nsenter", f"--net={network}", *request], capture_output=True).returncode == 0


sys.modules.update(scheduler=mock.Mock(Scheduler=Scheduler), election=mock.Mock(), state=mock.Mock())
os.environ.update(MARATHON_HOSTNAME="localhost", MARATHON_MASTER="localhost:5050", listen_address="127.0.0.1")
runpy.run_path(str(pathlib.Path(__file__).with_name("marathon")))
