"""inspection FOLDER MODE: finds out whether the first update of an adopted host is safe. It writes only to the folder of the update script.

The modes are `check` before any host changes, `preview` for the same as JSON, `untouched` directly before the update of this host, and
`resumed` for an interrupted update. The last two leave the files `plan`, `zookeeper-data`, and `health.json` for the script.
"""

import grp
import json
import os
import pwd
import re
import sys
import time
from typing import Iterator, List

from programs.api.frameworks.step import log
from programs.shared.processes import Process, listeners  # noqa: F401
from programs.update.adopted.file_diffs import file_diffs
from programs.update.adopted.file_plan import planned_actions
from programs.update.adopted.framework_refusals import definition_refusals, framework_refusals
from programs.update.adopted.mesos_refusals import agent_refusals, master_refusals
from programs.update.adopted.staged import Staged
from programs.update.adopted.zookeeper_refusals import zookeeper_directories, zookeeper_refusals, zookeeper_user
from programs.update.checks.check_errors import CheckError, describe_error
from programs.update.checks.probes import Check, exchange, port_of
from programs.update.checks.service import Service, output_lines
from programs.update.checks.service_kinds import service_for

REFUSALS = {"mesos-master": master_refusals, "mesos-agent": agent_refusals, "http": framework_refusals}
RESTART_SECONDS = 300


def is_running(service):
    # type: (str) -> bool
    return Service(service, {}).unit().get("ActiveState") == "active"


def await_restart(service, port):
    # type: (str, int) -> None
    """Marathon exits when the update of a different host restarts ZooKeeper's leader. Its old unit can wait a minute before it restarts."""
    deadline = time.time() + RESTART_SECONDS
    while not listeners(port) and time.time() < deadline:
        if Service(service, {}).unit().get("ActiveState") not in ("active", "activating"):
            return
        time.sleep(1)


def is_main_process(process, service):
    # type: (Process, str) -> bool
    """The library's unit stops only that process, so that tasks survive."""
    lines = output_lines(["systemctl", "show", "--property=MainPID", service + ".service"])
    return all(line == "MainPID=" + os.path.basename(process.folder) for line in lines if line.startswith("MainPID="))


def is_unused_zookeeper():
    # type: () -> bool
    """Packages start such a server on every host."""
    try:
        answer = exchange("127.0.0.1", 2181, b"srvr")
    except EnvironmentError:
        return False
    return b"Mode: standalone" in answer and b"Zxid: 0x0\n" in answer


def host_refusals(staged):
    # type: (Staged) -> Iterator[str]
    wanted = {line.split()[0]: line.split()[1] for line in staged.lines("packages")}
    for name, _, version in (line.partition(" ") for line in staged.lines("other-packages")):
        if version:
            yield "the package %s is %s, and the stack wants %s; set the installed version, and upgrade later" % (
                name,
                version,
                wanted[name],
            )
        else:
            yield "the package %s is not installed, and the first apply installs nothing; install it, or correct the stack" % name
    for line in staged.lines("downloads"):
        path = line.split(" ", 2)[2]
        if "download " + path in staged.lines("changed"):
            yield (
                "the first apply downloads nothing, but the stack has a download for %s; set its url to file:///DIRECTORY" % path
            )
    for archive in staged.document("adoption.json")["archives"]:
        path, directory = archive["path"], archive["directory"]
        if not os.path.isdir(directory):
            yield "the directory %s does not exist; correct the url of that software" % directory
        elif os.path.lexists(path) and os.path.realpath(path) != os.path.realpath(directory):
            yield "%s must become a link to %s; move it away, or correct the url of that software" % (path, directory)
    owners = {each["owner"] for each in staged.document("adoption.json")["directories"]}
    for name in sorted(
        owners.intersection(user.pw_name for user in pwd.getpwall()) - {group.gr_name for group in grp.getgrall()}
    ):
        yield "the user %s has no group of that name; create it" % name
    for service in staged.words("masked"):
        if is_running(service) and not (service == "zookeeper" and is_unused_zookeeper()):
            yield "%s runs here, and the stack would stop it; add it to the stack, or stop it first" % service
    if "docker" in staged.lines("affected") and is_running("docker"):
        yield "the update would restart Docker, which ends its containers; change Docker's settings after the first apply"
    for path in staged.deleted:
        pattern = re.escape(path) + r"(?![\w./-])"
        for reader in staged.paths + staged.secret_paths:
            if re.search(pattern, staged.text(reader) or "") and not reader.endswith("/secrets.json"):
                yield "%s names %s, which would be deleted; declare it in MachineContent, with Secret.fromFile()" % (reader, path)


