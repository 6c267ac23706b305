import subprocess
from typing import Any

from program_case import LOST, ProgramCase, in_turn, new_step

from programs.api.frameworks.marathon_client import MarathonResource
from programs.api.releases.release_command import ReleaseCommand, name_of_run, run_release_command
from programs.api.releases.task_output import TaskOutput

Json = dict[str, Any]

SHOP = {
    "id": "/shop",
    "instances": 2,
    "env": {"TAG": "2"},
    "constraints": [["zone", "MAX_PER", "1"]],
    "labels": {"mesos-constructs.releaseCommand": "echo 'first' && exit $STATUS"},
}
OLD = {**SHOP, "env": {"TAG": "1"}}
COMPARISON = dict.fromkeys(["instances", "env", "constraints", "labels", "upgradeStrategy"])
RUN = name_of_run({"id": "/shop", "definition": SHOP}, None)

STATUS = "?embed=app.counts&embed=app.deployments&embed=app.lastTaskFailure&embed=app.tasks"
READ_SHOP, FIND_RUN = "GET /v2/apps/shop" + STATUS, f"GET /v2/apps{RUN}{STATUS}"
POLL = f"GET /v2/apps{RUN}?embed=app.tasks&embed=app.lastTaskFailure"
CHECK = f"GET /v2/apps{RUN}"
START, REMOVE = "POST /v2/apps", f"DELETE /v2/apps{RUN}?force=true"

NONE = (404, {})
UNCHANGED = "/shop has not changed: releaseCommand "
STILL_RUNS = f"\n  {RUN} can still run; when it has ended, delete it in Marathon's UI"


def resource() -> MarathonResource:
    return MarathonResource(new_step(id="/shop", definition=SHOP, comparison=COMPARISON, decided={}))


def task(state: str = "TASK_RUNNING", attempt: int = 1) -> Json:
    return {"tasks": [{"id": f"run._app.{attempt}", "state": state}]}


def ended(status: int, **fields: str) -> Json:
    failure = {"message": f"Container exited with status {status}", "state": "TASK_FAILED", "taskId": "run._app.1", "version": "1"}
    return {"lastTaskFailure": {**failure, **fields}}


def own(state: Json) -> Json:
    return {"app": {"labels": ReleaseCommand(resource(), None).definition["labels"], "version": "1", **state}}


def foreign(state: Json) -> Json:
    return {"app": {"labels": {}, "version": "1", **state}}


SUCCESS = ended(199)


