from marathon_states import Json
from program_case import ProgramCase, new_step

from programs.api.frameworks.framework_client import FrameworkClient
from programs.api.frameworks.marathon_counts import POD_CHECKS
from programs.api.releases.launch_queue import waiting_reason, waiting_reasons
from programs.api.releases.release_advice import describe_answer, failure_advice, health_advice, lacks_image
from programs.shared.task_checks import CheckAnswer

PULL = "Failed to launch container: Failed to run 'docker -H unix:///var/run/docker.sock pull shop:2': "
MAPPED = {"container": {"portMappings": [{"containerPort": 80}, {"containerPort": 0}]}}


class FailureAdvice(ProgramCase):
    def test_only_a_pull_can_lack_its_image(self):
        self.assert_results(
            lacks_image,
            [
                ({"message": PULL + "manifest unknown"}, True),
                ({"message": PULL + "shop:2 not found"}, True),
                ({"message": PULL + "repository does not exist"}, True),
                ({"message": PULL + "i/o timeout"}, False),
                ({"message": "sh: server: not found"}, False),
                ({"message": None}, False),
                (None, False),
            ],
        )

    def test_names_the_pull_or_the_memory(self):
        pull = ["the agent cannot pull the image; check its name and tag, and the pool's access to the registry"]
        memory = ["the instance was killed, probably because it needs more than 64 MiB of memory; raise mem"]
        self.assert_results(
            failure_advice,
            [
                ({"mem": 64}, {"message": PULL + "i/o timeout"}, pull),
                ({"mem": 64.0}, {"message": "Container exited with status 137"}, memory),
                ({"mem": 64}, {"message": "Memory limit exceeded: Requested: 96MB"}, memory),
                ({"mem": 64}, {"message": "Container exited with status 1"}, []),
                ({"mem": 64}, {}, []),
                ({}, {"message": "Container exited with status 137"}, []),
            ],
        )

    def test_explains_host_only_in_a_container_network(self):
        advice = ["$HOST in cmd is the agent's name; if the program listens on it, set HOST to 0.0.0.0 in env"]
        self.assert_results(
            lambda app: failure_advice(app, {"message": "exited"}),
            [
                ({**MAPPED, "cmd": "serve $HOST"}, advice),
                ({**MAPPED, "cmd": "serve ${HOST}", "env": {"MODE": "a"}}, advice),
                ({"container": {"docker": MAPPED["container"]}, "cmd": "serve $HOST"}, advice),
                ({**MAPPED, "cmd": "serve $HOST", "env": {"HOST": "0.0.0.0"}}, []),
                ({**MAPPED, "cmd": "serve $HOSTNAME"}, []),
                ({**MAPPED, "cmd": None}, []),
                ({"container": {}, "cmd": "serve $HOST"}, []),
            ],
        )


