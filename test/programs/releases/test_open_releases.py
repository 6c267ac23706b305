from typing import Any

from marathon_states import (
    LATER,
    NEW,
    NOT_FOUND,
    OLD,
    OLDEST,
    READY_LEADER,
    UNREGISTERED,
    Json,
    app,
    pod,
    pod_instance,
    stamp,
    task,
    without,
)
from program_case import ENDPOINT, LOST, ProgramCase, in_turn, new_step

from programs.api.frameworks.framework_client import FrameworkClient
from programs.api.frameworks.local_marathons import MarathonAway, MarathonError
from programs.api.releases.failed_release import remove_broken_surplus, roll_back_release, serving_version
from programs.api.releases.open_releases import awaiting_restart, open_releases, seconds_running
from programs.api.releases.release_client import ReleaseClient

VOLUME = {"volumes": [{"persistent": {"size": 1}}]}
RESTART = {"actions": [{"action": "RestartApplication", "app": "/web"}]}
RELEASE = {"id": "d1", "affected": ["/web"], "atRisk": ["/web"], "hasVolumes": False, "newHealthy": 1, "age": 41}

LIST_APPS = "GET /v2/apps?embed=apps.deployments&embed=apps.tasks"
READ_WEB = "GET /v2/apps/web?embed=app.tasks"
WIPE = "POST /v2/tasks/delete?wipe=true"
RESTORE = "PUT /v2/apps/web?force=true&partialUpdate=true"
REVERT = "DELETE /v2/deployments/d1?force=false"
CANCEL = "DELETE /v2/deployments/d1?force=true"


def deployment(**fields: Any) -> Json:
    return {"id": "d1", "version": stamp(-41), "affectedApps": ["/web"], **fields}


class OpenReleases(ProgramCase):
    def test_the_age_is_never_negative(self):
        self.assert_results(seconds_running, [({"version": stamp(-41)}, 41), ({"version": stamp(5)}, 0)])

    def test_finds_the_restarts_of_the_current_and_later_steps(self):
        steps = [{"actions": [{"action": "RestartApplication", "app": name}]} for name in ("/a", "/b")]
        self.assert_results(
            lambda fields: awaiting_restart([fields]),
            [
                ({"steps": steps}, {"/a", "/b"}),
                ({"steps": steps, "currentStep": 0}, {"/a", "/b"}),
                ({"steps": steps, "currentStep": 1}, {"/a", "/b"}),
                ({"steps": steps, "currentStep": 2}, {"/b"}),
                ({"steps": [[{"type": "RestartApplication", "app": "/a"}]]}, {"/a"}),
                ({"steps": [{"actions": [{"action": "RestartPod", "pod": "/pod"}]}]}, {"/pod"}),
                ({"steps": [{"actions": [{"action": "ScaleApplication", "app": "/a"}]}]}, set()),
                ({}, set()),
            ],
        )

    def test_lists_only_releases_with_instances_to_lose(self):
        restarting = deployment(steps=[RESTART])
        self.assert_results(
            lambda running, state: open_releases([running], [state], []),
            [
                (deployment(), app(2, 1, outdated=1), [RELEASE]),
                (deployment(), app(2, 1, outdated=1, instances=1), [RELEASE]),
                (restarting, app(1, 1), [RELEASE]),
                (restarting, app(0, 0), []),
                (deployment(), app(1, 1), []),
                (deployment(), app(2, 1, outdated=1, instances=0), []),
                (deployment(), app(2, 1, outdated=1, container=VOLUME), []),
                (deployment(affectedApps=["/other"]), app(2, 1, outdated=1), []),
            ],
        )

    def test_a_release_covers_all_of_its_applications_and_pods(self):
        steps = [{"actions": [{"action": "RestartPod", "pod": "/pod"}]}]
        running = deployment(affectedApps=["/web", "/db", "/removed"], affectedPods=["/pod"], steps=steps)
        apps = [app(2, 1, outdated=1), app(id="/db", container=VOLUME), app(id="/other", outdated=1)]
        whole = {"affected": ["/db", "/pod", "/removed", "/web"], "atRisk": ["/pod", "/web"], "hasVolumes": True, "newHealthy": 3}
        self.assertEqual(open_releases([running], apps, [pod(pod_instance(specReference=OLD))]), [{**RELEASE, **whole}])


