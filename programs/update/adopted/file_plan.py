"""Says what the first update does to a host, and why."""

import os
import pwd
import re
import stat
from typing import Iterator, Tuple

from programs.shared.processes import text_in
from programs.update.adopted.staged import Staged
from programs.update.adopted.zookeeper_refusals import zookeeper_directories, zookeeper_user

# A verb, its object, and the reason.
Action = Tuple[str, str, str]


FLAG_FILE = r"/etc/(mesos-\w+|marathon/conf)/"
PURPOSES = [
    (FLAG_FILE + "attributes/", "an attribute of the agent"),
    (r"/etc/(mesos-(master|slave|agent)|marathon/conf)/", "a flag of the stack"),
    (r"/etc/tmpfiles\.d/mesos-logs", "deletes Mesos' logs after 30 days"),
    (r".*mesos-output-limit", "limits the size of the tasks' output"),
    (r".*(limit-logs|log-limit)", "limits the size of Mesos' logs"),
    (r".*[/-]handover(\.conf)?$", "removes a master from ZooKeeper after its exit"),
    (r"/etc/apt/preferences", "keeps the versions of the packages"),
    (r"/etc/apt/.*mesos-constructs-gpgv$", "lets apt accept a pinned key that has expired"),
    (r"/etc/systemd/system/[^/]*\.d/", "a setting of the service"),
    (r"/usr/local/lib/systemd/system/|/etc/init/", "the library starts the service with its own unit"),
    (r"/usr/local/", "a program of the library"),
    (r"/etc/mesos/zk$", "lists ZooKeeper's members as the stack names them"),
    (r".*/(log4j\.properties|logback\.xml)$", "the library sets up the log"),
]


def purpose_of(path):
    # type: (str) -> str
    return next((text for pattern, text in PURPOSES if re.match(pattern, path)), "settings of the stack")


def reason_to_change(staged, path):
    # type: (Staged, str) -> str
    old, new = text_in(path) or "", staged.text(path) or ""
    if old.strip() == new.strip():
        return "same content; the library sets its mode, owner, and line break"
    if path in staged.secret_paths:
        return "the host writes it from the stack's secrets"
    return purpose_of(path)


def reason_to_delete(staged, path):
    # type: (Staged, str) -> str
    if path in staged.lines("overrides"):
        is_masked = os.path.basename(path)[: -len(".service")] in staged.words("masked")
        return "the stack does not run this service here" if is_masked else "it would override the library's unit"
    if re.match(FLAG_FILE + "resources/", path):
        return "one file `resources` replaces this directory"
    return "the stack does not set it, and the daemon reads every file here"


def directory_actions(staged):
    # type: (Staged) -> Iterator[Action]
    description = staged.document("adoption.json")
    wanted = {each["path"]: (each["owner"], int(each["mode"], 8)) for each in description["directories"]}
    for path in sorted(set(wanted) | set(zookeeper_directories(staged))):
        if os.path.isdir(path):
            status = os.stat(path)
            names = [user.pw_name for user in pwd.getpwall() if user.pw_uid == status.st_uid]
            owner, mode = wanted.get(path, (zookeeper_user(staged), stat.S_IMODE(status.st_mode)))
            if owner not in names or mode != stat.S_IMODE(status.st_mode):
                yield "change", path + "/", "gets the owner %s and the mode %04o, and keeps its content" % (owner, mode)
    for archive in description["archives"]:
        if not os.path.lexists(archive["path"]):
            yield "create", archive["path"], "a link to " + archive["directory"]


def planned_actions(staged):
    # type: (Staged) -> Iterator[Action]
    changed = set(staged.lines("changed"))
    for path in sorted(staged.paths + staged.secret_paths):
        if path in changed or "secret " + path in changed:
            is_there = os.path.lexists(path) and not os.path.isdir(path)
            yield ("change", path, reason_to_change(staged, path)) if is_there else ("create", path, purpose_of(path))
    for path in sorted(staged.deleted):
        yield "delete", path, reason_to_delete(staged, path)
    for action in directory_actions(staged):
        yield action
    for name in staged.document("definitions.json")["withReferences"]:
        yield "deploy", name, "only if its Terraform references differ from the running values, which the check cannot compare"
    for check in [each for each in staged.document("health.json")["checks"] if each["service"] in staged.words("old")]:
        is_needed = check["kind"] in ("zookeeper", "mesos-master") and len(check["others"]) < check["quorum"]
        yield (
            "restart",
            check["service"],
            "it has no quorum meanwhile, because it has too few members" if is_needed else "one host at a time",
        )
