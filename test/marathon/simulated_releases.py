"""Releases of the simulated Marathon. Real Marathon 1.11.24 has the same numbers for three instances."""

import json
import pathlib
import sys
import unittest
from unittest import mock

sys.path.insert(0, "test/fakes/daemons/simulated-marathon")
sys.modules["logback"] = mock.Mock()

from applications import Applications  # noqa: E402


def recording(name):
    return [json.loads(line) for line in pathlib.Path(f"test/recordings/{name}.jsonl").read_text().splitlines()]


class Releases(unittest.TestCase):
    def release(self, cmd):
        definition = {"id": "/web", "cmd": cmd, "healthChecks": [{"protocol": "MESOS_HTTP"}], **self.fields}
        self.count += 1
        with mock.patch("applications._now", return_value=str(self.count)):
            self.marathon.put(definition, force=True)
        self.settle()

    def settle(self):
        """Plays Mesos, and notes the lowest number of healthy instances."""
        marathon, app = self.marathon, self.marathon.definitions["/web"]
        while not marathon.kills.empty() or marathon.missing(app):
            if marathon.kills.empty():
                task, status = marathon.add_task(app, "agent", "id"), {"state": "TASK_RUNNING", "healthy": app["cmd"] == "good"}
            else:
                task, status = marathon.kills.get(), {"state": "TASK_KILLED"}
            marathon.update({"task_id": {"value": task["id"]}, **status})
            self.lowest = min(self.lowest, marathon.shown("/web", set())["tasksHealthy"])

    def outcome(self, instances, over_capacity):
        """The lowest number of healthy instances from a broken release with an election to its rollback, and whether that ends."""
        strategy = {"minimumHealthCapacity": 1, "maximumOverCapacity": over_capacity}
        self.marathon, self.count, self.lowest = Applications(), 0, 0
        self.fields = {"instances": instances, "upgradeStrategy": strategy}
        self.release("good")

        self.lowest = instances
        self.release("broken")
        self.assertEqual(self.lowest, instances)

        self.marathon.resume()
        self.settle()
        self.release("good")
        return self.lowest, not self.marathon.deployments

    def test_the_default_strategy_loses_all_instances(self):
        self.assertEqual([self.outcome(count, 1) for count in (1, 2, 3, 10)], [(0, True)] * 4)

    def test_one_spare_instance_loses_one(self):
        self.assertEqual([self.outcome(count, 1.5 / count) for count in (2, 3, 10)], [(1, True), (2, True), (9, True)])

    def test_no_spare_instance_blocks_the_rollback(self):
        self.assertEqual([self.outcome(count, 0) for count in (2, 3, 10)], [(1, False), (2, False), (9, False)])

    def test_a_rollback_deploys_any_former_definition_as_a_new_version(self):
        self.marathon, self.count, self.lowest, self.fields = Applications(), 0, 0, {}
        for cmd in ("good", "broken", "also broken"):
            self.release(cmd)

        self.marathon.roll_back("/web", "1", force=True)

        app = self.marathon.definitions["/web"]
        self.assertEqual(app["cmd"], "good")
        self.assertNotIn(app["version"], ("1", "2", "3"))

    def healthy_pair(self):
        self.marathon, self.count, self.lowest, self.fields = Applications(), 0, 0, {"instances": 2}
        self.release("good")
        return self.shown_tasks()

    def shown_tasks(self):
        return self.marathon.shown("/web", {"tasks"})["tasks"]

    def test_a_restarted_task_passes_through_the_states_of_the_recorded_crash(self):
        def state_of(task):
            results = [(each["alive"], each["lastSuccess"] < task.get("startedAt", "")) for each in task["healthCheckResults"]]
            return task["id"].rpartition(".")[2], task["state"], "version" in task, results

        recorded = [task for line in recording("crash") for task in line.get("app", {}).get("tasks", [])]
        instance = next(task["id"] for task in recorded if task["id"].endswith(".2"))[:-1]
        real = [state_of(task) for task in recorded if task["id"].startswith(instance)]

        def report(task, **status):
            with mock.patch("applications._now", return_value=f"9{len(simulated)}"):
                self.marathon.update({"task_id": {"value": task["id"]}, **status})
            simulated.extend(state_of(each) for each in self.shown_tasks() if each["id"] == task["id"])

        first, simulated = self.healthy_pair()[0], []
        report(first, state="TASK_FAILED")
        second = self.marathon.add_task(self.marathon.definitions["/web"], "agent", "id")
        report(second, state="TASK_RUNNING")
        report(second, state="TASK_RUNNING", healthy=True)

        self.assertEqual([state for state in simulated if state in real], simulated)
        self.assertEqual(simulated[1], ("2", "TASK_RUNNING", True, [(True, True)]))

    def test_scaling_keeps_the_instances_and_the_time_of_the_last_change(self):
        real = [line["app"]["versionInfo"] for line in recording("scaling") if "versionInfo" in line.get("app", {})]
        self.assertEqual([each["lastConfigChangeAt"] for each in real], [real[0]["lastConfigChangeAt"]] * 2)

        before = self.healthy_pair()
        for count in (4, 2):
            self.fields = {"instances": count}
            self.release("good")
            self.assertEqual((self.shown_tasks()[:2], len(self.shown_tasks()), self.marathon.deployments), (before, count, {}))
        self.assertEqual(self.marathon.definitions["/web"]["versionInfo"]["lastConfigChangeAt"], "1")

    def test_a_wiped_task_of_a_canceled_deployment_does_not_return(self):
        before = self.healthy_pair()
        self.release("broken")
        self.marathon.deployments.clear()

        self.marathon.wipe([task["id"] for task in self.shown_tasks() if task not in before])
        self.settle()
        self.assertEqual(self.shown_tasks(), before)
