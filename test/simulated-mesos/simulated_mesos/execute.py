"""mesos-execute: one command as a task, through the leading master."""
import argparse
import getpass
import os
import socket
import sys
import time

from . import httpd, tls
from .auth import claim
from .errors import FlagError
from .zk import Masters, ZkUrl


def arguments():
    parser = argparse.ArgumentParser(prog="mesos-execute", allow_abbrev=False)
    for name, default in (("master", None), ("name", None), ("command", None), ("principal", None), ("secret", None), ("role", "*"), ("resources", "cpus:1;mem:128"),
                          ("task_user", None), ("env", "{}"), ("framework_name", "mesos-execute instance"), ("kill_after", None)):
        parser.add_argument("--" + name, default=default)
    options = parser.parse_args()
    for name in ("master", "name", "command"):
        if getattr(options, name) is None:
            print(f"missing required option --{name}", file=sys.stderr)
            sys.exit(1)
    return options


def leader(text):
    """Address of the leading master: by ZooKeeper or as given (a standby answers where the leader is)."""
    if text.startswith("file://"):
        with open(text[7:], encoding="utf-8") as stream:
            text = stream.read()
    if not text.startswith("zk://"):
        host, _, port = text.strip().rpartition(":")
        return host, int(port)
    found = []
    Masters(ZkUrl(text), 10, lambda info: found.append(info) if info else None, lambda: None)
    while not found:
        time.sleep(0.05)
    return found[-1]["address"]["ip"], found[-1]["address"]["port"]


def retry(where, path, body, secure, until):
    """Ask until the master is the leader and recovered."""
    told = False
    while True:
        try:
            status, answer = httpd.call(where, path, body, tls=secure)
        except OSError as error:
            status, answer = 503, {"error": str(error)}
        if status != 503 or time.time() > until:
            return status, answer
        if not told:
            print(f"Waiting for the master at {where[0]}:{where[1]}: {answer.get('error') if isinstance(answer, dict) else answer}", file=sys.stderr)
            told = True
        time.sleep(0.5)


def main():
    options = arguments()
    try:
        secure, where = tls.from_environment(), leader(options.master)
        body = {"name": options.framework_name, "role": options.role, "user": getpass.getuser(), "hostname": socket.gethostname(), "principal": options.principal}
        if options.principal and options.secret:
            status, answer = retry(where, "/simulated/challenge", None, secure, time.time() + 60)
            if status != 200:
                raise FlagError(f"the master answers {status}")
            body["claim"] = claim((options.principal, options.secret), answer["nonce"])
        status, answer = retry(where, "/simulated/frameworks", body, secure, time.time() + 60)
        if status != 200:
            raise FlagError(f"Received error: {answer.get('error') if isinstance(answer, dict) else status}")
    except (FlagError, OSError, ValueError) as error:
        print(error, file=sys.stderr)
        sys.exit(1)
    print(f"Subscribed with ID {answer['framework']}", flush=True)
    sys.exit(follow(options, where, secure, answer))


def follow(options, where, secure, framework):
    import json
    task = {**framework, "name": options.name, "command": options.command, "resources": options.resources, "task_user": options.task_user,
            "environment": json.loads(options.env)}
    while True:
        status, answer = httpd.call(where, "/simulated/tasks", task, tls=secure)
        if status == 200:
            break
        if status != 202:
            print(f"Received error: {answer}", file=sys.stderr)
            return 1
        time.sleep(0.5)
    print(f"Submitted task '{options.name}' to agent '{answer['agent']}'", flush=True)
    seen, state = 0, ""
    while not state.startswith(("TASK_FIN", "TASK_FAIL", "TASK_KILLED", "TASK_ERR", "TASK_LOST", "TASK_UNR", "TASK_GONE")):
        time.sleep(0.1)
        try:
            status, answer = httpd.call(where, f"/simulated/task?id={options.name}", tls=secure)
        except OSError:
            continue
        for update in (answer["statuses"] if status == 200 else [])[seen:]:
            seen, state = seen + 1, update["state"]
            print(f"Received status update {state} for task '{options.name}'" + (f"\n  message: '{update['message']}'" if update["message"] else ""), flush=True)
    httpd.call(where, "/simulated/done", framework, tls=secure)
    os._exit(0 if state == "TASK_FINISHED" else 1)
