from marathon_states import DEPLOYING, LATER, NEW, OLD, app, failure, stamp, task, without
from program_case import START, ProgramCase

from programs.shared.marathon_health import Blame, health_verdict, healthy_since, instance_counts, is_current, is_running


def result(alive: bool, at: int, **fields):
    return {"alive": alive, "lastSuccess" if alive else "lastFailure": stamp(at), **fields}


def checked(*results, started: int = -50):
    return task("a", started=started, healthCheckResults=list(results))


class Tasks(ProgramCase):
    def test_a_task_runs_by_its_state_or_else_by_its_start(self):
        self.assert_results(
            is_running,
            [(task("a"), True), (task("a", state="TASK_KILLING"), False), ({"startedAt": NEW}, True), ({"startedAt": None}, False)],
        )

    def test_a_current_task_is_from_the_last_change_or_a_later_scaling(self):
        scaled = app(version=LATER)
        self.assert_results(
            lambda state, version: is_current(state, {"version": version}),
            [
                (app(), OLD, False),
                (app(), NEW, True),
                (app(), NEW.replace("Z", "000Z"), True),
                (app(), LATER, False),
                (scaled, NEW, True),
                (scaled, LATER, True),
                (without(scaled, "versionInfo"), NEW, False),
                (app(equalVersions=[OLD]), OLD, True),
            ],
        )

    def test_only_results_since_its_start_judge_a_task(self):
        self.assert_results(
            health_verdict,
            [
                (checked(result(True, -50)), 1, True),
                (checked(result(False, -50)), 1, False),
                (checked(result(True, -51)), 1, None),
                (checked(result(False, -51)), 1, None),
                (checked(result(False, -10, lastSuccess=stamp(-99))), 1, False),
                (checked(result(True, -10, lastFailure=stamp(-99))), 1, True),
                (checked(result(False, -10, consecutiveFailures=0)), 1, None),
                (checked(result(True, -10), result(True, -99)), 2, None),
                (checked(None), 1, None),
                (checked(), 0, True),
            ],
        )

    def test_an_outdated_task_may_have_had_fewer_checks(self):
        tasks = [task("new", alive=True), task("old", OLD, alive=True)]
        self.assertEqual(instance_counts(app(healthChecks=[{}, {}], tasks=tasks)), (1, 0, 1))

    def test_is_healthy_since_its_own_first_success(self):
        self.assert_results(
            lambda state: healthy_since(state) - START,
            [
                (checked(), -50),
                (checked(result(True, -5, firstSuccess=stamp(-20))), -20),
                (checked(result(True, -5, firstSuccess=stamp(-900))), -5),
                (checked(started=30), 0),
                ({"startedAt": "2027-01-15T07:50Z"}, -600),
                ({}, 0),
            ],
        )


SETTLED, YOUNG = task("settled", started=-900, alive=True), task("young", alive=True)


class Blaming(ProgramCase):
    def share(self, before, added, state):
        share = Blame(60, before, added).share_of(state)
        return share["instances"], [each["id"] for each in share["tasks"]]

    def test_a_release_answers_only_for_the_instances_that_it_adds(self):
        before, added = app(tasks=[SETTLED, YOUNG]), task("added", LATER)
        self.assert_results(
            self.share,
            [
                (before, 2, app(instances=4, version=LATER, tasks=[SETTLED, YOUNG, added]), (2, ["added"])),
                (app(tasks=[YOUNG]), 1, app(instances=3, version=LATER, tasks=[YOUNG, added]), (1, ["added"])),
                # Somebody scales it down meanwhile.
                (before, 2, app(instances=3, version=LATER, tasks=[SETTLED]), (1, [])),
                (before, 0, app(instances=1, version=LATER, tasks=[YOUNG]), (0, [])),
                # An autoscaler adds an instance to an unchanged application of a group.
                (before, 0, app(instances=3, version=LATER, tasks=[YOUNG, added]), (0, [])),
            ],
        )

    def test_an_application_that_has_never_worked_or_is_unfinished_gets_no_excuse(self):
        for before, added in [
            (None, 0),
            (app(tasks=[YOUNG]), 0),
            (app(tasks=[SETTLED], deployments=DEPLOYING), 1),
            (app(tasks=[SETTLED, task("old", OLD)]), 1),
        ]:
            self.assertEqual(self.share(before, added, app(tasks=[YOUNG])), (2, ["young"]))

    def test_all_instances_count_if_marathon_restarts_the_application_after_all(self):
        restarted = app(version=LATER, versionInfo={"lastConfigChangeAt": LATER}, tasks=[SETTLED, task("new", LATER)])
        self.assertEqual(self.share(app(tasks=[SETTLED]), 0, restarted), (1, ["settled", "new"]))

    def test_a_failure_belongs_to_the_release_that_has_started_its_task(self):
        scaled = app(instances=3, version=LATER, tasks=[{**SETTLED, "version": LATER}])

        def is_blamed(before, failed):
            blame = Blame(60, before, 1)
            blame.share_of(scaled)
            return blame.is_on_release(scaled, failed)

        self.assert_results(
            is_blamed,
            [
                (None, failure(), True),
                (None, failure(version=OLD), False),
                (None, failure("settled", version=LATER), False),
                (app(), failure(), False),
                (app(), failure(version=LATER), True),
            ],
        )
