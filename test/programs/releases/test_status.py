from typing import Any

from marathon_states import (
    DEPLOYING,
    NEW,
    OLD,
    READY_LEADER,
    Json,
    app,
    container,
    failure,
    group,
    pod,
    pod_instance,
    stamp,
    task,
    without,
)
from program_case import ProgramCase, new_step

from programs.api.definitions.secret_env import SecretMask
from programs.api.frameworks.marathon_client import MarathonResource
from programs.api.releases.deployment_status import is_ready, log_addresses, statuses
from programs.api.releases.release_report import Findings, lacks_room, may_have_lost_results, pending_lines, status_lines
from programs.api.releases.task_output import TaskOutput
from programs.shared.marathon_health import Blame
from programs.shared.task_checks import CheckAnswer

NO_SPARE = {"upgradeStrategy": {"maximumOverCapacity": 0}, "deployments": DEPLOYING}
DELAYED = {"delay": {"timeLeftSeconds": 1}}

LAST_FAILURE = "last failure: TASK_FAILED Command exited with status 1"
RESTARTED = "instances ended and started again%s; read their output with logs /web --task %s"
STILL_RESTARTING = "instances ended and started again; read their output with logs /web --previous"
HEALTH_ADVICE = [
    "the program must listen on 0.0.0.0:$PORT0, and answer GET /",
    "if it only starts slowly, raise gracePeriod in healthChecks, and timeout",
]


def restarting(count: int, alive: bool | None = True, **fields: Any) -> list[Json]:
    """The polls of an application whose second task is replaced several times. Without `alive`, it has only that one."""
    others = [task("first", alive=True)] if alive else []
    return [app(tasks=[*others, task(str(attempt), alive=alive)], **fields) for attempt in range(count + 1)]


class Conditions(ProgramCase):
    def test_is_ready_with_exactly_the_wanted_instances(self):
        self.assertTrue(is_ready(app()))
        for state in (app(2, 1), app(3, 3), app(outdated=1), app(tasksStaged=1), app(deployments=DEPLOYING)):
            self.assertFalse(is_ready(state), state)

    def test_lacks_room_if_healthy_instances_fill_the_capacity(self):
        self.assert_results(
            lacks_room,
            [
                (app(1, 1, outdated=1, **NO_SPARE), True),
                (app(0, 0, outdated=2, deployments=DEPLOYING, upgradeStrategy={"maximumOverCapacity": 0.4}), True),
                (app(0, 0, outdated=2, deployments=DEPLOYING, upgradeStrategy={"maximumOverCapacity": 0.5}), False),
                (app(0, 0, outdated=2, deployments=DEPLOYING), False),
                (app(1, 0, outdated=1, **NO_SPARE), False),
                (app(0, 0, outdated=1, **NO_SPARE), False),
                (app(2, 2, **NO_SPARE), False),
                (without(app(1, 1, outdated=1, **NO_SPARE), "deployments"), False),
            ],
        )

    def test_only_results_of_mesos_can_be_lost(self):
        self.assert_results(
            may_have_lost_results,
            [
                (app(2, 1), True),
                (app(2, 1, healthChecks=[{"protocol": "TCP"}, {"protocol": "COMMAND"}]), True),
                (app(2, 1, healthChecks=[{}]), False),
                (app(2, 1, deployments=DEPLOYING), False),
                (app(2, 1, failing=1), False),
                (app(2, 2), False),
                (app(1, 0), False),
            ],
        )


class Statuses(ProgramCase):
    def test_lists_the_applications_of_a_group_by_id(self):
        a, b = app(id="/shop/a"), app(id="/shop/b")
        self.assert_results(
            lambda kind, current: statuses(MarathonResource(new_step(kind=kind)), current),
            [("groups", group(b, a), [a, b]), ("apps", a, [a]), ("apps", None, [])],
        )

    def test_a_pod_has_its_failure_and_a_task_for_each_instance(self):
        self.answers = READY_LEADER
        stable = pod_instance(statusSince=stamp(-5), containers=[container("server.2")])
        ended = {"instanceID": "i2", "terminatedAt": NEW, "startedAt": NEW, "message": "exited"}
        current = pod(stable, pod_instance("STAGING", id="i2", statusSince=stamp(0)), terminationHistory=[ended])

        [status] = statuses(MarathonResource(new_step(kind="pods")), current)
        self.assertEqual(status["lastTaskFailure"]["message"], "exited")
        self.assertEqual(
            [(each.get("id"), each["state"], each["startedAt"]) for each in status["tasks"]],
            [(container("server.2")["containerId"], "TASK_RUNNING", stamp(-5)), (None, "TASK_STAGING", stamp(0))],
        )

    def equal_versions(self, old_definition, fields):
        self.answers = {**READY_LEADER, f"GET /v2/apps/web/versions/{OLD}": old_definition}
        [status] = statuses(MarathonResource(new_step()), app(outdated=1, **fields))
        return status.get("equalVersions")

    def test_an_earlier_version_with_the_same_definition_is_current_except_in_a_restart(self):
        same = {"cmd": NEW, "version": OLD, "instances": 9, "versionInfo": {}}
        scaling = {"deployments": DEPLOYING, "versionInfo": {"lastConfigChangeAt": stamp(-2000)}}
        self.assert_results(
            self.equal_versions,
            [
                (same, {}, [OLD]),
                (same, scaling, [OLD]),
                (same, {"deployments": DEPLOYING}, None),
                ({**same, "cmd": "other"}, {}, []),
                ((404, {}), {}, []),
            ],
        )


