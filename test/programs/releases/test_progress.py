from typing import Any

from marathon_states import (
    DEPLOYING,
    IDS,
    LATER,
    READY_LEADER,
    UNREGISTERED,
    Json,
    answer_with,
    app,
    failure,
    group,
    pod,
    pod_instance,
    read_request,
    task,
)
from program_case import LOST, START, ProgramCase, in_turn, new_step

from programs.api.frameworks.marathon_client import MarathonResource
from programs.api.releases.deployment_status import Progress
from programs.shared.marathon_health import Blame

RESTART = "POST /v2/apps/web/restart?force=false"
MISSING_IMAGE = "Failed to run 'docker pull shop:2': manifest unknown"


def healthy_since(second: int, **fields: Any) -> Json:
    return app(tasks=[task(name, started=second, alive=True) for name in "ab"], **fields)


SETTLED = healthy_since(-900)


def crashes(*seconds: int, message: str = "exited", healthy: int = 0, **fields: Any) -> dict[int, Json]:
    """A new instance crashes in each of these seconds."""
    return {each: app(healthy, healthy, lastTaskFailure=failure(f"new.{each}", message), **fields) for each in seconds}


class ProgressCase(ProgramCase):
    """The program polls every 2 seconds, and needs two good polls. The timeout is 200 seconds, and the watch lasts 60."""

    def progress(self, states, kind="apps", gives_up=False, blames=None, **config):
        read = self.over_time({second: answer_with(kind, state) for second, state in states.items()})
        self.answers = {**READY_LEADER, read_request(kind): read, RESTART: {}}
        resource = MarathonResource(new_step(kind=kind, id=IDS[kind], seconds=200, **config))
        return Progress(resource, config.get("maxSeconds", 200), gives_up, blames)

    def outcome(self, states, **options):
        """The second in which the wait ends, and its verdict."""
        progress = self.progress(states, **options)
        lines = progress.wait()
        return self.seconds, progress.clock.verdict() if lines else "healthy"


