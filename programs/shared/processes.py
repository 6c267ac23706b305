"""Finds the process behind a port, and the settings that it runs with. Its files can have changed since it started."""

import glob
import io
import os
import re
from typing import Dict, List, Optional

from programs.shared.process_info import ProcessInfo

LISTENING = "0A"


def text_in(path):
    # type: (str) -> Optional[str]
    try:
        with io.open(path, encoding="utf-8", errors="replace") as file:
            return file.read()
    except EnvironmentError:
        return None


class Process(ProcessInfo):
    def __init__(self, folder):
        # type: (str) -> None
        ProcessInfo.__init__(self, folder, text_in)

    def belongs_to(self, service):
        # type: (str) -> bool
        return self.field("cgroup", r"/(%s)\.service(/|$)" % re.escape(service)) != ""

    def mesos_program(self):
        # type: () -> Optional[str]
        """The path ends with ` (deleted)` if an upgrade has replaced the file. None if an interpreter runs the daemon."""
        path = link_target(self.folder + "/exe")
        return path if re.search(r"/(lt-)?mesos-[^/]*$", path) else None

    def class_path(self):
        # type: () -> List[str]
        given = re.search(r"\0-(?:cp|classpath|jar)\0([^\0]*)", "\0".join(self.words))
        return (given.group(1) if given else self.environment().get("CLASSPATH", "")).split(":")

    def resolve(self, path):
        # type: (str) -> str
        return os.path.realpath(os.path.join(link_target(self.folder + "/cwd") or "/", path))

    def options(self, *prefixes):
        # type: (*str) -> Dict[str, str]
        """Arguments win over the variables with these prefixes."""
        found = options_in(self.environment(), *prefixes)
        for word, following in zip(self.words, self.words[1:] + ["--"]):
            name, has_value, value = word[2:].partition("=")
            if word.startswith("--no-"):
                found[name[len("no-") :]] = "false"
            elif word.startswith("--"):
                found[name] = value if has_value else "" if following.startswith("--") else following
        return found


def options_in(variables, *prefixes):
    # type: (Dict[str, str], *str) -> Dict[str, str]
    return {
        name[len(prefix) :].lower(): value for prefix in prefixes for name, value in variables.items() if name.startswith(prefix)
    }


def link_target(path):
    # type: (str) -> str
    try:
        return os.readlink(path)
    except EnvironmentError:
        return ""


def listeners(port):
    # type: (int) -> List[Process]
    """The processes that have a listening socket on a port, oldest first. Children can inherit it."""
    rows = [line.split() for name in ("tcp", "tcp6") for line in (text_in("/proc/net/" + name) or "").splitlines()[1:]]
    sockets = {"socket:[%s]" % row[9] for row in rows if row[3] == LISTENING and int(row[1].split(":")[1], 16) == port}
    if not sockets:
        return []
    folders = {path.split("/fd/")[0] for path in glob.iglob("/proc/[0-9]*/fd/*") if link_target(path) in sockets}
    return sorted(map(Process, folders), key=lambda process: process.start_ticks() or 0)
