"""voter ACTION < INPUT: reads or changes one ZooKeeper member or master during a move. `check` has the members and the quorum of the step.

- `state` reports whether it runs and votes
- `stop` stops it for good, and keeps its data
- `update` gives it the `quorum` of the check, or the `servers` and the `leaving` ID of ZooKeeper. It starts or restarts it if necessary.
  `joins` says that the others do not count it yet

Every action can be repeated after an interruption.
"""

import fcntl
import json
import os
import re
import sys
import time
from typing import Any, Dict, List, Optional, Tuple

from programs.cli.move.units import is_active, is_masked, replace_file, start_for_good, stop_for_good
from programs.cli.report import report
from programs.cli.start_times import read_or_empty
from programs.cli.status.members import member_state, members_of, problem_of
from programs.cli.status.voter_data import ZOO_CFG, directories_of
from programs.update.checks.health_commands import run_health_command
from programs.update.checks.probes import Check
from programs.update.checks.service_kinds import service_for

QUORUM_FLAG = "/etc/mesos-master/quorum"
RECORDS = "/var/lib/mesos-constructs/"
MEMBER_LINE = r"(server|group|weight)\.(\d+) *="


def with_members(text, servers, leaving):
    # type: (str, List[List[Any]], Optional[int]) -> str
    """A member that zoo.cfg already has keeps its line, which can be particular to this host. The order is that of the library."""
    lines = text.splitlines()
    matches = [re.match(MEMBER_LINE, line) for line in lines]
    known = {int(match.group(2)): line for line, match in zip(lines, matches) if match and match.group(1) == "server"}
    block = [known.get(number, "server.%d=%s" % (number, address)) for number, address in servers]
    if leaving is not None:
        block += ["group.1=" + ":".join(str(number) for number, _ in servers), "weight.%d=0" % leaving]
    first = next(index for index, match in enumerate(matches) if match)
    others = [line for line, match in zip(lines, matches) if not match]
    return "\n".join(others[:first] + block + others[first:]) + "\n"


def wanted_file(params):
    # type: (Dict[str, Any]) -> Tuple[str, bytes]
    if params["check"]["kind"] != "zookeeper":
        return QUORUM_FLAG, ("%d\n" % params["check"]["quorum"]).encode("ascii")
    text = read_or_empty(ZOO_CFG).decode("latin-1")
    return ZOO_CFG, with_members(text, params["servers"], params.get("leaving")).encode("latin-1")


def set_log_aside():
    # type: () -> None
    """A master that returns must catch up before it votes, and it does that only with an empty log."""
    log = directories_of("mesos-master")[0] + "/replicated_log"
    if os.path.isdir(log):
        os.rename(log, log + time.strftime(".until-%Y%m%dT%H%M%S", time.gmtime()))


def record_check(record, check):
    # type: (str, Check) -> None
    """The next rolling update compares its members with these."""
    if os.path.exists(record):
        document = json.loads(read_or_empty(record).decode("utf-8"))
        document["checks"] = [check if each["service"] == check["service"] else each for each in document["checks"]]
        replace_file(record, json.dumps(document).encode("ascii"))


def update_voter(params):
    # type: (Dict[str, Any]) -> None
    check, service = params["check"], params["check"]["service"]
    path, text = wanted_file(params)
    pending = RECORDS + "move-restart-" + service

    def wait(command):
        # type: (str) -> None
        run_health_command({"hostname": params["hostname"], "checks": [check]}, command, service, params["seconds"])

    if read_or_empty(path) != text or os.path.exists(pending) or not is_active(service):
        wait("can-restart")
        open(pending, "w").close()
        replace_file(path, text)
        if check["kind"] == "mesos-master" and params["joins"] and is_masked(service):
            set_log_aside()
        start_for_good(service)
        os.remove(pending)
    wait("wait")
    if "record" in params:
        record_check(params["record"], check)


def main():
    # type: () -> None
    params = json.load(sys.stdin)
    name = params["check"]["service"]
    if sys.argv[1] == "state":
        service = service_for(name, params["check"])
        runs = is_active(name)
        state = member_state(service, members_of(service)[0]) if runs else "down"
        report({"state": state, "isStopped": not runs and is_masked(name), "problem": problem_of(service) if runs else None})
        return
    # Updates and other runs of the command take the same lock.
    with open(RECORDS + "lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if sys.argv[1] == "stop":
            stop_for_good(name)
        else:
            update_voter(params)


if __name__ == "__main__":
    main()
