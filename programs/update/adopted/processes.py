"""Finds the process behind a port, and the settings that it runs with. Its files can have changed since it started."""

import glob
import os
import re
import socket

from programs.update.adopted.staged import text_in

MYPY = False
if MYPY:
    from typing import Dict, Iterator, List, Optional, Set, Tuple  # noqa: F401

LISTENING = "0A"


class Process(object):
    def __init__(self, folder):
        # type: (str) -> None
        self.folder = folder
        self.arguments = (text_in(folder + "/cmdline") or "").rstrip("\0").split("\0")
        entries = (text_in(folder + "/environ") or "").split("\0")
        self.environment = dict(entry.partition("=")[::2] for entry in entries if entry)

    def belongs_to(self, service):
        # type: (str) -> bool
        return re.search(r"(?m)/%s\.service(/|$)" % re.escape(service), text_in(self.folder + "/cgroup") or "") is not None

    def mesos_program(self):
        # type: () -> Optional[str]
        """The path ends with ` (deleted)` if an upgrade has replaced the file. None if an interpreter runs the daemon."""
        path = link_target(self.folder + "/exe")
        return path if re.search(r"/(lt-)?mesos-[^/]*$", path) else None

    def class_path(self):
        # type: () -> List[str]
        given = re.search(r"\0-(?:cp|classpath|jar)\0([^\0]*)", "\0".join(self.arguments))
        return (given.group(1) if given else self.environment.get("CLASSPATH", "")).split(":")

    def resolve(self, path):
        # type: (str) -> str
        return os.path.realpath(os.path.join(link_target(self.folder + "/cwd") or "/", path))

    def options(self, *prefixes):
        # type: (*str) -> Dict[str, str]
        """Arguments win over the variables with these prefixes."""
        found = options_in(self.environment, *prefixes)
        for word, following in zip(self.arguments, self.arguments[1:] + ["--"]):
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


def all_processes():
    # type: () -> Iterator[Process]
    return (Process(folder) for folder in glob.glob("/proc/[0-9]*"))


def listeners(port):
    # type: (int) -> List[Process]
    """The processes that have a listening socket on a port, oldest first. Children can inherit it."""
    rows = [line.split() for name in ("tcp", "tcp6") for line in (text_in("/proc/net/" + name) or "").splitlines()[1:]]
    sockets = {"socket:[%s]" % row[9] for row in rows if row[3] == LISTENING and int(row[1].split(":")[1], 16) == port}
    if not sockets:
        return []
    folders = {path.split("/fd/")[0] for path in glob.iglob("/proc/[0-9]*/fd/*") if link_target(path) in sockets}
    return [Process(folder) for folder in sorted(folders, key=start_time)]


def start_time(folder):
    # type: (str) -> int
    fields = (text_in(folder + "/stat") or "").rpartition(")")[2].split()
    return int(fields[19]) if fields else 0


def address_of(name):
    # type: (str) -> Optional[str]
    try:
        return socket.gethostbyname(name)
    except (EnvironmentError, UnicodeError):
        return None


def parse_zk_url(url):
    # type: (str) -> Optional[Tuple[str, Set[Optional[str]], str]]
    """The login, the addresses of the servers, and the znode."""
    found = re.match(r"zk://(?:(.*)@)?([^/@]+)(/[^@]*)$", url.strip())
    if found is None:
        return None
    servers = {address_of(server.split(":")[0]) for server in found.group(2).split(",")}
    return found.group(1) or "", servers, found.group(3).rstrip("/")


def zk_url_refusals(running, wanted, compares_login=True):
    # type: (str, str, bool) -> Iterator[str]
    old, new = parse_zk_url(running), parse_zk_url(wanted)
    if old is None or new is None:
        yield "it does not use ZooKeeper now, and would lose its state; move it to ZooKeeper first"
        return
    if old[2] != new[2]:
        yield "its znode would change from %s to %s; set zkPath" % (old[2], new[2])
    if compares_login and old[0] != new[0]:
        yield "its login to ZooKeeper would change; set zkAuthentication to the one that it uses"
    if None in new[1]:
        yield "this host cannot resolve all names of ZooKeeper's members; set `fqdn` of their hosts"
    elif not old[1] & new[1] and not any(str(address).startswith("127.") for address in old[1]):
        yield "it would use a different ZooKeeper ensemble; set zooKeeper to the one that it uses"
