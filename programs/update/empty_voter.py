"""empty-voter SERVICE SECONDS < CHECKS: waits until a voter can start in a cluster that has had data.

A voter with data can always start. Empty voters could form a quorum of their own, and overwrite the data of the others. So an empty voter
needs proof that the other members have a quorum, from which it copies the data.
"""

import json
import sys

from programs.cli.status.voter_data import data_of
from programs.update.checks.check_errors import CheckError, PermanentError
from programs.update.checks.health_commands import wait_until_passed
from programs.update.checks.service import Service
from programs.update.checks.service_kinds import service_for


def check_can_join(service):
    # type: (Service) -> None
    data = data_of(service.check["kind"])
    if data is not None and data["position"] is not None:
        return
    if not service.others:
        raise PermanentError("it is the only member")
    voters = [other for other in service.others if service.state_of(other) in ("leader", "follower")]
    if len(voters) < service.minimum:
        raise CheckError("%d of the other members vote, and a quorum needs %d" % (len(voters), service.minimum))


def main():
    # type: () -> None
    name, seconds = sys.argv[1:]
    params = json.load(sys.stdin)
    service = service_for(name, next(check for check in params["checks"] if check["service"] == name))
    wait_until_passed("can-join", lambda: check_can_join(service), service, params["hostname"], int(seconds))


if __name__ == "__main__":
    main()