class RollingBack(ProgramCase):
    def test_prefers_the_newest_healthy_version_of_other_tasks(self):
        self.assert_results(
            lambda tasks: serving_version(app(tasks=tasks)),
            [
                ([task("a", OLDEST, alive=True), task("b", OLD, alive=True), task("c", NEW, alive=True)], OLD),
                ([task("a", OLDEST, alive=True), task("b", OLD, alive=False)], OLDEST),
                ([task("a", OLDEST), task("b", OLD)], OLD),
                ([task("a", OLDEST), task("b", OLD, state="TASK_KILLING")], OLDEST),
                ([{"version": OLD}], OLD),
                ([task("a", LATER)], LATER),
                ([task("a", NEW)], None),
                (None, None),
            ],
        )

    def test_a_scaled_application_keeps_its_current_tasks(self):
        scaled = app(version=LATER, tasks=[task("a", NEW), task("b", LATER)])
        self.assert_results(serving_version, [(scaled, None), (without(scaled, "versionInfo"), NEW)])

    def wiped(self, checks, instances):
        self.answers[WIPE] = {}
        good = task("good", healthCheckResults=[{"alive": True}] * len(checks or []))
        tasks = [task("old", OLD, alive=False), good, task("bad1", alive=False), task("bad2")]
        remove_broken_surplus(FrameworkClient(new_step()), app(healthChecks=checks, instances=instances, tasks=tasks))
        return self.writes

    def test_removes_broken_new_tasks_only_if_marathon_runs_their_checks(self):
        self.assert_results(
            self.wiped,
            [
                ([{"protocol": "TCP"}], 1, [(WIPE, {"ids": ["bad1", "bad2"]})]),
                ([{"protocol": "COMMAND"}, {}], 3, [(WIPE, {"ids": ["bad1"]})]),
                ([{}], 4, []),
                ([{}], 5, []),
                ([{"protocol": "MESOS_HTTP"}], 1, []),
                (None, 1, []),
            ],
        )

    def requests(self, answer, affected):
        self.answers = {READ_WEB: answer, WIPE: {}, RESTORE: (201, {}), REVERT: (202, {})}
        status, _ = roll_back_release(FrameworkClient(new_step()), {**RELEASE, "affected": affected})
        return status, self.writes

    def test_restores_the_serving_version_of_a_single_application(self):
        serving = {"app": app(instances=1, healthChecks=[{}], tasks=[task("old", OLD), task("bad")])}
        wipe = (WIPE, {"ids": ["bad"]})
        self.assert_results(
            self.requests,
            [
                (serving, ["/web"], (201, [wipe, (RESTORE, {"version": OLD})])),
                (serving, ["/db", "/web"], (202, [wipe, (REVERT, None)])),
                ({"app": app()}, ["/web"], (202, [(REVERT, None)])),
                (NOT_FOUND, ["/web"], (202, [(REVERT, None)])),
            ],
        )

    def test_reverts_the_deployment_if_marathon_has_deleted_that_version(self):
        self.answers = {READ_WEB: {"app": app(outdated=1)}, RESTORE: NOT_FOUND, REVERT: (202, {})}
        self.assertEqual(roll_back_release(FrameworkClient(new_step()), RELEASE), (202, {}))


class Client(ProgramCase):
    def client(self, answers, endpoints=(ENDPOINT,)):
        """Its Marathon has no pods, and one open release."""
        self.patch("programs.api.frameworks.local_marathons.text_in", lambda path: None)
        self.answers = {
            **READY_LEADER,
            "GET /v2/deployments": [deployment()],
            "GET /v2/pods/::status": NOT_FOUND,
            LIST_APPS: {"apps": [app(2, 1, outdated=1)]},
            READ_WEB: {"app": app()},
            REVERT: {},
            CANCEL: {},
            **answers,
        }
        return ReleaseClient("marathon", list(endpoints))

    def test_lists_releases(self):
        self.assertEqual(self.client({}).releases(), [RELEASE])

    def test_reads_no_applications_without_a_deployment(self):
        self.assertEqual(self.client({"GET /v2/deployments": [], LIST_APPS: LOST}).releases(), [])

    def test_rejects_a_different_document(self):
        with self.assertRaisesRegex(MarathonError, "^GET /v2/deployments returned no list$"):
            self.client({"GET /v2/deployments": {}}).releases()

    def test_remembers_the_instance_that_answers(self):
        client = self.client({"GET /v2/deployments": in_turn(LOST, [])}, ["http://a.invalid", "http://b.invalid"])
        client.releases()
        self.assertEqual(client.endpoints, ["http://b.invalid", "http://a.invalid"])

    def ending(self, action, deployment_id, answers):
        self.client(answers).end(action, deployment_id)
        return [request for request, _ in self.writes]

    def slow_queue(self):
        self.seconds += 10
        return {}

    def test_ends_only_an_open_release_without_volumes(self):
        with_volume = {
            "GET /v2/deployments": [deployment(affectedApps=["/web", "/db"])],
            LIST_APPS: {"apps": [app(outdated=1), app(id="/db", container=VOLUME)]},
        }
        self.assert_results(
            self.ending,
            [
                ("roll back", "d1", {}, [REVERT]),
                ("cancel", "d1", {CANCEL: (202, {})}, [CANCEL]),
                ("cancel", "d1", {CANCEL: NOT_FOUND}, [CANCEL]),
                ("cancel", "d1", {"GET /v2/queue": self.slow_queue}, [CANCEL]),
                ("cancel", "finished", {}, []),
                ("roll back", "d1", with_volume, []),
            ],
        )

    def test_tells_an_absent_marathon_from_a_refusal(self):
        for answers, kind, message in [
            ({"GET /v2/info": UNREGISTERED}, MarathonAway, "its leader has not registered with Mesos"),
            ({CANCEL: LOST}, MarathonAway, ENDPOINT + ": connection reset"),
            ({CANCEL: (403, {"message": "denied"})}, MarathonError, "denied (HTTP 403)"),
        ]:
            with self.assertRaises(MarathonError) as raised:
                self.client(answers).end("cancel", "d1")
            self.assertEqual((type(raised.exception), str(raised.exception)), (kind, message))
