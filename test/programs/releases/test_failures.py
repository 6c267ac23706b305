from marathon_states import LATER, NEW, OLD, Json, app, container, failure, pod, pod_instance, task, without
from program_case import START, ProgramCase, new_step

from programs.api.releases.release_failures import Failures, is_of_earlier_release, pod_attempts, pod_failure
from programs.api.releases.release_watch import Watch


def followed(*polls: Json) -> Failures:
    failures = Failures(Watch(new_step()))
    for state in polls:
        failures.update(state)
    return failures


def reports(*polls: Json) -> list[bool]:
    failures = followed()
    return [failures.update(state) for state in polls]


class Pods(ProgramCase):
    def test_reports_the_latest_termination(self):
        earlier = {"instanceID": "i0", "terminatedAt": OLD, "startedAt": OLD}
        ended = container("server.2", lastKnownState="TaskFailed")
        latest = {"instanceID": "i1", "terminatedAt": LATER, "startedAt": NEW, "message": "exited", "containers": [ended]}
        self.assertEqual(
            pod_failure(pod(pod_instance(), terminationHistory=[earlier, latest])),
            {"host": "agent-1", "container": "server", "state": "TASK_FAILED", "message": "exited", "version": NEW},
        )
        self.assertEqual(
            pod_failure({"terminationHistory": [earlier]}),
            {"host": None, "container": None, "state": "", "message": None, "version": OLD},
        )

    def test_reports_an_instance_whose_containers_have_all_finished(self):
        finished, running = {"status": "TASK_FINISHED", "statusSince": NEW}, {"status": "TASK_RUNNING"}
        message = "All containers exited with status 0, but a pod must keep running"
        found = {"host": "agent-1", "state": "TASK_FINISHED", "message": message, "version": NEW}
        self.assert_results(
            lambda instance: pod_failure(pod(instance)),
            [
                (pod_instance("PENDING", containers=[finished]), found),
                (pod_instance("PENDING", containers=[finished, running]), None),
                (pod_instance("PENDING"), None),
                (pod_instance("TERMINAL", containers=[finished]), None),
            ],
        )

    def test_reads_the_attempt_from_the_id_of_a_container(self):
        self.assert_results(
            lambda containers: pod_attempts(pod(pod_instance(containers=containers))),
            [([container("server.12")], {"i1": 12}), ([container("server")], {}), ([{}], {})],
        )


class RecordedFailures(ProgramCase):
    def test_a_version_before_the_last_change_is_an_earlier_release(self):
        self.assert_results(
            is_of_earlier_release,
            [
                ({"version": OLD}, app(), True),
                ({"version": NEW}, app(), False),
                ({"version": LATER}, app(), False),
                ({}, app(), False),
                ({"version": OLD}, without(app(), "versionInfo"), False),
            ],
        )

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
            lambda before, after: followed(app(tasks=before), app(tasks=after)).restarts(),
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
        self.assertEqual((reports(*polls), followed(*polls).restarts()), ([False, True, False, True], 2))

    def test_counts_the_attempts_of_a_starting_pod_since_the_first_poll(self):
        polls = [app(0, 0, attempts=each) for each in ({"i1": 3}, {}, {"i1": 5, "i2": 1}, {"i2": 2})]
        self.assertEqual((reports(*polls), followed(*polls).restarts()), ([False, False, True, True], 3))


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
        self.assertTrue(followed(app(2, 1, tasksUnhealthy=1), app()).has_failed_check)
