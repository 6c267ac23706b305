"""The services of systemd, upstart, and System V, read from their files."""

import os
import re
from typing import List, Optional, Tuple

from programs.cli.adopt.host import Host  # noqa: F401
from programs.cli.adopt.processes import Process  # noqa: F401
from programs.cli.adopt.variables import ASSIGNMENT, COMPUTED, Variables, unit_words  # noqa: F401

USUAL_UNITS = {
    "zookeeper": ("zookeeper", "zookeeper-server"),
    "master": ("mesos-master",),
    "agent": ("mesos-slave", "mesos-agent"),
    "marathon": ("marathon",),
    "metronome": ("metronome",),
}
# In the order of precedence.
UNIT_FOLDERS = ("/etc/systemd/system", "/run/systemd/system", "/lib/systemd/system", "/usr/lib/systemd/system")


def init_system(host):
    # type: (Host) -> str
    if host.is_folder("/run/systemd/system"):
        return "systemd"
    return "upstart" if host.is_file("/sbin/initctl") else "other"


def manager_variables(host):
    # type: (Host) -> List[str]
    """What systemd gives to every service, as NAME=VALUE."""
    text = "\n".join(map(host.text, ["/etc/systemd/system.conf"] + host.files("/etc/systemd/system.conf.d", ".conf")))
    return [word for line in re.findall("(?m)^DefaultEnvironment=(.*)", text) for word in unit_words(line)]


def without_comments(text):
    # type: (str) -> str
    return "".join(line + "\n" for line in text.split("\n") if line.strip() and line.strip()[0] not in "#;")


class Unit(object):
    """`paths` is empty if the machine has no such service."""

    def __init__(self, host, name):
        # type: (Host, str) -> None
        self.host = host
        self.name = name
        self.paths = []  # type: List[str]
        self.is_enabled = False
        init = init_system(host)
        if init == "systemd":
            self.find_for_systemd()
        elif init == "upstart" and host.is_file("/etc/init/%s.conf" % name):
            self.paths = [path for path in ("/etc/init/%s.conf" % name, "/etc/init/%s.override" % name) if host.is_file(path)]
            self.is_enabled = re.search(r"(?m)^\s*manual\s*$", self.text()) is None
        if not self.paths and host.is_file("/etc/init.d/" + name):
            self.paths = ["/etc/init.d/" + name]
            links = [link for level in "2345" for link in host.names("/etc/rc%s.d" % level)]
            self.is_enabled = any(link[0] == "S" and link[3:] == name for link in links)
        if host.link("/etc/systemd/system/%s.service" % name) == "/dev/null":
            self.is_enabled = False

    def find_for_systemd(self):
        # type: () -> None
        host, service = self.host, self.name + ".service"
        names = (service, re.sub("@.*", "@.service", service))
        mains = [folder + "/" + name for name in names for folder in UNIT_FOLDERS if host.is_file(folder + "/" + name)]
        if mains:
            additions = [path for folder in reversed(UNIT_FOLDERS) for path in host.files("%s/%s.d" % (folder, service), ".conf")]
            by_name = dict((os.path.basename(path), path) for path in additions)
            self.paths = mains[:1] + [by_name[name] for name in sorted(by_name)]
            targets = [name for name in host.names(UNIT_FOLDERS[0]) if name.endswith((".wants", ".requires"))]
            self.is_enabled = any(service in host.names(UNIT_FOLDERS[0] + "/" + target) for target in targets)

    def text(self):
        # type: () -> str
        return "".join(without_comments(self.host.text(path)) for path in self.paths)

    def lines(self, *starts):
        # type: (str) -> List[Tuple[str, str]]
        """The rest and the file of each line with one of these starts. An empty line resets the list, as in systemd."""
        found = []  # type: List[Tuple[str, str]]
        for path in self.paths:
            text = without_comments(self.host.text(path)).replace("\\\n", " ")
            for rest in re.findall(r"(?m)^[ \t]*(?:%s)(.*)" % "|".join(starts), text):
                found = found + [(rest.strip(), path)] if rest.strip() else []
        return found

    def start(self, variables):
        # type: (Variables) -> Tuple[List[str], str]
        """Sets the unit's variables. Returns its command, and the file that has the command."""
        for line, path in self.lines(r"Environment[ \t]*=", "env "):
            for match in map(ASSIGNMENT.match, unit_words(line)):
                if match:
                    variables.assign(match.group(1), match.group(2), path)
        for line, _ in self.lines(r"EnvironmentFile[ \t]*="):
            variables.read_for_systemd(line.lstrip("-"))
        # The script of an upstart job or of System V can do anything before it starts the daemon.
        if self.paths[0].startswith("/etc/init.d/") or re.search(r"(?m)^\s*script\s*$", self.text()):
            variables.is_complete = False
        line, path = (self.lines(r"ExecStart[ \t]*=", "exec ") or [("", self.paths[0])])[-1]
        words = []  # type: List[str]
        for word in unit_words(line.lstrip("-+!")):
            if re.match(r"\$\w+\Z", word):
                words += unit_words(variables.value(word[1:]).replace("%", "%%"))
            else:
                words.append(re.sub(r"\$\{(\w+)\}", lambda match: variables.value(match.group(1), COMPUTED), word))
        return words, path


def usual_units(host, kind):
    # type: (Host, str) -> List[Unit]
    return [unit for unit in (Unit(host, name) for name in USUAL_UNITS[kind]) if unit.paths]


def unit_of(host, kind, process):
    # type: (Host, str, Process) -> Optional[Unit]
    if init_system(host) != "systemd":
        job = Unit(host, process.environment().get("UPSTART_JOB", ""))
        return job if job.paths else next(iter(usual_units(host, kind)), None)
    unit = Unit(host, process.field("cgroup", r"^(?:0:|\d+:name=systemd):.*/([^/\n]+)\.service(?:/.*)?$"))
    # A daemon that somebody has started by hand can be in the unit of sshd, of cron, or of the user's session.
    word = "mesos" if kind in ("master", "agent") else kind
    is_own = word in unit.name or any(word in line or "zkServer" in line for line, _ in unit.lines("ExecStart="))
    return unit if unit.paths and is_own else None