class ReleaseCommands(ProgramCase):
    def setUp(self):
        super().setUp()
        self.patch("programs.api.releases.release_command.read_output", lambda *_: TaskOutput(["the last line"]))

    def release(self, polls: list[Any], current: Any = None, **answers: Any) -> Any:
        """Returns the ID of the application that is left to remove."""
        self.answers = {READ_SHOP: current or {"app": OLD}, POLL: in_turn(*polls), CHECK: own({})}
        self.answers.update({START: (201, {}), REMOVE: {}, **answers})
        self.resource = resource()
        left = run_release_command(self.resource)
        return left and left.id

    def requests(self) -> list[str]:
        return [request for request, _ in self.writes]

    def test_runs_before_the_first_release_and_before_a_change(self):
        for current in (NONE, {"app": OLD}):
            with self.case(current):
                self.assertEqual(self.release([NONE, own({}), own(task()), own(SUCCESS)], current), RUN)
                self.assertEqual((self.requests(), self.writes[0][1]["env"]), ([START], {"TAG": "2"}))
                self.assertEqual(self.printed()[-2:], ["releaseCommand has succeeded", "  | the last line"])

    def test_the_release_keeps_its_whole_time(self):
        self.release([NONE, *[own(task())] * 40, own(SUCCESS)])
        self.assertEqual((self.seconds, self.resource.step.deadline - 1_800_000_000), (80, 180))

    def test_only_the_first_task_runs_the_command_in_a_shell(self):
        script = ReleaseCommand(resource(), None).definition["cmd"].replace("sleep 86400", "echo waiting")

        def run(attempt, status):
            variables = {"MESOS_TASK_ID": f"run._app.{attempt}", "STATUS": str(status), "PATH": "/usr/bin:/bin"}
            result = subprocess.run(["sh", "-c", script], env=variables, capture_output=True, text=True)
            return result.returncode, result.stdout

        self.assert_results(run, [(1, 0, (199, "first\n")), (1, 3, (3, "first\n")), (1, 199, (1, "first\n")), (2, 0, (0, "waiting\n"))])

    def test_does_not_run_without_a_change_or_for_only_the_number_of_instances(self):
        scaled = {**SHOP, "instances": 6, "constraints": [["zone", "MAX_PER", "3"]], "upgradeStrategy": {"maximumOverCapacity": 0.25}}
        for current in (SHOP, scaled):
            with self.case(current):
                self.assertEqual((self.release([NONE], {"app": current}), self.writes), (None, []))

    def test_runs_for_a_different_pool(self):
        self.release([NONE, own(SUCCESS)], {"app": {**SHOP, "constraints": [["pool", "LIKE", "old"]]}})
        self.assertEqual(self.requests(), [START])

    def test_a_failure_shows_the_status_and_the_output(self):
        self.assert_fails(UNCHANGED + "exited with status 3\n  | the last line", self.release, [NONE, own(ended(3))])
        self.assertEqual(self.requests(), [START, REMOVE])

    def test_a_timeout_stops_it(self):
        for polls, message in [
            ([NONE, own(task())], "was stopped after 100 s; raise timeout\n  | the last line"),
            ([NONE, own({})], "found no agent in 100 s; make room for one instance"),
        ]:
            with self.case(message):
                self.assert_fails(UNCHANGED + message, self.release, polls)
                self.assertEqual(self.requests(), [START, REMOVE])

    def test_an_unknown_result_is_no_success(self):
        unknown = UNCHANGED + "has an unknown result, because "
        for poll, reason in [(own(task(attempt=2)), f"the task of {RUN} was killed"), (NONE, f"{RUN} was removed")]:
            with self.case(reason):
                self.assert_fails(unknown + reason, self.release, [NONE, poll])

    def test_ignores_the_result_of_an_earlier_application_with_its_id(self):
        polls = [NONE, own(ended(199, version="0")), own(ended(3))]
        self.assert_fails(UNCHANGED + "exited with status 3\n  | the last line", self.release, polls)

    def test_an_unreachable_command_keeps_its_application_so_that_no_second_one_starts(self):
        lost, reason = own(task("TASK_UNREACHABLE")), f"has an unknown result, because the agent of {RUN} is unreachable"
        self.assert_fails(UNCHANGED + reason + STILL_RUNS, self.release, [NONE, lost])
        self.assertEqual(self.requests(), [START])

        self.reset()
        self.assert_fails(f"{UNCHANGED}of an earlier deployment {reason}{STILL_RUNS}", self.release, [lost])
        self.assertEqual(self.writes, [])

    def test_a_repeated_deployment_takes_over_the_running_command(self):
        self.assertEqual((self.release([own(task()), own(SUCCESS)]), self.writes), (RUN, []))

    def test_shows_the_failure_of_a_command_that_it_has_taken_over(self):
        self.assert_fails(UNCHANGED + "exited with status 3\n  | the last line", self.release, [own(task()), own(ended(3))])
        self.assertEqual(self.requests(), [REMOVE])

    def test_gets_its_whole_time_after_a_wait(self):
        self.assertEqual(self.release([*[foreign(task())] * 48, NONE, *[own(task())] * 48, own(SUCCESS)]), RUN)

    def test_runs_after_the_command_of_a_different_release_or_a_failed_one(self):
        for earlier in ([foreign(task()), foreign(SUCCESS)], [own(ended(1))], [foreign({})]):
            with self.case(earlier):
                self.release([*earlier, NONE, own(SUCCESS)])
                self.assertEqual(self.requests(), [REMOVE, START])

    def test_does_not_stop_the_command_of_a_different_release(self):
        message = f"{UNCHANGED}of an earlier deployment has not ended after 100 s{STILL_RUNS}"
        self.assert_fails(message, self.release, [foreign(task())])
        self.assertEqual(self.writes, [])

    def test_does_not_remove_the_command_that_a_different_deployment_has_started_meanwhile(self):
        newer = {CHECK: foreign({"version": "2"})}
        message = UNCHANGED + "exited with status 3\n  | the last line"
        self.assert_fails(message, lambda: self.release([NONE, own(ended(3))], **newer))
        self.assertEqual(self.requests(), [START])

    def test_removes_the_command_only_if_marathon_confirms_its_version(self):
        for check, requests in [
            (own({}), [REMOVE]),
            (in_turn(LOST, own({})), [REMOVE]),
            (foreign({"version": "2"}), []),
            (NONE, []),
            (LOST, []),
            ((403, {}), []),
        ]:
            with self.case(check):
                self.answers = {READ_SHOP: {"app": OLD}, POLL: own(SUCCESS), CHECK: check, REMOVE: {}}
                run_release_command(resource()).remove()
                self.assertEqual(self.requests(), requests)

    def test_does_not_take_the_result_of_a_deployment_that_was_quicker(self):
        message = "a different deployment of /shop runs its releaseCommand; apply again"
        self.assert_fails(message, lambda: self.release([NONE, foreign(SUCCESS)], **{START: (409, {}), FIND_RUN: foreign({})}))

    def test_waits_for_the_end_of_a_removal_and_repeats_a_lost_start(self):
        self.release([NONE, own(SUCCESS)], **{START: in_turn((409, {}), LOST, (409, {})), FIND_RUN: in_turn(NONE, own({}))})
        self.assertEqual(self.requests(), [START] * 3)

    def test_finds_the_application_that_an_interrupted_release_has_left(self):
        self.assertEqual(self.release([own(SUCCESS)], {"app": SHOP}), RUN)
        self.assertIsNone(self.release([foreign(task())], {"app": SHOP}))

    def test_stays_in_the_group_of_a_team_or_a_role(self):
        self.assert_results(
            lambda config, current: name_of_run({"id": "/shop/api", "definition": {}, **config}, current).split("run-")[0],
            [({}, None, "/"), ({"isOfTeam": True}, None, "/shop/"), ({}, {"role": "shop"}, "/shop/"), ({}, {"role": "*"}, "/")],
        )