class Waiting(ProgressCase):
    def test_ends_when_the_newest_instance_has_run_for_a_minute(self):
        self.assert_results(
            self.outcome,
            [
                ({0: SETTLED}, (2, "healthy")),
                ({0: app(1, 0), 10: healthy_since(10)}, (70, "healthy")),
                ({0: app(1, 0), 190: healthy_since(190)}, (250, "healthy")),
                ({0: app(1, 0)}, (200, "timed out after 200 s")),
            ],
        )

    def test_announces_the_watch(self):
        self.outcome({0: healthy_since(0)})
        self.assertEqual(self.printed(), ["/web: watching until each new instance has run for 60 s"])

    def test_prints_each_change_once_and_at_once(self):
        self.outcome({0: app(0, 0), 2: app(1, 0), 4: app(0, 0), 6: app(1, 1), 8: SETTLED})
        counts = [(0, 0), (1, 0), (1, 1)]
        self.assertEqual(self.printed(), [f"/web: {running} of 2 instances started, {healthy} healthy" for running, healthy in counts])

    def test_watches_again_after_a_crash_or_a_late_deployment(self):
        scaled_up = app(instances=3, tasks=[*healthy_since(-40)["tasks"], task("added", started=10, alive=True)])
        self.assert_results(
            self.outcome,
            [
                ({0: healthy_since(0), 20: healthy_since(20, lastTaskFailure=failure())}, (80, "healthy")),
                ({0: SETTLED, 2: app(0, 0, outdated=2, deployments=DEPLOYING), 20: healthy_since(20)}, (80, "healthy")),
                ({0: healthy_since(-40), 10: scaled_up}, (20, "healthy")),
            ],
        )

    def test_reports_a_crash_even_if_the_replacement_runs_already(self):
        self.outcome({0: healthy_since(0), 10: healthy_since(10, lastTaskFailure=failure(message="exited"))})
        self.assertIn("/web: last failure: TASK_FAILED exited", self.printed())

    def test_a_crash_in_the_overtime_fails_the_release(self):
        states = {0: app(1, 0), 190: healthy_since(190), 240: healthy_since(240, lastTaskFailure=failure(message="exited"))}
        lines = self.progress(states).wait()
        self.assertEqual((self.seconds, lines[-1]), (256, "/web: last failure: TASK_FAILED exited"))

    def test_the_overtime_covers_the_last_application_of_a_group(self):
        started = group(healthy_since(150, id="/shop/a"), healthy_since(190, id="/shop/b"))
        self.assertEqual(self.outcome({0: group(app(1, 0, id="/shop/a")), 190: started}, kind="groups"), (250, "healthy"))

    def test_reports_a_removed_application(self):
        self.assertEqual(self.progress({0: None}).wait(), ["/web no longer exists in Marathon"])

    def test_knows_whether_a_deployment_still_runs(self):
        self.assertFalse(self.progress({}).is_deploying)
        for deployments, expected in [(DEPLOYING, True), ([], False)]:
            progress = self.progress({0: group(app(0, 0, id="/a", deployments=deployments), app(0, 0, id="/b"))}, kind="groups")
            progress.wait()
            self.assertEqual(progress.is_deploying, expected)

    def test_progress_and_the_first_crash_renew_the_timeout(self):
        verdict = "timed out after 200 s without progress"
        self.assert_results(
            lambda states: self.outcome({0: app(0, 0), **states}, maxSeconds=900),
            [
                ({50: app(1, 0)}, (250, verdict)),
                (crashes(50, 80), (250, verdict)),
                ({0: app(1, 0, failing=1), **crashes(50)}, (200, verdict)),
            ],
        )

    def test_gives_up_on_repeated_failures_if_allowed_or_without_an_image(self):
        self.assert_results(
            lambda gives_up, states: self.outcome({0: app(0, 0), **states}, gives_up=gives_up),
            [
                (True, crashes(10, 40, 70), (72, "instances keep failing")),
                (True, crashes(10, 40), (200, "timed out after 200 s")),
                (False, crashes(10, 40, 70), (200, "timed out after 200 s")),
                (False, crashes(10, 40, 70, message=MISSING_IMAGE), (72, "instances keep failing")),
            ],
        )

    def test_does_not_give_up_on_a_release_that_makes_progress(self):
        states = {0: app(0, 0), **crashes(10, 40), 50: app(1, 1), **crashes(70, healthy=1), 80: healthy_since(80)}
        self.assertEqual(self.outcome(states, gives_up=True), (140, "healthy"))

    def test_gives_up_although_crashing_instances_were_all_healthy_for_a_moment(self):
        states = {0: app(1, 1), **crashes(10, 40, healthy=1), 60: app(2, 2), **crashes(70, 100, 130, healthy=1)}
        self.assertEqual(self.outcome(states, gives_up=True), (72, "instances keep failing"))

    def test_gives_up_although_such_a_moment_returns(self):
        moments = {30: app(2, 2), 66: app(2, 2)}
        states = {0: app(1, 1), **moments, **crashes(10, 40, 74, 100, healthy=1)}
        self.assertEqual(self.outcome(dict(sorted(states.items())), gives_up=True), (76, "instances keep failing"))

    def test_forgets_early_failures_if_all_instances_have_since_been_healthy_for_a_while(self):
        states = {0: app(1, 1), **crashes(10, 20, healthy=1), 30: healthy_since(30), **crashes(80, healthy=1)}
        self.assertEqual(self.outcome({**states, 90: healthy_since(90)}, gives_up=True), (150, "healthy"))

    def test_also_forgets_them_if_all_instances_had_been_healthy_for_a_moment_before(self):
        states = {0: app(2, 2), **crashes(10, 20, healthy=1), 30: healthy_since(30), **crashes(80, healthy=1)}
        self.assertEqual(self.outcome({**states, 90: healthy_since(90)}, gives_up=True), (150, "healthy"))

    def test_forgets_failures_only_once_for_the_same_number_of_healthy_instances(self):
        recoveries = {second: healthy_since(second) for second in (20, 70, 120, 170)}
        states = {0: app(2, 2), **recoveries, **crashes(10, 60, 110, 160, healthy=1)}
        self.assertEqual(self.outcome(dict(sorted(states.items())), gives_up=True), (162, "instances keep failing"))


