import copy
import re
from typing import Any

from shop import BRIDGE, SCHEDULE, SECRET_PREFIX, GuardCase, Json, application_request, container, job_request, refusal_of

DOCKER = {"image": "registry.example:5000/shop/api:1@sha256:0a", "forcePullImage": True, "privileged": False, "parameters": []}
TASK = {
    "cmd": "serve",
    "args": ["--fast"],
    "env": {"MODE": "a"},
    "cpus": 0.5,
    "mem": 64,
    "disk": 0,
    "gpus": 0,
    "taskKillGracePeriodSeconds": 30,
}
PORT = {"containerPort": 80, "hostPort": 0, "servicePort": 0, "protocol": "udp,tcp", "name": "http"}
CHECK = {
    "protocol": "MESOS_HTTP",
    "command": {"value": "true"},
    "path": "/up?deep=1",
    "portIndex": 0,
    "gracePeriodSeconds": 60,
    "intervalSeconds": 10,
    "timeoutSeconds": 5,
    "delaySeconds": 1,
    "maxConsecutiveFailures": 3,
    "ipProtocol": "IPv4",
}
JOB_CONSTRAINT = {"attribute": "zone", "operator": "LIKE", "value": "a|b"}

# Two requests with every field that a team can set.
APPLICATION = application_request(
    **TASK,
    instances=2,
    container=container(docker=DOCKER, portMappings=[PORT], volumes=[]),
    resourceLimits={"cpus": 1, "mem": 128},
    healthChecks=[CHECK],
    labels={"owner": "shop"},
    constraints=[["hostname", "UNIQUE"]],
    dependencies=["/shop/db"],
    backoffSeconds=1,
    backoffFactor=1.5,
    maxLaunchDelaySeconds=60,
    upgradeStrategy={"minimumHealthCapacity": 1, "maximumOverCapacity": 0.5},
    unreachableStrategy={"inactiveAfterSeconds": 60, "expungeAfterSeconds": 120},
    killSelection="OLDEST_FIRST",
)
JOB = job_request(
    {"schedule": SCHEDULE},
    **TASK,
    docker=DOCKER,
    volumes=[],
    placement={"constraints": [JOB_CONSTRAINT]},
    maxLaunchDelay=60,
    restart={"policy": "NEVER", "activeDeadlineSeconds": 60},
)
JOB["job"].update(description="Reports", labels={"owner": "shop"}, dependencies=[])

ABSENT = object()


def changed(place: str, value: Any) -> Json:
    """A whole request, with a different value at a place such as `definition.networks[0].mode`."""
    request = parent = copy.deepcopy(APPLICATION if place.startswith("definition") else JOB)
    *path, last = [int(key) if key.isdigit() else key for key in re.findall(r"\w+", place)]
    for key in path:
        parent = parent[key]

    if value is ABSENT:
        del parent[last]
    else:
        parent[last] = value
    return request


