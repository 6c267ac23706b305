from typing import Any

from marathon_states import (
    DEPLOYING,
    NEW,
    READY_LEADER,
    Json,
    app,
    container,
    failure,
    group,
    pod,
    pod_instance,
    read_request,
    stamp,
    task,
    without,
)
from program_case import ProgramCase, new_step

from programs.api.frameworks.marathon_client import MarathonResource
from programs.api.releases.deployment_status import (
    is_ready,
    lacks_room,
    log_addresses,
    may_have_lost_results,
    pending_lines,
    status_lines,
    statuses,
)
from programs.api.releases.release_failures import Failures
from programs.api.releases.release_watch import Watch

NO_SPARE = {"upgradeStrategy": {"maximumOverCapacity": 0}, "deployments": DEPLOYING}
DELAYED = {"delay": {"timeLeftSeconds": 1}}

LAST_FAILURE = "last failure: TASK_FAILED Command exited with status 1"
RESTARTED = "instances ended and started again%s; read their output with logs /web --previous"
HEALTH_ADVICE = [
    "the program must listen on 0.0.0.0:$PORT0, and answer GET /",
    "if it only starts slowly, raise gracePeriod in healthChecks, and timeout",
]


def restarting(count: int, *counts: int, **fields: Any) -> list[Json]:
    """The polls of an application whose new task is replaced several times."""
    return [app(*counts, tasks=[task(str(attempt))], **fields) for attempt in range(count + 1)]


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
                (app(2, 1, tasksUnhealthy=1), False),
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

    def test_a_pod_has_its_failure_its_attempts_and_its_stable_times(self):
        self.answers = READY_LEADER
        stable = pod_instance(statusSince=stamp(-5), containers=[container("server.2")])
        ended = {"instanceID": "i2", "terminatedAt": NEW, "startedAt": NEW, "message": "exited"}
        current = pod(stable, pod_instance("STAGING", id="i2", statusSince=stamp(0)), terminationHistory=[ended])

        [status] = statuses(MarathonResource(new_step(kind="pods")), current)
        self.assertEqual(status["lastTaskFailure"]["message"], "exited")
        self.assertEqual((status["attempts"], status["stableSince"]), ({"i1": 2}, [stamp(-5)]))


class Lines(ProgramCase):
    def lines(self, polls, queued, seconds, **config):
        step = new_step(**config)
        step.hide = lambda text: text.replace("hunter2", "***")
        failures = Failures(Watch(step))
        for state in polls:
            failures.update(state)

        self.seconds = seconds
        lines = status_lines(step, polls[-1], queued, failures)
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
                (restarting(1, healthChecks=[]), {}, ["2 of 2 instances started, 2 healthy", RESTARTED % ""]),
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
                (failure(message="bad\n  login hunter2", host="a1"), ["last failure on a1: TASK_FAILED bad login ***"]),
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
        once, twice = RESTARTED % " (1 restart)", RESTARTED % " (2 restarts)"
        self.assert_results(
            lambda polls: self.at_the_deadline(polls, {}),
            [
                (restarting(1, healthChecks=[]), [crashing, once, finished]),
                (restarting(2, lastTaskFailure=failure()), [crashing, twice, LAST_FAILURE]),
                (restarting(1, 0, 0), ["0 of 2 instances started, 0 healthy", once, *HEALTH_ADVICE]),
                ([app(healthChecks=[])], ["2 of 2 instances started, 2 healthy"]),
            ],
        )

    def test_a_failed_pull_has_no_output_to_read(self):
        failed = failure(message="Failed to run 'docker pull shop:2'")
        lines = self.at_the_deadline(restarting(1, 0, 0, lastTaskFailure=failed), {})
        self.assertEqual(lines[1], "last failure: TASK_FAILED Failed to run 'docker pull shop:2'")

    def test_a_timeout_explains_missing_health(self):
        unhealthy, failed = app(2, 1, tasksUnhealthy=1), "1 started, but did not pass the health checks"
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
        return pending_lines(MarathonResource(step), apps, {each["id"]: Failures(Watch(step)) for each in apps})

    def test_lists_ten_applications_and_the_queued_ones_first(self):
        counts = "/%d: 0 of 2 instances started, 0 healthy"
        others = [counts % number for number in range(9)]
        self.assertEqual(self.pending(10), [counts % 9, "/9: waiting for offers", *others])
        self.assertEqual(self.pending(12), [counts % 11, "/11: waiting for offers", *others, "and 2 more applications"])


class Addresses(ProgramCase):
    def addresses(self, tasks, config):
        self.answers[read_request("apps", "tasks")] = {"app": app(tasks=tasks)}
        log_addresses(MarathonResource(new_step(**config)))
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
