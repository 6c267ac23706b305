"""The commands that wait for a check to pass. lib/in-place-update/health.ts describes them."""

import json
import os
import sys
import time
from typing import Any, Callable, Dict, List, Optional, Set

from programs.shared.reminders import REMINDER_SECONDS
from programs.update.checks.check_errors import CheckError, PermanentError, StartError, describe_error
from programs.update.checks.mesos_health import MasterService
from programs.update.checks.probes import Check
from programs.update.checks.service import Service
from programs.update.checks.service_kinds import service_for
from programs.update.restart_check import RestartCheck

MAX_EXITS = 5
FAILURE_MESSAGES = {
    "wait": "is not healthy after {} seconds",
    "can-restart": "must not be restarted now",
    "ready": "is not healthy on every machine after {} seconds",
    "agents": "is still missing agents after {} seconds",
    "change": "must not be changed",
    "started": "does not keep running after {} seconds",
    "can-join": "has no data, and must not start without a quorum of the others",
}
WAITING_MESSAGES = {
    "wait": "is healthy",
    "can-restart": "can restart",
    "ready": "is healthy on every machine",
    "agents": "has all agents",
    "change": "can be changed",
    "started": "keeps running",
    "can-join": "can copy the data of the others",
}
# Most waits are shorter, and need no explanation.
QUIET_SECONDS = 15


def recorded_checks(record, name):
    # type: (Optional[str], str) -> List[Check]
    """The service's checks at the last update. Empty before the first update."""
    if record is None or not os.path.exists(record):
        return []
    with open(record) as file:
        return [check for check in json.load(file)["checks"] if check["service"] == name]


def only_gains_members(before, check):
    # type: (Check, Check) -> bool
    """Whether a cluster grows whose new members find a quorum without this one."""
    old, new = set(before["members"]), set(check["members"])
    return len(old) >= 3 and old < new and before.get("leaving") == check.get("leaving")


def goes_last(service, checks, record):
    # type: (Service, List[Check], Optional[str]) -> bool
    """Whether a leader's machine can be updated last. The others could wait for a broken voter on it, or for its new members.

    A new quorum of the same masters is no obstacle, because they can get it in any order. Three or more voters can also
    learn of a new member in any order, so a leading master waits then too.
    """
    try:
        for check in [each for each in checks if "members" in each]:
            service_for(check["service"], check).serves()
            for before in recorded_checks(record, check["service"]):
                is_changed = any(before.get(key) != check.get(key) for key in ("members", "leaving"))
                if is_changed and not (isinstance(service, MasterService) and only_gains_members(before, check)):
                    return False
        return service.leads()
    except CheckError:
        return False


def attempt_for(command, service, params, record):
    # type: (str, Service, Dict[str, Any], Optional[str]) -> Callable[[], None]
    def check_change():
        # type: () -> None
        for before in recorded_checks(record, service.name):
            service.change(before)

    return {
        "wait": service.healthy,
        "ready": service.ready,
        "started": service.check_started,
        "can-restart": RestartCheck(service, lambda: recorded_checks(record, service.name)).attempt,
        "agents": lambda: MasterService(service.name, service.check).check_agents(params["agents"].split()),
        "change": check_change,
    }[command]


def wait_until_passed(command, attempt, service, hostname, seconds):
    # type: (str, Callable[[], None], Service, str, int) -> None
    subject = "%s on %s" % (service.name, hostname)
    starts = set()  # type: Set[str]
    end = time.time() + seconds
    next_reminder = time.time() + QUIET_SECONDS
    while True:
        try:
            attempt()
            return
        except StartError as error:
            sys.exit("%s cannot start: %s" % (subject, error))
        except Exception as error:
            failure, is_permanent = describe_error(error), isinstance(error, PermanentError)
        if command in ("wait", "started"):
            starts.add(service.unit()["ExecMainStartTimestampMonotonic"])
        # systemd would restart the service forever.
        if len(starts) > MAX_EXITS:
            sys.exit("%s is not healthy and has exited %d times: %s" % (subject, MAX_EXITS, failure))
        if is_permanent or time.time() > end:
            break
        if time.time() >= next_reminder:
            sys.stdout.write("mesos-constructs: waiting until %s %s: %s\n" % (subject, WAITING_MESSAGES[command], failure))
            sys.stdout.flush()
            next_reminder = time.time() + REMINDER_SECONDS
        time.sleep(1)
    line = "%s %s: %s" % (subject, FAILURE_MESSAGES[command].format(seconds), failure)
    if command != "wait" or not service.needs_stopped_members():
        sys.exit(line)
    # Failing here would prevent the update from starting the other members.
    sys.stdout.write("mesos-constructs: %s; continuing, because too few other members are running for a quorum\n" % line)


def has_new_registration(service, record):
    # type: (Service, Optional[str]) -> bool
    if record is None or "registration" not in service.check:
        return False
    return service.check["registration"] not in [before.get("registration") for before in recorded_checks(record, service.name)]


def run_health_command(params, command, name, seconds="300", record=None):
    # type: (Dict[str, Any], str, str, str, Optional[str]) -> None
    checks = [check for check in params["checks"] if check["service"] == name]
    service = service_for(name, checks[0] if checks else {})
    if command == "goes-last":
        sys.stdout.write("yes\n" if goes_last(service, params["checks"], record) else "no\n")
    elif command == "is-stuck":
        sys.stdout.write("yes\n" if MasterService(name, service.check).is_stuck() else "no\n")
    elif command == "wait" and has_new_registration(service, record):
        sys.stdout.write("mesos-constructs: checking %s later, when all masters know its role and credential\n" % name)
    else:
        wait_until_passed(command, attempt_for(command, service, params, record), service, params["hostname"], int(seconds))