class Scaling(ProgressCase):
    """Two instances have run before, and one of them crashes every 20 seconds."""

    def states(self, added_from):
        def state(second):
            earlier = [task("a", started=-900, alive=True), task(f"b.{second}", started=second)]
            added = [task("added", LATER, started=added_from, alive=True)] if second >= added_from else []
            return app(instances=3, version=LATER, tasks=earlier + added, lastTaskFailure=failure(f"b.{second - 20}"))

        return {second: state(second) for second in range(0, 400, 20)}

    def test_only_the_added_instances_must_keep_running(self):
        self.assert_results(
            lambda added_from, blames: self.outcome(self.states(added_from), gives_up=True, blames=blames),
            [
                (100, {"/web": Blame(60, SETTLED, 1)}, (160, "healthy")),
                (999, {"/web": Blame(60, SETTLED, 1)}, (200, "timed out after 200 s")),
                (100, None, (82, "instances keep failing")),
            ],
        )

    def test_counts_only_the_added_instances(self):
        self.outcome(self.states(100), blames={"/web": Blame(60, SETTLED, 1)})
        self.assertEqual(self.printed()[0], "/web: 0 of 1 additional instances started, 0 healthy")


class Restarting(ProgressCase):
    def restarts(self, progress):
        progress.wait()
        self.assertEqual(self.writes, [(RESTART, {})] * len(self.writes))
        return len(self.writes), [line for line in self.printed() if line.startswith("restarting")]

    def test_restarts_old_instances_that_no_deployment_replaces(self):
        behind, once = app(0, 0, outdated=2), (1, ["restarting /web, because a canceled deployment did not finish it"])
        self.assert_results(
            lambda states, answers: self.restarts(self.with_answers(self.progress({**states, 20: SETTLED}), answers)),
            [
                ({0: behind}, {}, once),
                ({0: behind}, {RESTART: in_turn(LOST, (409, {}), {})}, (3, once[1])),
                ({0: behind, 2: app(0, 0)}, {}, (0, [])),
                ({0: {**behind, "deployments": DEPLOYING}}, {}, (0, [])),
                ({0: behind}, {"GET /v2/info": UNREGISTERED}, (0, [])),
                ({0: app(2, 1)}, {}, (0, [])),
            ],
        )

    def with_answers(self, progress, answers):
        self.answers.update(answers)
        return progress

    def test_a_lost_response_does_not_delay_the_next_application(self):
        behind = group(app(outdated=1, id="/a"), app(outdated=1, id="/b"))
        progress = self.progress({0: behind, 4: group()}, kind="groups")
        self.answers.update({"POST /v2/apps/a/restart?force=false": LOST, "POST /v2/apps/b/restart?force=false": {}})
        progress.wait()
        self.assertEqual(progress.restarted, {"/b"})

    def test_restarts_an_application_whose_deployment_it_has_canceled_but_no_pod(self):
        for kind, state, count in [("apps", app(1, 1), 1), ("pods", pod(pod_instance("STAGING")), 0)]:
            with self.case(kind):
                progress = self.progress({0: state}, kind=kind)
                progress.resource.interrupted.add(IDS[kind])
                self.assertEqual(self.restarts(progress)[0], count)

    def test_a_later_failed_check_is_no_reason_to_restart_after_a_cancellation(self):
        progress = self.progress({0: healthy_since(0), 10: app(2, 1), 20: SETTLED})
        progress.resource.interrupted.add(IDS["apps"])
        self.assertEqual(self.restarts(progress), (0, []))

    def after_election(self, state):
        """The restarts, and the deadline."""
        progress = self.progress({0: app(0, 0), 50: state, 60: SETTLED})
        step = progress.resource.step
        step.allow_elections()
        step.leader_waits += 1
        return self.restarts(progress)[1], step.deadline - START

    def test_lost_health_results_get_a_restart_and_a_new_timeout(self):
        self.assert_results(
            self.after_election,
            [
                (app(2, 1), (["restarting /web, because Marathon's new leader has lost its health results"], 252)),
                (app(2, 1, failing=1), ([], 200)),
                (app(outdated=1), (["restarting /web, because a canceled deployment did not finish it"], 200)),
            ],
        )
