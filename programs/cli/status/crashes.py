"""Reports the last crash of each application, pod, and job, from the tasks that the leading master remembers.

The frameworks know less. Metronome keeps no reason. Marathon keeps none for a restarted pod or for the exit status 0, and cannot
tell one crash from a series.
"""

import re
import time
from collections import Counter
from typing import Dict, List, Optional, Tuple

from programs.api.aliases import Json
from programs.api.masters.mesos_client import MesosClient
from programs.cli.mesos_report import report_from_mesos
from programs.cli.report import MAX_REPORTED

# The path, a job's run, and the instance with its container. Since Marathon 1.8, the number of the attempt follows.
TASK_ID = re.compile(r"(.+?)(_\d{14}[A-Za-z0-9]{5})?\.(?:instance-|marathon-)?([0-9a-f-]{36}(?:\.[\w-]+)??)(\.\d+)?$")

# An instance is in a crash loop after this many crashes in a row, each within this time from its start.
LOOP_CRASHES = 3
SHORT_LIFE_SECONDS = 900
# It has recovered when it has run for this long, and for twice as long as those attempts.
RECOVERY_SECONDS = 60
# An older crash says little about an application's present state.
RECENT_SECONDS = 3600
MAX_MESSAGE = 400


class Attempt(object):
    """One task of an instance or of a job."""

    def __init__(self, task, is_job):
        # type: (Json, bool) -> None
        self.task = task
        self.is_job = is_job
        statuses = task.get("statuses") or [{"state": task["state"], "timestamp": time.time()}]
        self.last = statuses[-1]
        self.started = statuses[0].get("timestamp", 0)  # type: float
        self.updated = self.last.get("timestamp", 0)  # type: float
        self.is_live = self.last["state"] in ("TASK_STAGING", "TASK_STARTING", "TASK_RUNNING")

    def has_crashed(self):
        # type: () -> bool
        """A job must finish, and an application must keep running until Marathon kills it."""
        if self.last["state"] == "TASK_FINISHED":
            return not self.is_job
        if self.last["state"] == "TASK_KILLED":
            return self.is_job or self.last.get("healthy") is False
        return self.last["state"] in ("TASK_FAILED", "TASK_ERROR")

    def memory_limit(self):
        # type: () -> Optional[float]
        requested = sum(each["scalar"]["value"] for each in self.task.get("resources", []) if each["name"] == "mem")
        limit = float(self.task.get("limits", {}).get("mem", {}).get("value", requested))
        return limit if 0 < limit < float("inf") else None


def attempts_by_instance(tasks):
    # type: (List[Json]) -> Dict[Tuple[str, str, str], List[Attempt]]
    """By the IDs of the framework, the workload, and the instance. Before Marathon 1.8, all instances count as one."""
    instances = {}  # type: Dict[Tuple[str, str, str], List[Attempt]]
    for task in tasks:
        found = TASK_ID.match(task["task_id"]["value"])
        if found:
            path, run, instance, number = found.groups()
            workload = path.replace("_", ".") if run else "/" + path.replace("_", "/")
            key = (task["framework_id"]["value"], workload, instance if number else "")
            instances.setdefault(key, []).append(Attempt(task, bool(run)))
    return instances


def is_looping(attempts):
    # type: (List[Attempt]) -> bool
    ended = sorted((each for each in attempts if not each.is_live), key=lambda each: each.updated)
    lives = [each.updated - each.started for each in ended[-LOOP_CRASHES:] if each.has_crashed()]
    if len(lives) < LOOP_CRASHES or max(lives) > SHORT_LIFE_SECONDS:
        return False
    ages = [time.time() - each.started for each in attempts if each.is_live]
    # Marathon was asked a moment ago, and can have counted the attempt that has just crashed.
    if not ages:
        return time.time() - ended[-1].updated < RECOVERY_SECONDS
    return min(ages) < max(RECOVERY_SECONDS, 2 * max(lives))


def last_crash(attempts, hosts):
    # type: (List[Attempt], Dict[str, str]) -> Optional[Json]
    crashed = [each for each in attempts if each.has_crashed() and (each.is_job or time.time() - each.updated < RECENT_SECONDS)]
    if not crashed:
        return None
    attempt = max(crashed, key=lambda each: each.updated)
    return {
        "time": attempt.updated,
        "host": hosts.get(attempt.task["agent_id"]["value"]),
        "state": attempt.last["state"],
        # After "Memory limit exceeded", a page of statistics follows.
        "message": " ".join(attempt.last.get("message", "").split("\n\n")[0].split())[:MAX_MESSAGE],
        "wasUnhealthy": attempt.last.get("healthy") is False,
        "memory": attempt.memory_limit(),
        "isRestarted": any(each.is_live for each in attempts),
        "isLooping": is_looping(attempts),
    }


def newest_healthy(instances):
    # type: (Dict[Tuple[str, str, str], List[Attempt]]) -> Dict[Tuple[str, str], float]
    """By framework and workload, the first start of the newest instance that passes a health check."""
    starts = {}  # type: Dict[Tuple[str, str], float]
    for key, attempts in instances.items():
        if any(each.is_live and each.last.get("healthy") for each in attempts):
            starts[key[:2]] = max(starts.get(key[:2], 0), min(each.started for each in attempts))
    return starts


def crashes_of(mesos):
    # type: (MesosClient) -> Json
    # /tasks lacks the messages.
    lists = mesos.call_leader("POST", "/api/v1", {"type": "GET_TASKS"})["get_tasks"]
    hosts = {agent["id"]: agent["hostname"] for agent in mesos.call_leader("GET", "/slaves")["slaves"]}
    worst = {}  # type: Dict[Tuple[str, str], Json]
    instances = attempts_by_instance(lists.get("tasks", []) + lists.get("completed_tasks", []))
    live = Counter(key[:2] for key, attempts in instances.items() for each in attempts if each.is_live)
    replaced_at = newest_healthy(instances)
    for (framework, workload, _), attempts in instances.items():
        crash = last_crash(attempts, hosts)
        # The crash of a rolled-back release must not be blamed for the next one.
        if crash and (crash["isRestarted"] or crash["time"] >= replaced_at.get((framework, workload), 0)):
            crash.update(framework=framework, id=workload, liveTasks=live[framework, workload])
            worst[framework, workload] = max(worst.get((framework, workload), crash), crash, key=importance)
    return {"crashes": sorted(worst.values(), key=importance, reverse=True)[:MAX_REPORTED]}


def importance(crash):
    # type: (Json) -> Tuple[bool, bool, float]
    return crash["isLooping"] and crash["isRestarted"], crash["isLooping"], crash["time"]


def main():
    # type: () -> None
    report_from_mesos(crashes_of)


if __name__ == "__main__":
    main()