class Fields(GuardCase):
    def assert_field(self, place, accepted, refused, expectation):
        self.assert_values(lambda value: changed(place, value), accepted, refused, f"{place} must {expectation}")

    def test_accepts_every_field(self):
        self.assertEqual([refusal_of(APPLICATION), refusal_of(JOB)], [None, None])

    def test_requires_the_fields_whose_defaults_leave_the_share(self):
        for parent, names in {
            "definition": ["id", "container", "networks"],
            "definition.container": ["type", "docker"],
            "definition.container.docker": ["image"],
            "definition.networks[0]": ["mode"],
            "definition.healthChecks[0]": ["protocol"],
            "job": ["id", "run"],
            "job.run": ["docker", "networks"],
            "schedule": list(SCHEDULE),
        }.items():
            for name in names:
                self.assertEqual(refusal_of(changed(f"{parent}.{name}", ABSENT)), f"{parent}.{name} is required for a team")

    def test_refuses_access_to_the_agent(self):
        for place, refused, allowed in [
            ("definition.container.type", ["MESOS"], '"DOCKER"'),
            ("definition.container.docker.privileged", [True, 0], "false"),
            ("definition.container.docker.parameters", [[{"key": "pid", "value": "host"}]], "[]"),
            ("definition.container.volumes", [[{"hostPath": "/"}]], "[]"),
            ("definition.container.portMappings[0].hostPort", [1, False], "0"),
            ("definition.container.portMappings[0].servicePort", [1], "0"),
            ("definition.networks[0].mode", ["host"], '"container/bridge"'),
            ("definition.gpus", [1], "0"),
            ("definition.healthChecks[0].protocol", ["HTTP"], '"MESOS_HTTP" or "MESOS_HTTPS" or "MESOS_TCP" or "COMMAND"'),
            ("job.run.volumes", [[{"hostPath": "/"}]], "[]"),
            ("job.dependencies", [[{"id": "shop.other"}]], "[]"),
        ]:
            self.assert_field(place, [], refused, f"be {allowed} for a team")

    def test_numbers_have_ranges(self):
        for place, most in [
            ("definition.instances", 1000),
            ("definition.taskKillGracePeriodSeconds", 3600),
            ("definition.container.portMappings[0].containerPort", 65535),
        ]:
            self.assert_field(place, [0, most], [-1, most + 1, 1.5], f"be a whole number from 0 to {most}")

        self.assert_field("job.run.maxLaunchDelay", [], [-1, 2**31], "be a whole number from 0 to 2147483647")
        self.assert_field("job.run.disk", [0, 0.5, 2**31 - 1], [-0.5, 2**31, True, "1"], "be a number from 0 to 2147483647")

    def test_lists_have_limits(self):
        for place, item, least, most in [
            ("definition.networks", BRIDGE[0], 1, 1),
            ("definition.container.portMappings", PORT, 0, 20),
            ("definition.healthChecks", CHECK, 0, 10),
            ("definition.constraints", ["hostname", "UNIQUE"], 0, 20),
            ("definition.constraints[0]", "zone", 2, 3),
            ("definition.args", "a", 0, 1000),
            ("job.run.placement.constraints", JOB_CONSTRAINT, 0, 20),
        ]:
            too_short = [item] * (least - 1) if least else None
            accepted, refused = [[item] * least, [item] * most], [too_short, [item] * (most + 1)]
            self.assert_field(place, accepted, refused, f"list {least} to {most} items")

    def test_strings_have_forms(self):
        for place, refused, form in [
            ("definition.container.docker.image", ["--privileged", "a b"], "the name of an image"),
            ("definition.killSelection", ["", "a b"], "a name of letters, digits, and _-"),
            ("definition.constraints[0][1]", ["(a+)+"], "made of letters, digits, and _@.:/|-"),
            ("definition.healthChecks[0].path", ["@other/", "/a b"], "a path that begins with a slash"),
            ("definition.dependencies[0]", ["/other/db"], "a path below /shop/, of lowercase letters, digits, and dashes"),
            ("schedule.id", ["../a"], "a name of lowercase letters, digits, dashes, and dots"),
            ("schedule.cron", ["* * * * *\n"], "a cron expression"),
            ("schedule.timezone", ["a b"], "a time zone"),
        ]:
            self.assert_field(place, [], refused, "be " + form)

    def test_the_strategy_for_unreachable_instances_can_be_disabled(self):
        self.assert_field("definition.unreachableStrategy", ["disabled"], ["enabled"], "be an object")

    def test_maps_have_a_limit(self):
        most, too_many = ({f"name{number}": "" for number in range(count)} for count in (1000, 1001))
        self.assert_field("job.labels", [most], [too_many, []], "be a map of at most 1000 names")


class Variables(GuardCase):
    def with_value(self, value):
        return job_request(env={"KEY": value})

    def test_refuses_odd_and_reserved_names(self):
        reserved = "is reserved, because programs on the agent read it; set it in the image"
        self.assert_results(
            lambda name: refusal_of(job_request(env={name: "a"})),
            [
                ("_my.PATH-2", None),
                ("A=B", "job.run.env.A=B must have a name of letters, digits, and _.-"),
                ("PATH", "job.run.env.PATH " + reserved),
                ("ld_preload", "job.run.env.ld_preload " + reserved),
            ],
        )

    def test_a_value_is_a_string_or_one_secret(self):
        plain, parameter = {"unsafePlainText": "a"}, {"fromParameter": "/apps/shop/key"}
        self.assert_values(
            self.with_value,
            ["a", plain, {**parameter, "jsonField": "a"}],
            [{}, {"jsonField": "a"}, {**plain, **parameter}],
            "job.run.env.KEY must name exactly one secret",
        )
        self.assertEqual(refusal_of(self.with_value(1)), "job.run.env.KEY must be a string without null characters")

    def test_a_secret_belongs_to_the_team(self):
        message = "job.run.env.KEY.%s must be one of the team's secrets (%s); ask the platform to add it to `secrets`"
        self.assert_values(
            lambda name: self.with_value({"fromParameter": name}),
            ["/apps/shop/db/key", "/shared/a..b"],
            ["/apps/shop2/key", "/apps/shop/../other", "/apps/shop/key:2", 1],
            message % ("fromParameter", "/apps/shop/*, /shared/*"),
        )
        self.assert_values(
            lambda name: self.with_value({"fromSecretsManager": name}),
            [SECRET_PREFIX + "db-a1B2c3"],
            [SECRET_PREFIX.replace("shop", "other") + "db", SECRET_PREFIX + "db:stage"],
            message % ("fromSecretsManager", SECRET_PREFIX + "*"),
        )
        self.assertEqual(
            refusal_of(self.with_value({"fromParameter": "/a"}), parameterPrefixes=[]), message % ("fromParameter", "none")
        )
