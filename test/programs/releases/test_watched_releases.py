"""How long whole releases watch their instances. Two instances replace each other, and need 20 seconds each to become healthy."""

import contextlib

from marathon_states import (
    DEPLOYING,
    IDS,
    LATER,
    NEW,
    NOT_FOUND,
    OLD,
    OLDEST,
    READY_LEADER,
    answer_with,
    app,
    failure,
    group,
    pod,
    pod_instance,
    read_request,
    stamp,
    task,
)
from program_case import LOST, ProgramCase, new_step

from programs.api.deploy import deploy
from programs.api.frameworks.marathon_client import MarathonResource
from programs.api.frameworks.step import Right
from programs.api.releases.served_versions import ServedVersions

RULES = {"comparison": {"cmd": None, "instances": 1, "env": None}, "decided": {}, "merges": False, "force": False}
RELEASE, ROLLBACK = (f"PUT /v2/apps/web?force=false&partialUpdate={value}" for value in ("false", "true"))
RESTORED = stamp(-100)


def running(name, version=NEW, started=-900):
    return task(name, version, started=started, alive=True, host="agent-1")


def state(cmd, version, tasks, **fields):
    return app(cmd=cmd, version=version, versionInfo={"lastConfigChangeAt": version}, tasks=tasks, **fields)


SERVING = state("current", NEW, [running("a"), running("b")])


def replacing(cmd, version=LATER, start=0, **fields):
    """Marathon's states from the second `start` on."""
    first, second = running("c", version, start + 20), running("d", version, start + 40)
    return {
        start: state(cmd, version, SERVING["tasks"], deployments=DEPLOYING, **fields),
        start + 20: state(cmd, version, [running("b"), first], deployments=DEPLOYING, **fields),
        start + 40: state(cmd, version, [first, second], **fields),
    }


