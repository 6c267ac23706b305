from marathon_states import LATER, NEW, OLD, Json, app, container, failure, pod, pod_instance, task
from program_case import START, ProgramCase

from programs.api.frameworks.marathon_counts import pod_as_application
from programs.api.releases.release_failures import Failures, pod_failure
from programs.shared.marathon_health import Blame


def followed(*polls: Json) -> Failures:
    failures = Failures(Blame(50))
    for state in polls:
        failures.update(failures.blame.share_of(state))
    return failures


def reports(*polls: Json) -> list[bool]:
    failures = followed()
    return [failures.update(failures.blame.share_of(state)) for state in polls]


class Pods(ProgramCase):
    def test_reports_the_latest_termination(self):
        earlier = {"instanceID": "i0", "terminatedAt": OLD, "startedAt": OLD}
        ended = container("server.2", lastKnownState="TaskFailed")
        latest = {"instanceID": "i1", "terminatedAt": LATER, "startedAt": NEW, "message": "exited", "containers": [ended]}
        found = {"taskId": ended["containerId"], "host": "agent-1", "slaveId": "s1", "container": "server", "state": "TASK_FAILED"}
        self.assertEqual(
            pod_failure(pod(pod_instance(agentId="s1"), terminationHistory=[earlier, latest])),
            {**found, "message": "exited", "timestamp": LATER, "version": NEW},
        )

    def test_an_instance_that_is_gone_has_the_version_of_its_start(self):
        self.assert_results(
            lambda at: pod_failure(pod(terminationHistory=[{"instanceID": "i0", "terminatedAt": at, "startedAt": at}]))["version"],
            [(OLD, OLD), (LATER, NEW)],
        )

    def test_reports_an_instance_whose_containers_have_all_finished(self):
        finished, running = {"status": "TASK_FINISHED", "statusSince": NEW}, {"status": "TASK_RUNNING"}
        message = "All containers exited with status 0, but a pod must keep running"
        found = {"host": "agent-1", "state": "TASK_FINISHED", "message": message, "timestamp": NEW, "version": NEW}
        self.assert_results(
            lambda instance: pod_failure(pod(instance)),
            [
                (pod_instance("PENDING", containers=[finished]), found),
                (pod_instance("PENDING", containers=[finished, running]), None),
                (pod_instance("PENDING"), None),
                (pod_instance("TERMINAL", containers=[finished]), None),
            ],
        )

    def test_each_attempt_of_a_young_instance_is_a_restart(self):
        def polls(since):
            attempts = [[container("web.1"), container("db.1")], [container("db.1"), container("web.1")], [], [container("db.2")]]
            return [pod_as_application(pod(pod_instance(statusSince=since, containers=each)), []) for each in attempts]

        self.assertEqual(reports(*polls(None)), [False, False, True, False])
        self.assertEqual(reports(*polls(OLD)), [False] * 4)


class RecordedFailures(ProgramCase):
    def test_the_crash_of_a_task_that_has_passed_its_watch_does_not_count(self):
        for started, counts in [(-50, False), (-49, True)]:
            polls = [app(tasks=[task("a", started=started, alive=True)]), app(tasks=[]), app(lastTaskFailure=failure("a"))]
            self.assertEqual(reports(*polls), [False, counts, counts])

    def test_reports_each_new_failure_once(self):
        first, second = app(lastTaskFailure=failure("new.1")), app(lastTaskFailure=failure("new.2"))
        self.assertEqual(reports(app(), first, first, second, app()), [False, True, False, True, False])

    def test_a_failure_before_the_wait_is_known_but_not_recent(self):
        failed = app(lastTaskFailure=failure())
        self.assertEqual(reports(failed), [False])

        for polls, last, is_recent in [
            ([app()], None, False),
            ([failed], failure(), False),
            ([app(), failed, app()], failure(), True),
            ([app(), app(lastTaskFailure=failure(version=OLD))], None, False),
        ]:
            failures = followed(*polls)
            self.assertEqual((failures.last, failures.is_recent), (last, is_recent))

    def keeps_failing(self, times, since):
        """Marathon also answers a poll without a new failure after each one."""
        failures = followed(app())
        for self.seconds in times:
            failures.update(app(lastTaskFailure=failure(f"new.{self.seconds}")))
            failures.update(app(lastTaskFailure=failure(f"new.{self.seconds}")))
        return failures.keeps_failing(START + since)

    def test_keeps_failing_after_three_failures_in_a_minute_or_more(self):
        self.assert_results(
            self.keeps_failing,
            [([10, 40, 70], 0, True), ([10, 40, 69], 0, False), ([10, 200], 0, False), ([10, 11, 12, 70], 0, True)],
        )

    def test_failures_before_the_last_progress_do_not_count(self):
        self.assert_results(
            self.keeps_failing,
            [([10, 40, 70], 10, True), ([10, 40, 70], 11, False), ([10, 80, 90, 100], 20, False), ([10, 40, 70], 71, False)],
        )


class Restarts(ProgramCase):
    def test_counts_the_young_tasks_that_end(self):
        a, b, c = task("a"), task("b"), task("c")
        self.assert_results(
            lambda before, after: followed(app(tasks=before), app(tasks=after)).restarts,
            [
                ([a, b], [a, b], 0),
                ([a, b], [a, c], 1),
                ([a], [], 1),
                ([a, b], None, 2),
                ([a, b], [a, task("b", state="TASK_FINISHED")], 1),
                ([task("old", OLD), b], [b], 0),
                ([task("worker", started=-900, alive=True), b], [b], 0),
                ([{"host": "a pod's instance has no ID"}], [], 0),
                # One of the three is beyond the number of instances.
                ([a, b, c], [a, b, c], 0),
                ([a, b, c], [a, b], 0),
                ([a, b, c], [a], 1),
            ],
        )

    def test_adds_up_the_restarts_of_all_polls(self):
        polls = [app(tasks=[task(name)]) for name in "abbc"]
        self.assertEqual((reports(*polls), followed(*polls).restarts), ([False, True, False, True], 2))

    def test_remembers_the_task_that_has_ended_last(self):
        self.assertEqual(followed(app(tasks=[task("a")]), app(tasks=[])).last_ended, task("a"))
        self.assertEqual(followed(app(tasks=[task("a")]), app(tasks=[], lastTaskFailure=failure("a"))).last_ended, failure("a"))


class Health(ProgramCase):
    def test_awaits_health_until_one_more_instance_is_healthy(self):
        self.assert_results(
            lambda counts: followed(*(app(*each) for each in counts)).awaits_health,
            [
                ([(0, 0)], False),
                ([(1, 1)], False),
                ([(1, 0)], True),
                ([(1, 0), (0, 0)], True),
                ([(2, 1), (1, 1)], True),
                ([(1, 0), (1, 1)], False),
                ([(1, 1), (0, 0)], False),
            ],
        )

    def test_remembers_a_failed_check(self):
        self.assertFalse(followed(app(2, 1)).has_failed_check)
        self.assertTrue(followed(app(2, 1, failing=1), app()).has_failed_check)
