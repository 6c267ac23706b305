"""Describes the applications that have fewer healthy instances than before. Mesos does not know why Marathon declines offers."""

import time
from collections import namedtuple
from typing import Dict, List, Tuple

from programs.api.frameworks.local_marathons import MarathonError, local_marathons
from programs.api.releases.launch_queue import waiting_reasons

# The queue contains whole definitions, so it is read less often than the masters.
QUEUE_SECONDS = 15

Shortfall = namedtuple("Shortfall", ["framework", "path", "description"])


def local_reasons():
    # type: () -> Dict[Tuple[str, str], str]
    """By framework ID and path. A Marathon that does not answer only costs the explanation."""
    reasons = {}  # type: Dict[Tuple[str, str], str]
    for client in local_marathons():
        try:
            framework = client.get("/v2/info").get("frameworkId")
            reasons.update({(framework, path): reason for path, reason in waiting_reasons(client).items()})
        except MarathonError:
            continue
    return reasons


class Explanations(object):
    def __init__(self):
        # type: () -> None
        self.reasons = {}  # type: Dict[Tuple[str, str], str]
        self.next_reading = 0.0

    def of(self, shortfalls):
        # type: (List[Shortfall]) -> List[str]
        if time.time() >= self.next_reading:
            self.reasons = local_reasons()
            self.next_reading = time.time() + QUEUE_SECONDS

        pairs = [(each.description, self.reasons.get((each.framework, each.path))) for each in shortfalls]
        return ["%s (%s)" % (text, reason) if reason else text for text, reason in pairs]
