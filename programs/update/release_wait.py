"""Waits until one Marathon has no unfinished release.

An apply updates the machines before it deploys its applications. So a failed release of the same stack would block its own fix,
and the wait ends that release instead.
"""

import time
from typing import Callable, Dict, List, Optional, Set, Tuple, Union

from programs.api.aliases import Json
from programs.api.frameworks.local_marathons import MarathonError
from programs.api.frameworks.step import PAUSE
from programs.api.releases.release_client import ReleaseClient
from programs.api.releases.release_mailbox import MailboxClient
from programs.shared.reminders import pause

# A release that has exceeded its timeout can still be making progress.
STALL_SECONDS = 60
MAX_NAMED = 5
ELECTION_RISK = "an election can make Marathon kill the old instances before the new ones are healthy"


class ReleaseInTheWay(Exception):
    """The text ends with a fix that the caller completes."""


def describe_release(release):
    # type: (Json) -> str
    names = release["atRisk"]
    others = " and %d more" % (len(names) - MAX_NAMED) if len(names) > MAX_NAMED else ""
    return "the release of %s%s" % (", ".join(names[:MAX_NAMED]), others)


class ReleaseWait(object):
    def __init__(self, client, timeouts, seconds, say):
        # type: (Union[ReleaseClient, MailboxClient], Dict[str, Optional[int]], int, Callable[[str], None]) -> None
        """`timeouts` has the IDs that this stack deploys, with None for a database, whose new version may have converted its files.

        A release without a timeout is never ended, and may go without progress for `seconds`.
        """
        self.client = client
        self.timeouts = timeouts
        self.seconds = seconds
        self.say = say
        # For each deployment, its highest number of healthy new instances, and when it reached that number.
        self.progress = {}  # type: Dict[str, Tuple[int, float]]
        # For each application, the deployment that this wait has rolled back.
        self.rolled_back = {}  # type: Dict[str, str]
        self.ended = set()  # type: Set[str]

    def run(self):
        # type: () -> None
        last_answer = time.time()
        while True:
            try:
                releases = self.client.releases()
                if not releases:
                    return
                for release in releases:
                    self._judge(release)
                last_answer, reason = time.time(), describe_release(releases[0]) + " is unfinished"
            except MarathonError as error:
                reason = "%s" % error
                if time.time() > last_answer + self.seconds:
                    raise ReleaseInTheWay("Marathon fails during an unfinished release: %s; repair it" % reason)
            pause(PAUSE, reason, self.say)

    def _judge(self, release):
        # type: (Json) -> None
        if release["id"] not in self.progress:
            self.say("waiting for %s, because %s" % (describe_release(release), ELECTION_RISK))
        stalled, timeout = self._seconds_without_progress(release), self._own_timeout(release)

        if timeout is not None and not release["hasVolumes"] and release["id"] not in self.ended:
            # A version with a healthy instance works, and may only be slow to start.
            patience = max(STALL_SECONDS, timeout if release["newHealthy"] else 0)
            if release["age"] >= timeout and stalled >= patience:
                self._end(release)
        elif stalled >= self.seconds:
            has_database = any(self.timeouts.get(name, 0) is None for name in release["affected"])
            other_way = (
                "wait until it has finished" if has_database else "roll back the deployment %s in Marathon" % release["id"]
            )
            raise ReleaseInTheWay(
                "%s has made no progress for %d seconds, and %s. Deploy a working version without changing these machines, or %s"
                % (describe_release(release), self.seconds, ELECTION_RISK, other_way)
            )

    def _seconds_without_progress(self, release):
        # type: (Json) -> float
        if release["id"] not in self.progress or release["newHealthy"] > self.progress[release["id"]][0]:
            self.progress[release["id"]] = (release["newHealthy"], time.time())
        return time.time() - self.progress[release["id"]][1]

    def _own_timeout(self, release):
        # type: (Json) -> Optional[int]
        """None unless everything that the release changes has a timeout, by itself or in a group."""
        timeouts = []  # type: List[int]
        for name in release["affected"]:
            owner = name
            while owner and owner not in self.timeouts:
                owner = owner.rpartition("/")[0]
            timeout = self.timeouts.get(owner)
            if timeout is None:
                return None
            timeouts.append(timeout)
        return max(timeouts)

    def _end(self, release):
        # type: (Json) -> None
        # If no version can start, only this update may be able to repair that.
        if any(self.rolled_back.get(name, release["id"]) != release["id"] for name in release["affected"]):
            self.say(
                "warning: the rollback of %s cannot finish either; canceling it, which can cost old instances"
                % describe_release(release)
            )
            self.client.end("cancel", release["id"])
        else:
            self.say("%s has exceeded its timeout; rolling it back, so that this apply can continue" % describe_release(release))
            # The request can succeed although its answer is lost.
            self.rolled_back.update((name, release["id"]) for name in release["affected"])
            self.client.end("roll back", release["id"])

        self.ended.add(release["id"])
        self.progress[release["id"]] = (release["newHealthy"], time.time())
