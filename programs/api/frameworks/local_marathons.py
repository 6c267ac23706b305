"""Clients for the Marathons on this machine. Other machines can be closed to this one, and have their own logins."""

import json
from typing import List, NoReturn

from programs.api.aliases import Json
from programs.api.frameworks.framework_client import FrameworkClient
from programs.api.frameworks.step import Step
from programs.api.masters.claiming_client import HEALTH_RECORD
from programs.shared.processes import text_in

# Only Marathon's health check has this path.
MARATHON_CHECK = "/v2/leader"
LOGIN_VARIABLE = "MESOSPHERE_HTTP_CREDENTIALS"


class MarathonError(Exception):
    """A Marathon has not answered a question."""


class MarathonAway(MarathonError):
    """No instance can answer now, as during an election."""


class SingleAttempt(Step):
    """Lets a client fail without ending the program."""

    def fail(self, text):
        # type: (str) -> NoReturn
        raise MarathonError(text)

    def time_out(self, reason):
        # type: (str) -> NoReturn
        raise MarathonAway(reason)


def attempt_at(service, endpoints):
    # type: (str, List[str]) -> SingleAttempt
    """The step for a `FrameworkClient`, with the same files as in `lib/marathon/marathon-api.ts`."""
    folder = "/etc/" + service
    endpoint = {"endpoints": endpoints, "seconds": 0}  # type: Json
    if any(url.startswith("https:") for url in endpoints):
        endpoint["certificate"] = folder + "/tls/certificate.pem"
    if LOGIN_VARIABLE + "=" in (text_in(folder + "/secrets") or ""):
        endpoint["credentials"] = {"file": folder + "/secrets", "variable": LOGIN_VARIABLE}
    return SingleAttempt(endpoint)


def recorded_marathons(record):
    # type: (str) -> List[Json]
    """The health checks of the Marathons at the machine's last update. The stack can have changed or removed them since."""
    checks = json.loads(text_in(record) or "{}").get("checks", [])
    return [check for check in checks if check.get("path") == MARATHON_CHECK]


def local_marathons():
    # type: () -> List[FrameworkClient]
    return [FrameworkClient(attempt_at(check["service"], [check["url"]])) for check in recorded_marathons(HEALTH_RECORD)]