class Lines(ProgramCase):
    def lines(self, polls, queued, seconds, answer=None, **config):
        step = new_step(**config)
        step.mask = SecretMask()
        step.mask.remember("A", "hunter2")
        findings = Findings(step, Blame(50))
        findings.probes.answer = answer
        for state in polls:
            findings.failures.update(state)

        self.seconds = seconds
        lines = status_lines(step, polls[-1], queued, findings)
        self.assertEqual([line for line in lines if not line.startswith("/web: ")], [])
        return [line.removeprefix("/web: ") for line in lines]

    def while_waiting(self, polls, queued):
        return self.lines(polls, queued, 0)

    def at_the_deadline(self, polls, queued):
        return self.lines(polls, queued, 100)

    def test_progress_has_the_counts_and_no_guesses(self):
        self.assert_results(
            self.while_waiting,
            [
                ([app(2, 1)], {}, ["2 of 2 instances started, 1 healthy"]),
                ([app(1, 1, outdated=1, **NO_SPARE)], {}, ["1 of 2 instances started, 1 healthy, and 1 of an older version"]),
                ([app(deployments=DEPLOYING)], {}, ["2 of 2 instances started, 2 healthy", "deployment d1 is still running"]),
                ([app(0, 0)], {"count": 2}, ["0 of 2 instances started, 0 healthy", "waiting for offers"]),
                (restarting(1, healthChecks=[]), {}, ["2 of 2 instances started, 2 healthy", STILL_RESTARTING]),
            ],
        )

    def test_progress_has_an_older_failure_only_during_a_delay(self):
        failed, counts = app(0, 0, lastTaskFailure=failure()), "0 of 2 instances started, 0 healthy"
        self.assert_results(
            self.while_waiting,
            [
                ([failed], {}, [counts]),
                ([app(0, 0), failed], {}, [counts, LAST_FAILURE]),
                ([failed], DELAYED, [counts, LAST_FAILURE, "instances failed, so Marathon delays the next start"]),
            ],
        )

    def test_a_failure_has_its_place_and_advice_on_one_line_without_secrets(self):
        self.assert_results(
            lambda failed: self.at_the_deadline([app(0, 0, mem=64, lastTaskFailure=failed)], {})[1:],
            [
                (failure(message="bad\n  login hunter2", host="a1"), ["last failure on a1: TASK_FAILED bad login (secret)"]),
                (failure(message="cannot fetch http://a:b@c"), ["last failure: TASK_FAILED cannot fetch http://(secret)@c"]),
                (failure(message=None, host="a1", container="server"), ["last failure of server on a1: TASK_FAILED"]),
                (
                    failure(message="Memory limit exceeded"),
                    [
                        "last failure: TASK_FAILED Memory limit exceeded",
                        "the instance was killed, probably because it needs more than 64 MiB of memory; raise mem",
                    ],
                ),
            ],
        )

    def test_a_timeout_counts_the_restarts(self):
        crashing = "2 of 2 instances started, but they do not keep running"
        finished = "Marathon has recorded no failure, so they probably exited with status 0; use a job for work that ends"
        once, twice = RESTARTED % (" (1 restart)", 0), RESTARTED % (" (2 restarts)", 1)
        self.assert_results(
            lambda polls: self.at_the_deadline(polls, {}),
            [
                (restarting(1, healthChecks=[]), [crashing, once, finished]),
                (restarting(2, lastTaskFailure=failure()), [crashing, twice, LAST_FAILURE]),
                (restarting(1, None), ["1 of 2 instances started, 0 healthy", once, "1 started, but did not pass the health checks", *HEALTH_ADVICE]),
                ([app(healthChecks=[])], ["2 of 2 instances started, 2 healthy"]),
            ],
        )

    def test_a_failed_pull_has_no_output_to_read(self):
        failed = failure(message="Failed to run 'docker pull shop:2'")
        lines = self.at_the_deadline(restarting(1, None, lastTaskFailure=failed), {})
        self.assertEqual(lines[1], "last failure: TASK_FAILED Failed to run 'docker pull shop:2'")

    def test_a_timeout_explains_missing_health(self):
        unhealthy, failed = app(2, 1, failing=1), "1 started, but did not pass the health checks"
        election = "after an election during a deployment, Marathon can lack their results; if so, restart the application"
        self.assert_results(
            lambda polls: self.at_the_deadline(polls, {})[1:],
            [
                ([unhealthy], [failed, *HEALTH_ADVICE]),
                ([app(2, 1)], [failed, *HEALTH_ADVICE, election]),
                ([unhealthy, app(1, 1)], ["an instance ended before it passed the health checks", *HEALTH_ADVICE]),
                ([unhealthy, app(1, 1, lastTaskFailure=failure())], [LAST_FAILURE]),
                ([app(1, 1)], []),
            ],
        )

    def test_a_renewed_timeout_needs_no_raise(self):
        lines = self.lines([app(1, 0)], {}, 100, maxSeconds=250)
        self.assertEqual(lines[-1], "if it only starts slowly, raise gracePeriod in healthChecks")

    def test_a_timeout_explains_missing_instances(self):
        full, running = app(1, 1, outdated=1, **NO_SPARE), "deployment d1 is still running"
        no_room = "upgradeStrategy leaves no room for a new instance; raise maximumOverCapacity, or kill an old instance"
        self.assert_results(
            lambda state, queued: self.at_the_deadline([state], queued)[1:],
            [
                (app(0, 0), DELAYED, ["instances failed, so Marathon delays the next start by 1 s"]),
                (full, {"count": 1}, [running, "waiting for offers"]),
                (full, {}, [running, no_room]),
                ({**full, "tasksStaged": 1}, {}, [running]),
            ],
        )

    def pending(self, count):
        """Only the last application is in the queue."""
        step, apps = new_step(), [app(0, 0, id=f"/{number}") for number in range(count)]
        self.answers["GET /v2/queue"] = {"queue": [{"app": apps[-1], "count": 2}]}
        return pending_lines(MarathonResource(step), apps, {each["id"]: Findings(step, Blame(50)) for each in apps})

    def test_shows_the_answer_of_the_check_while_an_instance_waits_for_it(self):
        answer = CheckAnswer(status=404)
        self.assertEqual(self.lines([app(1, 0)], {}, 0, answer)[1:], ["GET / returns HTTP 404"])
        self.assertEqual(self.lines([app(1, 0), app(1, 1)], {}, 0, answer)[1:], [])
        self.assertEqual(
            self.lines([app(2, 1)], {}, 100, answer)[2:],
            ["GET / returns HTTP 404", "choose a path for the check that exists, and needs no login"],
        )

    def output(self, polls, seconds):
        """The lines that only the sandbox has."""
        self.patch("programs.api.releases.release_report.read_output", lambda *_: TaskOutput(["no database"], "code: 500"))
        self.answers, step = READY_LEADER, new_step()
        findings = Findings(step, Blame(50))
        for state in polls:
            findings.failures.update(state)

        self.seconds = seconds
        lines = pending_lines(MarathonResource(step), polls[-1:], {"/web": findings})
        return lines[len(status_lines(step, polls[-1], {}, findings)) :]

    def test_a_failure_ends_with_the_output_of_the_crashed_or_unhealthy_task(self):
        waiting, line = app(tasks=[task("old", OLD), task("good", alive=True), task("slow")]), "  | no database"
        self.assert_results(
            self.output,
            [
                ([waiting], 100, ["/web: Mesos' last health check: code: 500", "/web: the last lines of slow:", line]),
                ([{**waiting, "lastTaskFailure": failure()}], 100, ["/web: the last lines of new.1:", line]),
                ([waiting], 99, []),
                ([app(0, 0)], 100, []),
                ([app(0, 0, lastTaskFailure=failure(message="Failed to run 'docker pull shop:2'"))], 100, []),
            ],
        )

    def test_lists_ten_applications_and_the_queued_ones_first(self):
        counts = "/%d: 0 of 2 instances started, 0 healthy"
        others = [counts % number for number in range(9)]
        self.assertEqual(self.pending(10), [counts % 9, "/9: waiting for offers", *others])
        self.assertEqual(self.pending(12), [counts % 11, "/11: waiting for offers", *others, "and 2 more applications"])


class Addresses(ProgramCase):
    def addresses(self, tasks, config):
        log_addresses(new_step(**config), [app(tasks=tasks)])
        return self.printed()

    def test_lists_ten_running_instances_and_all_urls(self):
        mixed = [task("a", host="b1", ports=[80, 81]), {"host": "a1"}, task("c", host="c1", state="TASK_STAGING")]
        ten = ["/web runs on a1"] * 10
        urls = {"addresses": {"/web": ["https://shop.example"], "/other": ["https://other.example"]}}
        self.assert_results(
            self.addresses,
            [
                (mixed, {}, ["/web runs on a1", "/web runs on b1:80, b1:81"]),
                ([{"host": "a1"}] * 10, {}, ten),
                ([{"host": "a1"}] * 12, {}, [*ten, "/web has 2 more instances"]),
                (None, urls, ["/web is available at https://shop.example"]),
            ],
        )
