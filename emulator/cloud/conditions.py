"""Hard conditions for the machines, which tests set with the call /_local/conditions. No outage affects the user's own calls."""

import time

from project import Refusal
from werkzeug.wrappers import Response

OUTAGE_KINDS = ("errors", "silence")

# The longest life of an assumed role's credentials.
session_seconds: int | None = None
# The kind of each outage, by the service's name in signatures, such as `logs`.
outages: dict[str, str] = {}


def replace(seconds: int | None = None, down: dict[str, str] | None = None) -> None:
    """Without arguments, AWS works normally again."""
    global session_seconds, outages
    for kind in (down or {}).values():
        if kind not in OUTAGE_KINDS:
            raise Refusal(f"an outage must be {' or '.join(OUTAGE_KINDS)}, got {kind}")
    session_seconds, outages = seconds, down or {}


def outage_of(service: str) -> Response | None:
    """None if the service works. A silent service holds each request until its outage ends."""
    if service not in outages:
        return None
    while outages.get(service) == "silence":
        time.sleep(0.5)
    return Response(status=503)
