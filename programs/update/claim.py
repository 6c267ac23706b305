"""claim HOST RECORD take|release [SERVICE SECONDS] < CHECKS: keeps commands from stopping machines while an update restarts a voter.

SECONDS is the lease. If ZooKeeper does not serve, `take` exits with status 3, and nobody else can take the lock either.
"""

import json
import sys
from typing import List

from programs.shared.deployment_claim import ClusterBusy, DeploymentClaim, OperationRecord  # noqa: F401
from programs.shared.lock_location import ensemble_url

NO_ZOOKEEPER = 3


def take_for_restart(claim, host):
    # type: (DeploymentClaim, str) -> None
    def other_voters(record):
        # type: (OperationRecord) -> List[str]
        return [name for name in record.unfinished_voters() if not (name + ".").startswith(host + ".")]

    def say(text):
        # type: (str) -> None
        sys.stdout.write("mesos-constructs: %s: %s\n" % (host, text))
        sys.stdout.flush()

    try:
        claim.take(other_voters, say)
    except ClusterBusy as error:
        sys.exit("mesos-constructs: %s: %s, and apply again" % (host, error))
    except EnvironmentError as error:
        say("continuing without the cluster's lock: %s" % error)
        sys.exit(NO_ZOOKEEPER)


def main():
    # type: () -> None
    host, health_record, action = sys.argv[1:4]
    url = ensemble_url(json.load(sys.stdin)["checks"], health_record)
    # A machine runs one update at a time, so the next one replaces the claim of one that was killed.
    name = "update-" + host
    if action == "release":
        DeploymentClaim(url, name, {}).release()
    else:
        content = {"host": host, "what": "restart " + sys.argv[4], "seconds": int(sys.argv[5])}
        take_for_restart(DeploymentClaim(url, name, content), host)


if __name__ == "__main__":
    main()