def crashing(cmd, first, last):
    """Each instance starts again after its lifetime, which is `first` or `last` seconds."""

    def at(second):
        attempts = [(name, start, life, (second - start) // life) for name, start, life in [("c", 20, first), ("d", 40, last)]]
        tasks = [running(name + "+" * count, LATER, start + count * life) for name, start, life, count in attempts]
        ended = [(start + count * life, name + "+" * (count - 1)) for name, start, life, count in attempts if count]
        return state(cmd, LATER, tasks, lastTaskFailure=failure(max(ended)[1], version=LATER) if ended else None)

    return {**replacing(cmd), **{second: at(second) for second in range(40, 400)}}


class Releases(ProgramCase):
    def setUp(self):
        super().setUp()
        self.patch("programs.api.deploy.ReleaseRight", lambda step, _: setattr(step, "right", self.right) or self.right)
        self.patch("programs.api.deploy.clear_command", lambda _: None)
        self.patch("programs.api.frameworks.framework_client.reminding", lambda *_: contextlib.nullcontext())
        self.patch("programs.api.releases.release_probes.ask_task", lambda *_: None)

    def release(self, states, served=(), cmd="wanted", kind="apps", before=SERVING, **config):
        """Returns the result, and the second in which the step has ended. Marathon remembers the wanted definition as OLD."""
        self.right, self.rolled_back_at = Right(), None
        self.right.served = served

        def read():
            if self.rolled_back_at is not None:
                return self.over_time(replacing("current", RESTORED, self.rolled_back_at))()
            return self.over_time(states)() if self.writes or before is None else before

        def roll_back():
            self.rolled_back_at = int(self.seconds)
            return {"deploymentId": "d2"}

        started = {"deploymentId": "d1", "version": LATER}
        self.answers = {
            **READY_LEADER,
            read_request(kind): lambda: answer_with(kind, read()),
            f"GET /v2/apps/web/versions/{OLD}": {"cmd": "wanted", "instances": 2},
            f"GET /v2/apps/web/versions/{RESTORED}": NOT_FOUND,
            "GET /v2/apps/web/versions": {"versions": [NEW, OLD]},
            "PUT /v2/groups/shop?force=false": started,
            RELEASE: started,
            ROLLBACK: roll_back,
        }
        config = {"definition": {"cmd": cmd, "instances": 2}, "rollback": True, **RULES, **config}
        try:
            deploy(new_step(kind=kind, id=IDS[kind], seconds=300, **config))
        except SystemExit:
            return "failed" if self.rolled_back_at is None else "rolled back", self.seconds
        return "deployed", self.seconds

    def test_the_minute_begins_with_the_first_instance(self):
        self.assertEqual(self.release(replacing("wanted")), ("deployed", 80))

    def test_prints_each_event_once(self):
        self.release(replacing("wanted"))
        self.assertEqual(
            self.printed()[2:6],
            [
                "/web: 0 of 2 instances started, 0 healthy, and 2 of an older version",
                "/web: 1 of 2 instances started, 1 healthy, and 1 of an older version",
                "/web: watching until the first new instance has run for 60 s",
                "/web is deployed and healthy",
            ],
        )

    def test_the_minutes_of_a_group_overlap(self):
        first, second = replacing("wanted", id="/a"), replacing("wanted", start=40, id="/b")
        states = {at: group(first[min(at, 40)], second[max(at, 40)]) for at in range(0, 100, 20)}
        before = group({**SERVING, "id": "/a"}, {**SERVING, "id": "/b"})
        definition = group(*({"id": name, "cmd": "wanted", "instances": 2} for name in ("/a", "/b")))
        self.assertEqual(self.release(states, kind="groups", before=before, definition=definition), ("deployed", 120))

    def test_a_crash_after_50_seconds_is_rolled_back(self):
        self.assertEqual(self.release(crashing("wanted", 50, 50))[0], "rolled back")

    def test_one_good_instance_does_not_excuse_a_crashing_one(self):
        self.assertEqual(self.release(crashing("wanted", 999, 30))[0], "rolled back")

    def test_a_step_that_finds_its_definition_watches_each_instance(self):
        self.assertEqual(self.release({0: replacing("wanted", start=-50)[-10]}, [OLD], before=None), ("deployed", 50))

    def test_a_return_to_a_version_that_has_served_needs_no_watch(self):
        self.assertEqual(self.release(replacing("wanted"), [OLD]), ("deployed", 42))
        self.assertIn("/web has served with this definition before", self.stdout.getvalue())
        self.assertEqual(self.right.served, [NEW])

    def test_a_return_that_crashes_is_rolled_back_and_loses_its_note(self):
        self.assertEqual((self.release(crashing("wanted", 21, 999), [OLD])[0], self.right.served), ("rolled back", [NEW]))

    def test_the_automatic_rollback_watches_only_a_version_that_has_not_served(self):
        young = state("current", NEW, [running("a"), running("b", started=-5)])
        for before, seconds in [(SERVING, 42), (young, 100)]:
            with self.case(seconds):
                _, end = self.release(crashing("wanted", 50, 50), before=before)
                self.assertEqual(end - self.rolled_back_at, seconds)


class Notes(ProgramCase):
    def noted(self, current, served=(), stored=None, kind="apps", **config):
        """Whether the step's definition counts as served, and the notes that the step passes on."""
        step = new_step(kind=kind, id=IDS[kind], **{**RULES, "definition": {"cmd": "wanted", "instances": 2}, **config})
        step.right.served = served
        resource = MarathonResource(step)
        self.answers = {**READY_LEADER, "GET " + resource.path_of_version(OLD): stored}
        versions = ServedVersions(resource)
        versions.note(current)
        return versions.includes_own, list(step.right.served)

    def test_a_version_has_served_if_all_of_its_instances_have_been_healthy_for_a_minute(self):
        pulled = {"docker": {"image": "shop", "forcePullImage": True}}
        self.assert_results(
            lambda current: self.noted(current)[1],
            [
                (SERVING, [NEW]),
                ({**SERVING, "tasks": [running("a"), running("b", started=-59)]}, []),
                ({**SERVING, "tasks": [running("a"), task("b", started=-900, alive=False)]}, []),
                ({**SERVING, "tasks": [running("a"), task("b", started=-900)]}, []),
                ({**SERVING, "tasks": [running("a", OLD), running("b", OLD)], "deployments": DEPLOYING}, []),
                ({**SERVING, "deployments": DEPLOYING}, []),
                ({**SERVING, "container": pulled}, []),
                ({**SERVING, "fetch": [{"uri": "https://example.com/shop-latest.tgz"}]}, []),
                (None, []),
            ],
        )

    def test_only_a_noted_version_with_the_same_definition_counts(self):
        same = {"cmd": "wanted", "instances": 2}
        self.assert_results(
            lambda served, stored: self.noted(SERVING, served, stored),
            [
                ([OLD], same, (True, [NEW])),
                ([], same, (False, [NEW])),
                ([OLD], {**same, "env": {"PASSWORD": "former"}}, (False, [NEW, OLD])),
                ([OLD], NOT_FOUND, (False, [NEW])),
                ([OLD], LOST, (False, [NEW])),
                (["../" + OLDEST], same, (False, [NEW])),
            ],
        )

    def test_keeps_the_newest_notes(self):
        self.assertEqual(self.noted(SERVING, [OLD] * 9, {"cmd": "other"})[1], [NEW] + [OLD] * 4)

    def test_an_autoscaled_application_needs_instances(self):
        self.assert_results(
            lambda count: self.noted(SERVING, [OLD], {"cmd": "wanted", "instances": count}, autoscaled=["/web"])[0],
            [(7, True), (0, False)],
        )

    def test_a_group_needs_all_of_its_applications(self):
        def notes(second):
            return self.noted(group({**SERVING, "id": "/a"}, {**second, "id": "/b"}), kind="groups", definition=group())[1]

        self.assert_results(notes, [(SERVING, [NEW]), ({**SERVING, "tasks": []}, [])])

    def test_the_old_instances_of_a_pod_do_not_count(self):
        def notes(version):
            instance = pod_instance(statusSince=OLDEST, specReference="/v2/pods/pod::versions/" + version)
            rules = {"scheduling": {"unreachableStrategy": {"=": {}}}, "labels": None}
            return self.noted(pod(instance), kind="pods", definition={"labels": {"a": "b"}}, comparison=rules)[1]

        self.assert_results(notes, [(NEW, [NEW]), (OLD, [])])
