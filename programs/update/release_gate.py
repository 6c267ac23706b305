"""release-gate ACTION SERVICE SECONDS HOST RECORD < INPUT: keeps the restart of a service from causing an election during a release.

- `find` exits with status 3 if a release is unfinished. It waits for a silent Marathon for SECONDS, and then exits with status 4.
- `wait` waits until all releases have finished, and fails if one has made no progress for SECONDS.
- `warn` says what a restart would risk.
"""

import re
import sys
import time
from typing import List, Optional, Union

from programs.api.aliases import Json
from programs.api.frameworks.local_marathons import MarathonAway, MarathonError, recorded_marathons
from programs.api.frameworks.step import PAUSE, log, read_input
from programs.api.releases.release_client import ReleaseClient
from programs.api.releases.release_mailbox import MailboxClient
from programs.shared.lock_location import ensemble_url
from programs.shared.reminders import pause
from programs.update.checks.probes import host_of, port_of, port_state
from programs.update.release_wait import ELECTION_RISK, ReleaseInTheWay, ReleaseWait, describe_release

RELEASE_FOUND, MARATHON_SILENT = 3, 4


class ReleaseGate(object):
    def __init__(self, params, host, record):
        # type: (Json, str, str) -> None
        self.params = params
        self.host = host
        self.record = record

    def line(self, text):
        # type: (str) -> str
        return "mesos-constructs: %s: %s" % (self.host, re.sub("[^ -~]", "?", text))

    def say(self, text):
        # type: (str) -> None
        log(self.line(text))

    def client_for(self, marathon):
        # type: (Json) -> Union[ReleaseClient, MailboxClient]
        if "local" not in marathon:
            return MailboxClient(ensemble_url(self.params["checks"], self.record), marathon["key"])
        # The update can be about to change the port.
        service = marathon["local"]["service"]
        deployed = [check["url"] for check in recorded_marathons(self.record) if check["service"] == service]
        return ReleaseClient(service, deployed + marathon["local"]["endpoints"])

    def releases_of(self, marathon, seconds):
        # type: (Json, int) -> Optional[List[Json]]
        """Returns None after a warning if Marathon stays silent. The update can be its repair."""
        client, end = self.client_for(marathon), time.time() + seconds
        while True:
            try:
                return client.releases()
            except MarathonError as error:
                if not isinstance(error, MarathonAway) or time.time() >= end or is_stopped(client):
                    self.say(
                        "warning: cannot ask %s for its releases (%s). If one is unfinished, %s"
                        % (marathon["name"], error, ELECTION_RISK)
                    )
                    return None
                pause(PAUSE, "%s does not answer: %s" % (marathon["name"], error), self.say)

    def find(self, marathons, seconds):
        # type: (List[Json], int) -> int
        answers = [self.releases_of(marathon, seconds) for marathon in marathons]
        if any(answers):
            return RELEASE_FOUND
        return MARATHON_SILENT if None in answers else 0

    def wait(self, marathons, seconds):
        # type: (List[Json], int) -> None
        answers = [(marathon, self.releases_of(marathon, 0)) for marathon in marathons]
        # `find` has seen a release. If no Marathon shows it now, a silent one may still have it.
        awaited = [marathon for marathon, releases in answers if releases]
        try:
            for marathon in awaited or [marathon for marathon, releases in answers if releases is None]:
                ReleaseWait(self.client_for(marathon), marathon["timeouts"], seconds, self.say).run()
        except ReleaseInTheWay as error:
            sys.exit(self.line("%s, and apply again" % error))

    def warn(self, marathon, service):
        # type: (Json, str) -> None
        for release in self.releases_of(marathon, 0) or []:
            self.say(
                "warning: %s is unhealthy, so its restart does not wait for %s, although %s"
                % (service, describe_release(release), ELECTION_RISK)
            )


def is_stopped(client):
    # type: (Union[ReleaseClient, MailboxClient]) -> bool
    """Whether no instance listens, so that there is no leader to wait for."""
    return isinstance(client, ReleaseClient) and all(
        port_state(host_of(url), port_of(url)) == "closed" for url in client.endpoints
    )


def main():
    # type: () -> None
    action, service, seconds, host, record = sys.argv[1:]
    params = read_input()
    gate = ReleaseGate(params, host, record)
    marathons = [marathon for marathon in params["marathons"] if service in marathon["services"]]

    if action == "find":
        sys.exit(gate.find(marathons, int(seconds)))
    elif action == "wait":
        gate.wait(marathons, int(seconds))
    else:
        for marathon in marathons:
            gate.warn(marathon, service)


if __name__ == "__main__":
    main()
