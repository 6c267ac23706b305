"""`serving` in a recording has the tasks that really answered with 200, so it is independent of Marathon's opinion."""

import copy
from unittest import mock

from program_case import ENDPOINT, START, new_step
from replay import ReplayCase

from programs.api.frameworks.framework_client import FrameworkClient
from programs.cli.status.marathon import marathon_status
from programs.installed.read_only_api import for_routing
from programs.installed.traefik.task_health import TaskHealth
from programs.installed.workload_health import failing_ids

RECORDINGS = ("crash", "drain", "scaling", "rollback", "election")
# Mesos checks every 10 seconds, and the first time after 15. Marathon learns of the end of a task sooner.
LAG_SECONDS = 15


class Readers(ReplayCase):
    def served(self, before: float, after: float = 2) -> list[set[str]]:
        """The sets of serving tasks around this moment."""
        now, changes = START + self.seconds, [line for line in self.lines if "serving" in line]
        earlier = [line for line in changes if line["at"] <= now - before][-1:]
        return [set(line["serving"]) for line in earlier + [line for line in changes if now - before < line["at"] <= now + after]]

    def may_serve(self) -> set[str]:
        return set.union(*self.served(LAG_SECONDS))

    def must_serve(self) -> set[str]:
        return set.intersection(*self.served(LAG_SECONDS))

    def test_traefik_gets_the_tasks_that_serve_and_no_others(self):
        for name in RECORDINGS:
            with self.subTest(name):
                health = TaskHealth(mock.Mock(passes=lambda *_, **__: False), True)
                for state in self.moments(name):
                    app = for_routing(copy.deepcopy(state["app"]))
                    health.keep_healthy([app])

                    routed = {task["id"] for task in app["tasks"]}
                    self.assertLessEqual(routed, self.may_serve())
                    self.assertGreaterEqual(routed, self.must_serve())

    def status(self):
        [[_, healthy, wanted, serving]] = marathon_status(FrameworkClient(new_step()), set(), False)["listed"]
        return {"healthy": healthy, "wanted": wanted, "serving": serving}

    def alarm(self):
        with mock.patch("programs.installed.workload_health.send", self._send):
            return len(failing_ids({"runs": "applications", "url": ENDPOINT}))

    def test_status_and_the_alarm_count_the_tasks_that_serve(self):
        for name in RECORDINGS:
            with self.subTest(name):
                for state in self.moments(name):
                    running = {task["id"] for task in state["app"]["tasks"]}
                    serving = self.status()["serving"]

                    self.assertLessEqual(serving, len(running & self.may_serve()))
                    self.assertEqual(self.alarm(), 0 if serving else 1)
                    # A new leader has no results at first.
                    if name != "election":
                        self.assertGreaterEqual(serving, len(self.must_serve()))

    def test_each_story_ends_with_the_right_status(self):
        for name, healthy, wanted in [("crash", 0, 2), ("drain", 2, 2), ("rollback", 2, 2), ("election", 2, 2)]:
            with self.subTest(name):
                *_, last = self.moments(name)
                self.assertEqual(len(last["serving"]), healthy)
                self.assertEqual(self.status(), {"healthy": healthy, "wanted": wanted, "serving": healthy})
                self.assertEqual(self.alarm(), 0 if healthy else 1)
