"""Finds out whether Marathon's leader is ready for a release.

A release first reads the instances, and adds new ones to the launch queue. If either request times out, Marathon begins again,
and kills an old instance for each new one. No reading passes through that queue, so quick answers are the best sign that it works.
"""

import time
from typing import Optional

from programs.api.frameworks.framework_client import FrameworkClient
from programs.api.frameworks.step import NEW_LEADER_SECONDS

# Marathon's own default for a request to its launch queue.
SLOW_SECONDS = 3
IS_SLOW = "answers slowly"


class Leader(object):
    def __init__(self, client):
        # type: (FrameworkClient) -> None
        self.client = client
        self.slow_since = None  # type: Optional[float]

    def had_to_wait(self):
        # type: () -> bool
        """Pauses unless the leader is ready. After a pause, the caller must read again."""
        step, obstacle = self.client.step, self.obstacle()
        self.slow_since = (self.slow_since or time.time()) if obstacle == IS_SLOW else None
        if obstacle is None:
            return False

        # A leader that is always slow must not block a repair.
        if self.slow_since and time.time() >= self.slow_since + 2 * NEW_LEADER_SECONDS:
            step.log_once(
                "warning: Marathon's leader still answers slowly, and can kill old instances before new ones are healthy"
            )
            return False

        reason = "Marathon's leader is not ready for a deployment, because it " + obstacle
        step.log_once(reason)
        step.wait_for_leader(reason)
        return True

    def obstacle(self):
        # type: () -> Optional[str]
        start = time.time()
        self.client.get("/v2/deployments")
        self.client.call("GET", "/v2/queue")
        status, info = self.client.call("GET", "/v2/info")

        # A plugin can allow deployments, but deny this page.
        if status != 200:
            self.client.step.log_once("warning: cannot check Marathon's registration, because /v2/info returns HTTP %d" % status)
        # A leader learns this address when it registers.
        elif not info.get("marathon_config", {}).get("mesos_leader_ui_url"):
            return "has not registered with Mesos"

        return IS_SLOW if time.time() - start > SLOW_SECONDS else None
