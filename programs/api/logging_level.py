"""Raises the logging level of every daemon temporarily. The level expires, so it needs no removal.

Each daemon gets a share of the remaining time, so an unresponsive daemon cannot block the others. The program retries it
afterwards.
"""

import time
from typing import List

from programs.api.frameworks.step import read_input
from programs.api.masters.mesos_client import MesosClient, RetryableError, announce

TOGGLE = "/logging/toggle"


def toggle_level(mesos, host, timeout):
    # type: (MesosClient, str, float) -> List[str]
    """Returns the daemon's refusal, if any."""
    params = mesos.params
    url = mesos.url(host, params["port"], TOGGLE)
    response, before = mesos.send(host, params["port"], "GET", TOGGLE, timeout=timeout)
    text = before
    if response.status == 200:
        path = TOGGLE + "?level=%(level)s&duration=%(duration)s" % params
        response, text = mesos.send(host, params["port"], "POST", path, timeout=timeout)
    if response.status == 200:
        announce("verbosity of %s: %s -> %s for %s" % (url, before, params["level"], params["duration"]))
        return []
    if response.status == 401:
        return ["%s rejected %s" % (url, mesos.principal)]
    if response.status == 403:
        return ["%s denied access to %s: its ACLs must allow %s" % (url, mesos.principal, " and ".join(params["acls"]))]
    return ["%s returned %s: %s" % (url, response.status, text)]


def set_logging_level(mesos):
    # type: (MesosClient) -> None
    hosts, end = mesos.params["hosts"], time.time() + mesos.params["seconds"]
    errors = []  # type: List[str]
    pending = [(host, "timed out before contacting %s" % host) for host in hosts]
    for is_last in (False, False, True):
        batch, pending = pending, []
        for index, (host, reason) in enumerate(batch):
            remaining = end - time.time()
            if remaining <= 0:
                pending.append((host, reason))
                continue
            try:
                # Each daemon gets two requests.
                errors += toggle_level(mesos, host, min(10, remaining / 2 / (len(batch) - index)))
            except RetryableError as error:
                pending.append((host, str(error)))
        if pending and not is_last:
            time.sleep(max(0, min(2, end - time.time())))
    errors += [reason for _, reason in pending]
    if errors:
        summary = "%s of %s daemons kept their logging level" % (len(errors), len(hosts))
        mesos.fail("%s; %s to retry all daemons: %s" % (summary, mesos.again, "; ".join(errors)))


if __name__ == "__main__":
    set_logging_level(MesosClient(read_input()))
