"""The share of the team shop, and its requests."""

from typing import Any

from program_case import ENDPOINT, ProgramCase

from programs.team.guard import check_request
from programs.team.rules import Refused

Json = dict[str, Any]

SECRET_PREFIX = "arn:aws:secretsmanager:eu-west-1:123456789012:secret:shop/"
POOL = ["pool", "LIKE", "teams"]
ROLE_VARIABLES = {"ROLE_TOKEN": "token", "AWS_REGION": "eu-west-1", "AWS_DEFAULT_REGION": "eu-west-1"}
PREFIX = {"key": "variable-prefix", "value": "team_"}
PROCESSES = {"key": "pids-limit", "value": "512"}
BRIDGE = [{"mode": "container/bridge"}]

SHARE: Json = {
    "name": "shop",
    "domain": "apps.internal",
    "publicDomain": "example.com",
    "hosts": ["shop.corp", "*.shop.corp"],
    "publicHosts": ["shop.example.com", "shop-web-api.example.com"],
    "parameterPrefixes": ["/apps/shop/", "/shared/"],
    "secretArnPrefixes": [SECRET_PREFIX],
    "variablePrefix": "team_",
    "taskRoles": {"worker": {}, "api": ROLE_VARIABLES},
    "constraints": [POOL],
    "dockerParameters": [],
    "spreads": True,
    "marathon": {"client": {"endpoints": [ENDPOINT]}, "comparison": {"of": "marathon"}, "decided": ["cpus"], "maxDeployments": 100},
    "metronome": {"client": {"endpoints": ["http://metronome.invalid"]}, "comparison": {"of": "metronome"}},
}

SCHEDULE = {
    "id": "nightly",
    "cron": "0 3 * * *",
    "timezone": "Europe/Berlin",
    "startingDeadlineSeconds": 60,
    "concurrencyPolicy": "FORBID",
    "enabled": True,
}


def container(**fields: Any) -> Json:
    return {"type": "DOCKER", "docker": {"image": "shop:1"}, **fields}


def application_request(options: Json | None = None, **fields: Any) -> Json:
    definition = {"id": "/shop/api", "container": container(), "networks": BRIDGE, **fields}
    return {"action": "deploy-application", "id": definition["id"], "seconds": 300, "definition": definition, **(options or {})}


def job_request(options: Json | None = None, **fields: Any) -> Json:
    job = {"id": "shop.report", "run": {"docker": {"image": "shop:1"}, "networks": BRIDGE, **fields}}
    return {"action": "deploy-job", "id": "shop.report", "seconds": 300, "job": job, **(options or {})}


def refusal_of(request: Any, **share: Any) -> str | None:
    try:
        check_request({**SHARE, **share}, request)
    except Refused as refusal:
        return str(refusal)
    return None


class GuardCase(ProgramCase):
    def assert_values(self, request_with, accepted, refused, message):
        """`request_with` puts a value into a request."""
        for values, expected in [(accepted, None), (refused, message)]:
            for value in values:
                with self.subTest(value=value):
                    self.assertEqual(refusal_of(request_with(value)), expected)
