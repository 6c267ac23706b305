"""The fields of applications and jobs that a team can set. All others are refused, including those of future versions."""

from typing import Any, Dict

from programs.api.aliases import Json
from programs.team.labels import LABELS
from programs.team.rules import Rule, any_text, boolean, list_of, object_with, one_of, quantity, text_like, whole_number
from programs.team.variables import variables_rule

# Without dots, because the default host name of `/shop/a.b` would be in the subdomain `b`.
ID_PART = "[a-z0-9](?:[a-z0-9-]*[a-z0-9])?"

WORD = text_like("[A-Za-z0-9][A-Za-z0-9_,-]{0,99}", "a name of letters, digits, and _-")
NO_ITEMS = one_of([])
COUNT = whole_number()

DOCKER = object_with(
    {
        # Docker would read a name with a leading dash as an option.
        "image": text_like("[A-Za-z0-9][A-Za-z0-9_.:/@-]{0,999}", "the name of an image"),
        "forcePullImage": boolean,
        "privileged": one_of(False),
        "parameters": NO_ITEMS,
    },
    required=["image"],
)
BRIDGE = list_of(object_with({"mode": one_of("container/bridge")}, required=["mode"]), least=1, most=1)

# The frameworks match every offer against these, so a slow regular expression would stall all teams.
CONSTRAINT_PART = text_like("[A-Za-z0-9_@.:/|-]{1,1000}", "made of letters, digits, and _@.:/|-")

PORT_MAPPING = object_with(
    {"containerPort": whole_number(most=65535), "hostPort": one_of(0), "servicePort": one_of(0), "protocol": WORD, "name": WORD}
)

# Marathon runs the checks of the other protocols itself, from inside the masters' network.
HEALTH_CHECK = object_with(
    {
        "protocol": one_of("MESOS_HTTP", "MESOS_HTTPS", "MESOS_TCP", "COMMAND"),
        "command": object_with({"value": any_text}),
        "path": text_like("/[!-~]*", "a path that begins with a slash"),
        "portIndex": COUNT,
        "gracePeriodSeconds": COUNT,
        "intervalSeconds": COUNT,
        "timeoutSeconds": COUNT,
        "delaySeconds": COUNT,
        "maxConsecutiveFailures": COUNT,
        "ipProtocol": WORD,
    },
    required=["protocol"],
)

SCHEDULE = object_with(
    {
        "id": text_like("[a-z0-9][a-z0-9.-]{0,199}", "a name of lowercase letters, digits, dashes, and dots"),
        "cron": text_like("[A-Za-z0-9*/,?# -]{1,500}", "a cron expression"),
        "timezone": text_like("[A-Za-z0-9_/+:-]{1,100}", "a time zone"),
        "startingDeadlineSeconds": COUNT,
        "concurrencyPolicy": WORD,
        "enabled": boolean,
    },
    required=["id", "cron", "timezone", "startingDeadlineSeconds", "concurrencyPolicy", "enabled"],
)


def application_id_rule(share):
    # type: (Json) -> Rule
    """Marathon's API reads three names as operations."""
    pattern = r"(?=.{1,200}\Z)/%s(/(?!(restart|tasks|versions)(/|\Z))%s)+" % (share["name"], ID_PART)
    return text_like(pattern, "a path below /%s/, of lowercase letters, digits, and dashes" % share["name"])


def job_id_rule(share):
    # type: (Json) -> Rule
    pattern = r"(?=.{1,200}\Z)%s(\.%s)+" % (share["name"], ID_PART)
    return text_like(pattern, "a name such as %s.report, of lowercase letters, digits, and dashes" % share["name"])


def unreachable_rule(value, place):
    # type: (Any, str) -> None
    if value != "disabled":
        object_with({"inactiveAfterSeconds": COUNT, "expungeAfterSeconds": COUNT})(value, place)


def task_rules(share):
    # type: (Json) -> Dict[str, Rule]
    """The fields that are the same in both frameworks."""
    return {
        "cmd": any_text,
        "args": list_of(any_text),
        "env": variables_rule(share),
        "cpus": quantity,
        "mem": quantity,
        "disk": quantity,
        "gpus": one_of(0),
        "networks": BRIDGE,
        "taskKillGracePeriodSeconds": whole_number(most=3600),
    }


def application_rule(share):
    # type: (Json) -> Rule
    container = {"type": one_of("DOCKER"), "docker": DOCKER, "portMappings": list_of(PORT_MAPPING, most=20), "volumes": NO_ITEMS}
    rules = dict(
        task_rules(share),
        id=application_id_rule(share),
        instances=whole_number(most=1000),
        container=object_with(container, required=["type", "docker"]),
        resourceLimits=object_with({"cpus": quantity, "mem": quantity}),
        healthChecks=list_of(HEALTH_CHECK, most=10),
        labels=LABELS,
        constraints=list_of(list_of(CONSTRAINT_PART, least=2, most=3), most=20),
        dependencies=list_of(application_id_rule(share)),
        backoffSeconds=COUNT,
        backoffFactor=quantity,
        maxLaunchDelaySeconds=COUNT,
        upgradeStrategy=object_with({"minimumHealthCapacity": quantity, "maximumOverCapacity": quantity}),
        unreachableStrategy=unreachable_rule,
        killSelection=WORD,
    )
    return object_with(rules, required=["id", "container", "networks"])


def job_rule(share):
    # type: (Json) -> Rule
    constraint = object_with({"attribute": CONSTRAINT_PART, "operator": WORD, "value": CONSTRAINT_PART})
    run = dict(
        task_rules(share),
        docker=DOCKER,
        volumes=NO_ITEMS,
        placement=object_with({"constraints": list_of(constraint, most=20)}),
        maxLaunchDelay=COUNT,
        restart=object_with({"policy": WORD, "activeDeadlineSeconds": COUNT}),
    )
    rules = {
        "id": job_id_rule(share),
        "description": any_text,
        "labels": LABELS,
        # With a dependent job, everybody's updates would restart Metronome, which until then can start a job outside the share.
        "dependencies": NO_ITEMS,
        "run": object_with(run, required=["docker", "networks"]),
    }
    return object_with(rules, required=["id", "run"])
