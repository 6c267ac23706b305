"""Applies changes to a Mesos cluster until none remain.

It reads the state again before it repeats a request, because a change can succeed even if its response is lost. The input has
the timeout in `seconds`, the name of the setting in `what`, and `remove` if the setting leaves its stack.
"""

import fcntl
import time
from typing import Any, Callable, List, Set

from programs.api.aliases import Change
from programs.api.masters.mesos_client import ApiError, MesosClient, RetryableError, announce
from programs.shared.reminders import pause

SEE_LOG = "see the log of the leading master"


def one_request(descriptions, request):
    # type: (List[str], Callable[[], Any]) -> List[Change]
    """Changes that a single request makes together."""
    changes = [(text, lambda: None) for text in descriptions[:-1]]  # type: List[Change]
    return changes + [(text, request) for text in descriptions[-1:]]


def reconcile(mesos, plan, advice=lambda status: SEE_LOG, lock_file=None):
    # type: (MesosClient, Callable[[], List[Change]], Callable[[int], str], Any) -> None
    """Without a lock file, an accepted change is sent only once, even if Mesos is slow to show it.

    With a lock file, local programs cannot interfere between reading and writing. A missing change was then overwritten, and
    is sent again.
    """
    seconds, removing = mesos.params["seconds"], mesos.params.get("remove")
    end, conflicts = time.time() + seconds, 0
    logged = set()  # type: Set[str]
    sent = set()  # type: Set[str]
    while True:
        try:
            if lock_file:
                fcntl.flock(lock_file, fcntl.LOCK_EX)
            changes = plan()
            if not changes:
                break
            texts = [text for text, _ in changes]
            wait = bool(sent.intersection(texts)) if lock_file else sent.issuperset(texts)
            for text, apply_change in changes:
                if text not in logged:
                    announce(text)
                logged.add(text)
                if lock_file or text not in sent:
                    apply_change()
                sent.add(text)
            reason = "Mesos accepted the change, but it is not visible to %s: %s" % (mesos.principal, "; ".join(texts))
        except RetryableError as error:
            reason, wait = str(error), True
        except ApiError as error:
            status = error.args[1]
            reason, wait, conflicts = "%s; %s" % (error.describe(), advice(status)), True, conflicts + 1
            # Retry conflicts, because resources in an offer can become available soon. In a destroy, their tasks can still be
            # ending.
            if status != 409 or (conflicts > 4 and not removing):
                mesos.fail(reason)
        finally:
            if lock_file:
                fcntl.flock(lock_file, fcntl.LOCK_UN)
        if time.time() > end:
            mesos.fail("%s; timed out after %s seconds%s" % (reason, seconds, "" if removing else "; %s to retry" % mesos.again))
        if wait:
            pause(2, reason, announce)
    if not logged:
        announce("%s: nothing to change" % mesos.params["what"])