def daemon_refusals(staged, check, mode):
    # type: (Staged, Check, str) -> List[str]
    name, kind = check["service"], check["kind"]
    port = check.get("port") or ("url" in check and port_of(check["url"]))
    if port and mode == "untouched":
        await_restart(name, port)
    found = listeners(port) if port else []
    # An interrupted update can have stopped it.
    if mode == "resumed" and not found:
        return []
    has_systemd = os.path.isdir("/run/systemd/system")
    if found and (not is_running(name) or (has_systemd and not found[0].belongs_to(name))):
        unit = found[0].field("cgroup", r"/([^/\n]+\.service)(?:/|$)") or "a different process"
        return ["port %d belongs to %s, not to %s.service; run it as that service first" % (port, unit, name)]
    if not is_running(name) or (port and not found):
        return ["it does not run%s; start it, or correct the stack" % (" on port %d" % port if port else "")]
    if kind == "mesos-agent" and staged.unit(name) and not is_main_process(found[0], name):
        return ["it is not the main process of its service, so a restart would leave it running; start it with exec first"]
    refusals = []  # type: List[str]
    try:
        if kind == "zookeeper":
            refusals = zookeeper_refusals(staged, found[0])
        elif kind in REFUSALS:
            refusals = REFUSALS[kind](staged, found[0], check)
        # Each host checks only its own member, so that a broken one does not block its own repair. The update waits for the others.
        if mode in ("check", "preview") and not refusals:
            service_for(name, check).healthy()
    except CheckError as error:
        refusals.append("it is not healthy, or not as the stack describes it: %s" % describe_error(error))
    return refusals


def prepare_health_checks(staged):
    # type: (Staged) -> List[Check]
    """Until all members are updated, some answer only `srvr`, and this host lacks its secret files."""
    health = staged.with_staged_files(staged.document("health.json"))
    for check in health["checks"]:
        if "words" in check:
            check["words"] = ["srvr"]
    staged.write("health.json", json.dumps(health))
    return health["checks"]


def find_refusals(staged, mode):
    # type: (Staged, str) -> List[str]
    try:
        staged.stage_secrets()
    except Exception as error:
        return ["a secret is not available: %s" % error]
    checks = [check for check in prepare_health_checks(staged) if check["service"] in staged.words("old")]
    refusals = ["%s: %s" % (check["service"], each) for check in checks for each in daemon_refusals(staged, check, mode)]
    running = [port_of(check["url"]) for check in checks if check["kind"] == "http" and is_running(check["service"])]
    return list(host_refusals(staged)) + (refusals or list(definition_refusals(staged, running)))


def inspect():
    # type: () -> None
    staged, mode = Staged(sys.argv[1]), sys.argv[2]
    refusals = find_refusals(staged, mode)
    actions = list(planned_actions(staged))
    actions += [("stop", name, "the stack does not run it here") for name in staged.words("masked") if is_running(name)]
    if mode == "preview":
        log(json.dumps({"actions": actions, "diffs": file_diffs(staged, actions), "refusals": refusals}))
        return
    prefix = "mesos-constructs: %s: " % staged.lines("host")[0]
    for refusal in refusals:
        log(prefix + refusal, sys.stderr)
    if refusals:
        sys.exit(prefix + "cannot be adopted, and this apply has not changed it")
    if mode == "check":
        log(prefix + "can be adopted")
    staged.write("plan", "".join("%s %s: %s\n" % action for action in actions))
    staged.write("zookeeper-data", "".join("%s %s\n" % (zookeeper_user(staged), path) for path in zookeeper_directories(staged)))


if __name__ == "__main__":
    inspect()
