"""Clients for the Marathons on this machine. Other machines can be closed to this one, and have their own logins."""

import json
from typing import List, NoReturn

from programs.api.aliases import Json
from programs.api.claiming_client import HEALTH_RECORD
from programs.api.framework_client import FrameworkClient
from programs.api.step import Step
from programs.shared.processes import text_in

# Only Marathon's health check has this path.
MARATHON_CHECK = "/v2/leader"
LOGIN_VARIABLE = "MESOSPHERE_HTTP_CREDENTIALS"


class MarathonError(Exception):
    """A Marathon has not answered a question."""


class SingleAttempt(Step):
    """Lets a client fail without ending the program."""

    def fail(self, text):
        # type: (str) -> NoReturn
        raise MarathonError(text)

    def time_out(self, reason):
        # type: (str) -> NoReturn
        self.fail(reason)


def marathon_of(check):
    # type: (Json) -> FrameworkClient
    """The same client as in `lib/marathon/marathon-api.ts`, but for the deployed Marathon. The stack can have changed or removed it."""
    folder = "/etc/" + check["service"]
    endpoint = {"endpoints": [check["url"]], "seconds": 0}
    if check["url"].startswith("https:"):
        endpoint["certificate"] = folder + "/tls/certificate.pem"
    if LOGIN_VARIABLE + "=" in (text_in(folder + "/secrets") or ""):
        endpoint["credentials"] = {"file": folder + "/secrets", "variable": LOGIN_VARIABLE}
    return FrameworkClient(SingleAttempt(endpoint))


def local_marathons():
    # type: () -> List[FrameworkClient]
    checks = json.loads(text_in(HEALTH_RECORD) or "{}").get("checks", [])
    return [marathon_of(check) for check in checks if check.get("path") == MARATHON_CHECK]
