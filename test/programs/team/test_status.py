import base64
import json
import uuid
import zlib

from program_case import START, ProgramCase, in_turn
from shop import SHARE

from programs.shared.http_client import Response, Unreachable
from programs.team import release

UUID = "1f0c9a2e-0000-4000-8000-123456789012"
TASK, OTHER_TASK = f"shop_api.instance-{UUID}._app.1", f"blog_api.instance-{UUID}._app.1"
APP_PATH = "GET /v2/apps/shop/api?embed=app.deployments&embed=app.tasks"
METRICS = "http://traefik.invalid:8088/metrics"
# An hour before START, and half an hour.
RELEASED, SCALED = "2027-01-15T07:00:00.000Z", "2027-01-15T07:30:00.000Z"


def metrics(*series):
    line = 'traefik_router_requests_total{code="%s",method="GET",protocol="http",router="%s@marathon",service="%s"} %s\n'
    return "".join(line % each for each in series)


class Status(ProgramCase):
    def setUp(self):
        super().setUp()
        self.patch("sys.stdout", self.stdout)
        self.patch("programs.cli.status.task_usage.local_master", lambda: self.master)
        self.patch("programs.cli.status.task_usage.ask_mesos", self.ask_mesos)
        self.patch("programs.cli.status.request_counts.send", self.ask_traefik)

    def reset(self):
        super().reset()
        self.master = {"url": "https://master-1.invalid:5050", "others": []}
        self.executors = [OTHER_TASK, TASK]
        self.traefik = in_turn(metrics(("200", "blog_api", "blog_api@marathon", 7)))
        task = {"id": TASK, "state": "TASK_RUNNING", "slaveId": "S0", "host": "agent-1.invalid", "version": RELEASED}
        self.app = {"id": "/shop/api", "instances": 1, "tasks": [task], "env": {"team_PASSWORD": "hunter22"}}
        self.app.update(version=SCALED, versionInfo={"lastConfigChangeAt": RELEASED})
        self.app.update(container={"docker": {"image": "shop:1"}, "portMappings": [{"containerPort": 80}]})
        self.answers[APP_PATH] = {"app": self.app}

    def ask_mesos(self, _master, url, _login=None):
        if url.endswith("/slaves"):
            return {"slaves": [{"id": "S0", "hostname": "agent-1.invalid", "pid": "slave(1)@10.0.0.1:5051"}]}
        return [{"executor_id": name, "statistics": {"mem_rss_bytes": index}} for index, name in enumerate(self.executors)]

    def ask_traefik(self, _method, _url, timeout):
        text = self.traefik()
        if text is None:
            raise Unreachable(OSError("timed out"))
        return Response(200, {}, text.encode())

    def read(self):
        release.carry_out({**SHARE, "metricsUrls": [METRICS]}, {"action": "read-application", "id": "/shop/api", "seconds": 10})
        return json.loads(zlib.decompress(base64.b64decode(self.stdout.getvalue().split()[1])))

    def test_reports_no_secret_and_nothing_of_other_applications(self):
        report = self.read()
        self.assertNotRegex(json.dumps(report), "blog|hunter22")
        self.assertEqual((report["usage"][TASK]["memoryBytes"], report["traffic"], self.writes), (1, [{"counts": {}}], []))

    def test_scaling_is_no_release(self):
        application = self.read()["application"]
        self.assertEqual((application["images"], application["releasedAt"]), (["shop:1"], START - 3600))

    def test_counts_the_requests_between_two_readings(self):
        own, unavailable = ("shop_api", "shop_api@marathon"), ("https-unavailable_shop_api_", "unavailable@file")
        self.traefik = in_turn(
            metrics(("200", *own, "1e+06"), ("404", *own, 5)),
            metrics(("200", *own, "1.000003e+06"), ("404", *own, 1), ("502", *own, 2), ("503", *unavailable, 4)),
        )
        counts = {"shop_api": [1_000_006, 2, 5, 2], "unavailable_shop_api_": [4, 4, 4, 4]}
        self.assertEqual(self.read()["traffic"], [{"counts": counts}])

    def test_missing_counters_are_unknown(self):
        for answer, cause in [(None, f"cannot reach {METRICS} (timed out)"), ("404 page not found", "no metrics of routers")]:
            with self.case(cause):
                self.traefik = in_turn(answer)
                self.assertIn(cause, self.read()["traffic"][0]["unknown"])

    def test_a_reading_without_a_result_is_not_a_missing_traefik(self):
        self.traefik = in_turn('traefik_router_requests_total{code="200"} 1')
        self.assertIn("cannot read Traefik's metrics", self.read()["traffic"][0]["unknown"])

    def test_an_application_without_an_http_route_has_no_counters(self):
        for labels in [{"traefik.enable": "false"}, {"traefik.tcp.routers.a.rule": "HostSNI(`*`)"}]:
            with self.case(labels):
                self.app["labels"] = labels
                report = self.read()
                self.assertEqual((report["application"]["counters"], report["traffic"]), ([], []))

    def test_usage_is_unknown_without_a_leader_or_a_container(self):
        self.executors = [OTHER_TASK]
        self.assertEqual(self.read()["usage"], {TASK: {"unknown": "the agent has no statistics of the container"}})

        self.reset()
        self.patch("programs.cli.status.task_usage.ask_mesos", lambda *_: {})
        self.assertEqual(self.read()["usage"], {TASK: {"unknown": "no master has listed the agents"}})

    def test_the_report_of_the_largest_application_fits_into_one_output(self):
        self.executors = [f"shop_api.instance-{uuid.uuid4()}._app.1" for _ in range(1000)]
        self.app["tasks"] = [{**self.app["tasks"][0], "id": each, "host": f"{uuid.uuid4()}.invalid"} for each in self.executors]
        self.assertEqual(self.read()["application"]["instanceCount"], 1000)
        self.assertLess(len(self.stdout.getvalue()), 15_000)

    def test_a_machine_without_a_master_has_no_usage(self):
        self.master = None
        self.assertIsNone(self.read()["usage"])

    def test_the_containers_of_a_pod_share_the_figures_of_their_executor(self):
        task = f"shop_api.instance-{UUID}.main.1"
        instances = [{"status": "STABLE", "agentId": "S0", "containers": [{"containerId": task}]}, {"status": "PENDING"}]
        containers = [{"image": {"id": "web:1"}}, {"image": {"id": "proxy:1"}}, {}]
        pod = {"id": "/shop/api", "spec": {"containers": containers, "version": RELEASED}, "instances": instances}
        self.answers.update({APP_PATH: (404, {}), "GET /v2/pods/shop/api::status": pod, "GET /v2/deployments": []})
        self.executors = [OTHER_TASK, f"instance-shop_api.{UUID}"]

        report = self.read()
        self.assertEqual((report["application"]["images"], report["usage"][task]["memoryBytes"]), (["proxy:1", "web:1"], 1))
