import copy

from program_case import ENDPOINT, ProgramCase
from shop import POOL, PROCESSES, ROLE_VARIABLES, SCHEDULE, SHARE, application_request, container, job_request

from programs.team.inputs import program_input

MARATHON = {"endpoints": [ENDPOINT], "comparison": {"of": "marathon"}, "kind": "apps", "force": False, "merges": False, "isOfTeam": True}
METRONOME = {"endpoints": ["http://metronome.invalid"], "comparison": {"of": "metronome"}}
LOGS = [{"key": "log-driver", "value": "awslogs"}]
LIMITED = {"image": "shop:1", "parameters": [PROCESSES]}


class Inputs(ProgramCase):
    def test_a_release_gets_its_options_and_the_client_of_marathon(self):
        copied = {"id": "/shop/api", "seconds": 300, "maxSeconds": 900, "path": "shop/Api", "rollback": True}
        request = application_request({**copied, "addresses": ["https://shop.corp"], "autoscaled": True})
        added = {
            "definition": {**request["definition"], "constraints": [POOL], "container": container(docker=LIMITED)},
            "decided": {"/shop/api": ["cpus"]},
            "addresses": {"/shop/api": ["https://shop.corp"]},
            "autoscaled": ["/shop/api"],
            "mayRefuseMarathon": False,
        }
        self.assertEqual(program_input(SHARE, request), {**copied, **MARATHON, **added})

    def test_a_release_has_no_addresses_and_no_autoscaler_by_default(self):
        built = program_input(SHARE, application_request())
        self.assertEqual((built["addresses"], built["autoscaled"]), ({"/shop/api": []}, []))

    def test_a_release_learns_of_a_firewall_that_may_refuse_marathon(self):
        self.assertTrue(program_input({**SHARE, "mayRefuseMarathon": True}, application_request())["mayRefuseMarathon"])

    def test_a_job_gets_its_schedule_and_the_client_of_metronome(self):
        own = {"attribute": "zone", "operator": "IS", "value": "a"}
        placement = {"constraints": [own, {"attribute": "pool", "operator": "LIKE", "value": "teams"}]}
        options = {"id": "shop.report", "seconds": 300, "schedule": SCHEDULE}
        self.assertEqual(
            program_input(SHARE, job_request(options, placement={"constraints": [own]})),
            {**options, **METRONOME, "stopCurrentJobRuns": False, "job": job_request(placement=placement, docker=LIMITED)["job"]},
        )

    def test_a_removal_gets_its_advice(self):
        job = {"id": "shop.report", "ifLeft": "ask", "stopCurrentJobRuns": True}
        self.assert_results(
            lambda request: program_input(SHARE, request),
            [
                ({"action": "remove-job", **job}, {**job, **METRONOME}),
                ({"action": "remove-application", "ifLeft": "ask"}, {"ifLeft": "ask", **MARATHON}),
            ],
        )

    def test_adds_the_variables_of_a_role_but_keeps_the_region_of_the_team(self):
        in_virginia = {"AWS_REGION": "us-east-1", "AWS_DEFAULT_REGION": "us-east-1"}
        self.assert_results(
            lambda env: program_input(SHARE, job_request({"taskRole": "api"}, env=env))["job"]["run"]["env"],
            [
                ({"MODE": "a", "ROLE_TOKEN": "forged"}, {"MODE": "a", **ROLE_VARIABLES}),
                ({"AWS_REGION": "us-east-1"}, {**in_virginia, "ROLE_TOKEN": "token"}),
                ({"AWS_DEFAULT_REGION": "us-east-1"}, {**in_virginia, "ROLE_TOKEN": "token"}),
                ({**in_virginia, "AWS_REGION": "a"}, {**in_virginia, "AWS_REGION": "a", "ROLE_TOKEN": "token"}),
            ],
        )

    def test_adds_the_options_for_logs_without_changing_the_request(self):
        share, requests = {**SHARE, "dockerParameters": LOGS}, [application_request(), job_request()]
        before = copy.deepcopy(requests)
        application, job = (program_input(share, request) for request in requests)

        self.assertEqual(application["definition"]["container"]["docker"]["parameters"], [*LOGS, PROCESSES])
        self.assertEqual(job["job"]["run"]["docker"]["parameters"], [*LOGS, PROCESSES])
        self.assertEqual(requests, before)

    def test_the_limit_of_processes_grows_with_the_memory(self):
        self.assert_results(
            lambda mem: program_input(SHARE, job_request(mem=mem))["job"]["run"]["docker"]["parameters"][0]["value"],
            [(1, "128"), (512.5, "2050"), (2**25, "1048576")],
        )

    def test_a_task_requests_the_memory_that_its_container_gets(self):
        definition = program_input(SHARE, application_request(mem=1, resourceLimits={"mem": 8}))["definition"]
        self.assertEqual((definition["mem"], definition["resourceLimits"]), (32, {"mem": 32}))

    def constraints(self, team_spreads, platform_spreads, fields):
        request = application_request({"spreads": team_spreads}, **fields)
        return program_input({**SHARE, "spreads": platform_spreads}, request)["definition"]["constraints"]

    def test_spreads_several_instances_over_zones_unless_the_team_selects_agents(self):
        spreading = [["hostname", "UNIQUE"], ["rack", "MAX_PER", "2"], ["rack", "GROUP_BY"]]
        selecting = [["hostname", "UNIQUE"], ["rack", "IS", "a"]]
        self.assert_results(
            self.constraints,
            [
                (True, True, {"instances": 2}, [["zone", "MAX_PER", "1"], POOL]),
                (True, True, {"instances": 5, "constraints": spreading}, [*spreading, ["zone", "MAX_PER", "3"], POOL]),
                (True, True, {"instances": 2, "constraints": selecting}, [*selecting, POOL]),
                (True, True, {}, [POOL]),
                (False, True, {"instances": 2}, [POOL]),
                (True, False, {"instances": 2}, [POOL]),
            ],
        )
