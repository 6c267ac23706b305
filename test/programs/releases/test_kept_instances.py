from marathon_states import DEPLOYING, LATER, NEW, OLD, READY_LEADER, app, read_request, task
from program_case import LOST, ProgramCase, in_turn, new_step

from programs.api.frameworks.marathon_client import MarathonResource
from programs.api.releases.kept_instances import instances_to_keep, keep_instances, replace_kept_instances

PREVIOUS = app(version=OLD, versionInfo={"lastConfigChangeAt": OLD})
A, B, BROKEN = task("a", OLD, alive=True), task("b", OLD, alive=True), task("broken", NEW)
ADDITIONAL, HEALTHY = task("additional", LATER, state="TASK_STAGING"), task("additional", LATER, alive=True)

CANCEL = "DELETE /v2/deployments/d1?force=true"
WIPE = "POST /v2/tasks/delete?wipe=true"
KEPT = [(CANCEL, None), (WIPE, {"ids": ["additional"]})]


def restored(*tasks, deployments=DEPLOYING, **fields):
    state = {"version": LATER, "versionInfo": {"lastConfigChangeAt": LATER}, **fields}
    return app(tasks=list(tasks), deployments=deployments, **state)


class Keeping(ProgramCase):
    def test_keeps_all_old_instances_or_none(self):
        volume = {"volumes": [{"persistent": {"size": 1}}]}
        self.assert_results(
            lambda previous, current: instances_to_keep({**PREVIOUS, **previous}, current),
            [
                ({"constraints": [["zone", "MAX_PER", "1"]]}, app(tasks=[A, B, BROKEN]), {"a", "b"}),
                ({}, app(tasks=[A, task("new", alive=True)]), set()),
                ({}, app(tasks=[A, task("b", OLD, alive=False), BROKEN]), set()),
                ({"constraints": [["hostname", "UNIQUE"]]}, app(tasks=[A, B, BROKEN]), set()),
                ({"container": volume}, app(tasks=[A, B]), set()),
                ({}, app(tasks=[A, B], container=volume), set()),
                # The release has only scaled the application.
                ({}, {**PREVIOUS, "version": NEW, "tasks": [A, B]}, set()),
            ],
        )

    def keeping(self, states, canceled, answers):
        """`canceled` is the state after the deployment has been canceled."""
        before = self.over_time(states)
        self.answers = {
            **READY_LEADER,
            read_request("apps"): lambda: {"app": canceled if self.writes else before()},
            CANCEL: (202, {}),
            WIPE: {},
            **answers,
        }
        resource = MarathonResource(new_step())
        keep_instances(resource, {"a", "b"}, "d1")
        return int(self.seconds), self.writes, bool(resource.interrupted)

    def test_cancels_once_only_the_additional_instance_is_left(self):
        states = {0: restored(A, B, BROKEN, ADDITIONAL), 3: restored(A, B), 6: restored(A, B, ADDITIONAL)}
        idle = restored(A, B, ADDITIONAL, deployments=[])
        queue = self.over_time({0: {"queue": [{"app": PREVIOUS, "count": 1}]}, 9: {"queue": []}})
        self.assert_results(
            self.keeping,
            [(states, idle, {}, (6, KEPT, False)), (states, idle, {"GET /v2/queue": queue}, (9, KEPT, False))],
        )

    def test_lets_the_deployment_run_if_marathon_may_stop_an_old_instance_or_has_no_room(self):
        self.assert_results(
            lambda state: self.keeping({0: state}, None, {}),
            [
                (restored(A, B, HEALTHY), (0, [], False)),
                (restored(A, ADDITIONAL), (0, [], False)),
                (None, (0, [], False)),
                (restored(A, B, taskKillGracePeriodSeconds=10), (40, [], False)),
            ],
        )

    def test_removes_nothing_after_a_lost_race_or_response(self):
        states, only_canceled = {0: restored(A, B, ADDITIONAL)}, [(CANCEL, None)]
        self.assert_results(
            self.keeping,
            [
                (states, restored(A, B, HEALTHY, deployments=[]), {}, (0, only_canceled, True)),
                (states, restored(A, B, ADDITIONAL), {}, (30, only_canceled, True)),
                (states, None, {CANCEL: LOST}, (0, only_canceled, True)),
                (states, restored(A, B, ADDITIONAL, version="2030-01-01T00:00Z"), {}, (0, only_canceled, False)),
            ],
        )


RESTART = "POST /v2/apps/web/restart?force=false"
SPREAD = {"constraints": [["zone", "MAX_PER", "1"]]}
WITH_KEPT = restored(A, B, deployments=[])


class Replacing(ProgramCase):
    def restarts(self, definition, states, answer):
        read = in_turn(*[{"app": state} for state in states])
        self.answers = {**READY_LEADER, read_request("apps"): read, RESTART: answer}
        replace_kept_instances(MarathonResource(new_step(definition=definition, rollback=True)))
        return len(self.writes)

    def test_restarts_only_an_application_whose_constraints_ignore_its_instances(self):
        self.assert_results(
            self.restarts,
            [
                (SPREAD, [WITH_KEPT], {}, 1),
                ({"constraints": [["zone", "GROUP_BY"]]}, [WITH_KEPT], {}, 1),
                ({"constraints": [["pool", "LIKE", "web"]]}, [WITH_KEPT], {}, 0),
                (SPREAD, [restored(HEALTHY, deployments=[])], {}, 0),
                (SPREAD, [restored(A, B)], {}, 0),
            ],
        )

    def test_repeats_a_restart_only_if_marathon_has_not_begun_it(self):
        self.assert_results(
            self.restarts,
            [(SPREAD, [WITH_KEPT, restored(A, B)], LOST, 1), (SPREAD, [WITH_KEPT], in_turn((409, {}), {}), 2)],
        )