class HealthAdvice(ProgramCase):
    def test_names_the_address_of_the_first_network_check(self):
        self.assert_results(
            lambda app, checks: health_advice({**app, "healthChecks": checks}, None, False)[0].split("the program must listen on ")[1],
            [
                ({}, [{}], "0.0.0.0:$PORT0, and answer GET /"),
                ({}, [{"protocol": "MESOS_HTTP", "path": "/up", "portIndex": 1}], "0.0.0.0:$PORT1, and answer GET /up"),
                ({}, [{"protocol": "COMMAND"}, {"protocol": "TCP"}], "0.0.0.0:$PORT0"),
                (MAPPED, [{"protocol": "MESOS_TCP"}], "0.0.0.0:80"),
                (MAPPED, [{"protocol": "MESOS_TCP", "port": 81}], "0.0.0.0:81"),
                (MAPPED, [{"protocol": "MESOS_TCP", "portIndex": 1}], "0.0.0.0:$PORT1"),
                (MAPPED, [{"protocol": "MESOS_TCP", "portIndex": 2}], "0.0.0.0:$PORT2"),
            ],
        )

    def test_names_the_timeout_only_if_it_is_fixed(self):
        listen, slow = "the program must listen on 0.0.0.0:$PORT0", "if it only starts slowly, raise gracePeriod in healthChecks"
        app = {"healthChecks": [{"protocol": "TCP"}]}
        self.assert_results(health_advice, [(app, None, False, [listen, slow]), (app, None, True, [listen, slow + ", and timeout"])])

    def test_is_empty_without_a_network_check(self):
        for app in ({}, {"healthChecks": POD_CHECKS}, {"healthChecks": [{"protocol": "COMMAND"}]}):
            self.assertEqual(health_advice(app, None, True), [])

    def advice(self, answer, protocol="MESOS_HTTP"):
        return health_advice({"healthChecks": [{"protocol": protocol}]}, answer, False)[0]

    def test_an_answer_replaces_the_guess(self):
        login, slow = "choose a path for the check that exists, and needs no login", "if it only starts slowly, raise gracePeriod in healthChecks"
        host = "Mesos sends the host name 127.0.0.1; let the program accept it, for example in Django's ALLOWED_HOSTS"
        self.assert_results(
            self.advice,
            [
                (CheckAnswer(status=300), "Mesos follows the redirect; let the check's path answer without one, also over plain HTTP"),
                (CheckAnswer(status=400), host),
                (CheckAnswer(status=421), host),
                (CheckAnswer(status=400), "HTTP", login),
                (CheckAnswer(status=404), login),
                (CheckAnswer(status=500), slow),
                (CheckAnswer(True, 200), "it answers other machines, but Mesos checks it at 127.0.0.1; let it listen on 0.0.0.0"),
                (CheckAnswer(is_refused=True), "the program must listen on 0.0.0.0:$PORT0, and answer GET /"),
            ],
        )

    def test_describes_an_answer_without_its_query_or_control_characters(self):
        self.assert_results(
            lambda answer: describe_answer({"path": "/up"}, answer),
            [
                (CheckAnswer(status=400), "GET /up returns HTTP 400"),
                (CheckAnswer(status=301, location="https://a/\x1bb?token=1"), "GET /up returns HTTP 301 to https://a/?b"),
                (CheckAnswer(status=302, location="//u:p@a/in;session=1#token=2"), "GET /up returns HTTP 302 to //a/in"),
                (CheckAnswer(is_refused=True), "the port of the health check refuses connections"),
                (CheckAnswer(), ""),
            ],
        )


def offers(*filters: tuple[str, int, int]) -> Json:
    last = [{"reason": reason, "declined": declined, "processed": processed} for reason, declined, processed in filters]
    return {"processedOffersSummary": {"rejectSummaryLastOffers": last}}


class LaunchQueue(ProgramCase):
    def test_translates_each_reason_of_marathon(self):
        for reason, text in {
            "AgentMaintenance": "agent in maintenance",
            "DeclinedScarceResources": "agent kept free for tasks with GPUs",
            "InsufficientCpus": "not enough CPUs",
            "InsufficientDisk": "not enough disk space",
            "InsufficientGpus": "not enough GPUs",
            "InsufficientMemory": "not enough memory",
            "InsufficientPorts": "host ports in use or not offered",
            "NoCorrespondingReservationFound": "agent lacks the instance's reservation",
            "UnfulfilledConstraint": "constraints not met",
            "UnfulfilledRole": "no resources in the accepted roles",
            "FutureReason": "FutureReason",
        }.items():
            self.assertEqual(waiting_reason(offers((reason, 1, 3))), f"offers declined: {text} (1 of 3 agents)")

    def test_counts_each_reason_against_all_agents(self):
        queued = offers(("AgentMaintenance", 1, 5), ("UnfulfilledRole", 0, 4), ("InsufficientCpus", 4, 4))
        self.assertEqual(
            waiting_reason(queued), "offers declined: agent in maintenance (1 of 5 agents), not enough CPUs (4 of 5 agents)"
        )

    def test_a_delay_explains_more_than_offers(self):
        delayed = {**offers(("InsufficientCpus", 1, 1)), "delay": {"timeLeftSeconds": 1}}
        self.assert_results(
            waiting_reason,
            [
                (delayed, "instances failed, so Marathon delays the next start"),
                ({"delay": {"timeLeftSeconds": 0}}, "waiting for offers"),
                (offers(("InsufficientCpus", 0, 1)), "waiting for offers"),
                ({}, "waiting for offers"),
            ],
        )

    def test_lists_the_applications_and_pods_with_instances_to_start(self):
        queue = [{"app": {"id": "/web"}, "count": 1}, {"pod": {"id": "/pod"}, "count": 2}, {"app": {"id": "/idle"}, "count": 0}]
        self.answers["GET /v2/queue"] = {"queue": queue}
        self.assertEqual(
            waiting_reasons(FrameworkClient(new_step())), {"/web": "waiting for offers", "/pod": "waiting for offers"}
        )
