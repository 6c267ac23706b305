"""Finds the cluster's daemons among the running processes."""

import os
import re
from typing import Dict, List, Optional, Tuple

from programs.cli.adopt.host import Host  # noqa: F401
from programs.shared.process_info import ProcessInfo

KIND_OF_PROGRAM = {
    "mesos-master": "master",
    "mesos-slave": "agent",
    "mesos-agent": "agent",
    "marathon": "marathon",
    "metronome": "metronome",
}
JAVA_OPTIONS_WITH_VALUE = ("-cp", "-classpath", "--class-path", "--add-opens", "--add-exports", "--add-modules")
TASK_VARIABLES = ("MESOS_EXECUTOR_ID", "MESOS_TASK_ID", "MESOS_CONTAINER_NAME")
# The rows of /proc/PID/limits, in their order.
LIMITS = "cpu fsize data stack core rss nproc nofile memlock as locks sigpending msgqueue nice rtprio rttime".split()
# What the versions of systemd give to a service. It inherits all other limits, and these soft ones count as unset.
USUAL_LIMITS = {"core": ["0"], "nofile": ["1024"], "memlock": ["65536", "8388608"]}


class Process(ProcessInfo):
    def __init__(self, host, pid):
        # type: (Host, str) -> None
        ProcessInfo.__init__(self, "/proc/" + pid, host.text)
        self.host = host
        self.name = self.file("comm").strip()
        self.program = self.words[0]
        self.arguments = self.words[1:]
        self.java_options = None  # type: Optional[List[str]]
        self.class_path = []  # type: List[str]
        self.main_class = ""
        self.is_script = False
        if os.path.basename(self.program) == "java":
            self.split_java()
        elif os.path.basename(self.program)[:15] != self.name:
            self.split_script()

    def split_script(self):
        # type: () -> None
        """The kernel names a process after its script, but puts the interpreter first."""
        for index, word in enumerate(self.words[1:3], 1):
            if os.path.basename(word)[:15] == self.name:
                self.program, self.arguments, self.is_script = word, self.words[index + 1 :], True

    def split_java(self):
        # type: () -> None
        self.java_options, rest = [], list(self.arguments)
        while rest and not self.main_class:
            word = rest.pop(0)
            if word == "-jar" and rest:
                self.main_class = rest.pop(0)
                self.class_path = [self.main_class]
            elif word in JAVA_OPTIONS_WITH_VALUE[:3] and rest:
                self.class_path = rest.pop(0).split(":")
            elif word in JAVA_OPTIONS_WITH_VALUE and rest:
                self.java_options.append(word + "=" + rest.pop(0))
            elif word.startswith("-"):
                self.java_options.append(word)
            else:
                self.main_class = word
        self.arguments = rest

    def kind(self):
        # type: () -> Optional[str]
        if self.java_options is None:
            # libtool adds the prefix in a build tree.
            return KIND_OF_PROGRAM.get(re.sub("^lt-", "", os.path.basename(self.program)))
        main = os.path.basename(self.main_class)
        if re.match(r"org\.apache\.zookeeper\.server\.(quorum\.QuorumPeer|ZooKeeperServer)Main", main):
            return "zookeeper"
        if "metronome" in main or (main.startswith("play.") and "metronome" in ":".join(self.class_path)):
            return "metronome"
        pattern = r"(mesosphere\.marathon\.)?(marathon(-assembly|-runnable)?(-\d.*)?(\.jar)?|(?<=\.)Main)\Z"
        return "marathon" if re.match(pattern, main) else None

    def java_property(self, name):
        # type: (str) -> Optional[str]
        values = [option.partition("=")[2] for option in self.java_options or [] if option.startswith("-D%s=" % name)]
        return values[-1] if values else None

    def absolute(self, path):
        # type: (str) -> str
        return os.path.normpath(os.path.join(self.host.link(self.folder + "/cwd") or "/", path))

    def executable(self):
        # type: () -> str
        if self.program.startswith("/") or self.is_script:
            return self.absolute(self.program)
        return re.sub(r" \(deleted\)$", "", self.host.link(self.folder + "/exe") or self.program)

    def start_time(self):
        # type: () -> float
        ticks = self.start_ticks()
        boot = re.search(r"^btime (\d+)", self.host.text("/proc/stat"), re.M)
        return int(boot.group(1)) + float(ticks) / os.sysconf("SC_CLK_TCK") if boot and ticks is not None else float("inf")

    def limits(self, unit):
        # type: (str) -> Dict[str, str]
        """The limits that are unusual, or in the text of the unit, in the form of systemd: a number, `infinity`, or `soft:hard`."""

        def read(folder):
            # type: (str) -> Dict[str, Tuple[str, str]]
            text = self.host.text(folder + "/limits").replace("unlimited", "infinity")
            return dict(zip(LIMITS, re.findall(r"(?m)^Max \D+?\s(\d+|infinity)\s+(\d+|infinity)", text)))

        own, of_init = read(self.folder), read("/proc/1")
        return dict(
            (name, soft if soft == hard else soft + ":" + hard)
            for name, (soft, hard) in own.items()
            if "Limit" + name.upper() in unit
            or (soft not in USUAL_LIMITS[name] if name in USUAL_LIMITS else (soft, hard) != of_init.get(name))
        )

    def is_in_container(self):
        # type: () -> bool
        own, machine = self.host.stat(self.folder + "/root"), self.host.stat("/")
        return own is not None and machine is not None and (own.st_dev, own.st_ino) != (machine.st_dev, machine.st_ino)

    def is_task(self):
        # type: () -> bool
        return any(name in TASK_VARIABLES for name in self.environment())


def daemon_processes(host, processes):
    # type: (Host, Dict[str, Process]) -> List[Tuple[str, Process]]
    found = []
    for _, process in sorted(processes.items(), key=lambda item: int(item[0])):
        kind = process.kind()
        parent = processes.get(process.field("status", r"^PPid:\s*(\d+)"))
        # A daemon's child has the same arguments until it starts its own program.
        if kind is None or process.is_task() or (parent is not None and parent.words == process.words):
            continue
        if process.is_in_container():
            host.gaps.append("the %s runs in a container, which the library cannot take over" % kind)
        else:
            found.append((kind, process))
    # A start script can stay beside its daemon.
    programs = set(kind for kind, process in found if not process.is_script)
    return [(kind, process) for kind, process in found if not (process.is_script and kind in programs)]
