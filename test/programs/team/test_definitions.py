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
LONGEST_TIMER = 248 * 24 * 3600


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
            ("definition.networks[0].mode", ["host"], '"container/bridge"'),
            ("job.run.networks[0].mode", ["host"], '"container/bridge"'),
            ("definition.healthChecks[0].protocol", ["HTTP"], '"MESOS_HTTP" or "MESOS_HTTPS" or "MESOS_TCP" or "COMMAND"'),
        ]:
            self.assert_field(place, [], refused, f"be {allowed} for a team")

    def test_other_fields_can_only_have_their_defaults(self):
        for place, accepted, refused in [
            ("definition.container.docker.privileged", [False], [True, 0]),
            ("definition.container.docker.parameters", [[]], [[{"key": "pid", "value": "host"}]]),
            ("definition.container.volumes", [[]], [[{"hostPath": "/"}]]),
            ("definition.container.portMappings[0].hostPort", [0], [1, False]),
            ("definition.container.portMappings[0].servicePort", [0], [1]),
            ("definition.gpus", [0], [1]),
            ("definition.tty", [False], [True]),
            ("definition.fetch", [[]], [[{"uri": "file:///a"}]]),
            ("definition.user", [], ["root", None]),
            ("definition.ipAddress", [], [{}]),
            ("job.run.ucr", [], [{}]),
            ("job.run.volumes", [[]], [[{"hostPath": "/"}]]),
            ("job.dependencies", [[]], [[{"id": "shop.other"}]]),
        ]:
            message = place + " is not available to a team; remove it"
            self.assert_values(lambda value, place=place: changed(place, value), accepted, refused, message)

    def test_numbers_have_ranges(self):
        for place, least, most in [
            ("definition.instances", 0, 1000),
            ("definition.taskKillGracePeriodSeconds", 0, 3600),
            ("definition.container.portMappings[0].containerPort", 0, 65535),
            ("definition.healthChecks[0].intervalSeconds", 1, 2**31 - 1),
            ("definition.maxLaunchDelaySeconds", 0, LONGEST_TIMER),
            ("job.run.maxLaunchDelay", 1, 2**31 - 1),
            ("schedule.startingDeadlineSeconds", 1, LONGEST_TIMER),
        ]:
            self.assert_field(place, [least, most], [least - 1, most + 1, 1.5], f"be a whole number from {least} to {most}")

        self.assert_field("definition.cpus", [0.001, 1024], [0, 1025, True, "1", float("nan")], "be a number from 0.001 to 1024")
        self.assert_field("definition.mem", [], [0], "be a number from 1 to 33554432")
        self.assert_field("definition.resourceLimits.mem", [], ["unlimited"], "be a number from 1 to 2147483647")

    def test_the_limit_of_memory_is_near_the_request(self):
        message = "resourceLimits.mem must be at most 8 times mem; raise mem"
        self.assert_values(lambda mem: changed("definition.resourceLimits.mem", mem), [512], [513], message)
        self.assert_values(lambda mem: application_request(resourceLimits={"mem": mem}), [1024], [1025], message)

    def test_lists_have_limits(self):
        for place, item, least, most in [
            ("definition.networks", BRIDGE[0], 1, 1),
            ("definition.container.portMappings", PORT, 0, 20),
            ("definition.healthChecks", CHECK, 0, 20),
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
            ("definition.healthChecks[0].path", ["@other/", "/a b"], "a path of ASCII characters that begins with a slash"),
            ("definition.dependencies[0]", ["/other/db"], "a path below /shop/, of lowercase letters, digits, and dashes"),
            ("schedule.id", ["../a"], "a name of lowercase letters, digits, dashes, and dots"),
            ("schedule.cron", ["* * * * *\n"], "a cron expression"),
            ("schedule.timezone", ["a b"], "a time zone"),
        ]:
            self.assert_field(place, [], refused, "be " + form)

    def test_a_regular_expression_cannot_be_slow(self):
        accepted, refused = ["eu-.*", r".+\.a|b.*"], ["", "(a+)+", ".*.*.*", "*", "a*", ".**", "\\", "a" * 1001]
        form = "be made of letters, digits, and _@.:/|-, with at most two of .* and .+"
        self.assert_field("job.run.placement.constraints[0].value", accepted, refused, form)

    def test_the_strategy_for_unreachable_instances_can_be_disabled(self):
        self.assert_field("definition.unreachableStrategy", ["disabled"], ["enabled"], 'be "disabled" for a team')

    def test_maps_have_a_limit(self):
        most, too_many = ({f"name{number}": "" for number in range(count)} for count in (1000, 1001))
        self.assert_field("job.labels", [most], [too_many, []], "be a map of at most 1000 names")


class Variables(GuardCase):
    def with_value(self, value):
        return job_request(env={"KEY": value})

    def test_accepts_every_name_that_docker_can_pass(self):
        for name in ("PATH", "LD_PRELOAD", "Logging:Level", "_my.PATH-2", "a" * 250):
            self.assertIsNone(refusal_of(job_request(env={name: "a"})))
        for name in ("A=B", "A B", "", "a" * 251):
            self.assertIn("must be named with up to 250 ASCII characters", refusal_of(job_request(env={name: "a"})))

    def test_a_value_is_a_string_or_one_secret(self):
        plain, parameter = {"unsafePlainText": "a"}, {"fromParameter": "/apps/shop/key"}
        self.assert_values(
            self.with_value,
            ["a", plain, {**parameter, "jsonField": "a"}],
            [{}, {"jsonField": "a"}, {**plain, **parameter}],
            "secretEnv.KEY must name exactly one secret",
        )
        self.assertEqual(refusal_of(self.with_value(1)), "job.run.env.KEY must be an object")

    def test_a_secret_belongs_to_the_team(self):
        message = "secretEnv.KEY must be one of the team's secrets (%s); ask the platform to add it to `secrets`"
        self.assert_values(
            lambda name: self.with_value({"fromParameter": name}),
            ["/apps/shop/db/key", "/shared/a..b", "/shared/..a"],
            ["/apps/shop2/key"],
            message % "/apps/shop/*, /shared/*",
        )
        self.assert_values(
            lambda name: application_request(env={"KEY": {"fromSecretsManager": name}}),
            [SECRET_PREFIX + "db-a1B2c3"],
            [SECRET_PREFIX.replace("shop", "other") + "db"],
            message % (SECRET_PREFIX + "*"),
        )
        self.assertEqual(refusal_of(self.with_value({"fromParameter": "/a"}), parameterPrefixes=[]), message % "none")

    def test_a_secret_has_no_parent_and_no_version(self):
        self.assert_values(
            lambda name: self.with_value({"fromParameter": name}),
            [],
            ["/apps/shop/../other", "/apps/shop/..", "/apps/shop/key:2", 1],
            "job.run.env.KEY.fromParameter must be a parameter's path, without a version",
        )
        self.assertEqual(
            refusal_of(self.with_value({"fromSecretsManager": SECRET_PREFIX + "db:stage"})),
            "job.run.env.KEY.fromSecretsManager must be a secret's ARN, without a version",
        )
