"""The health of Mesos masters and agents, and safe changes of the masters."""

import glob
import json
import os
import re
import socket
from typing import Any, Dict, List

from programs.shared.operator_drains import is_held
from programs.shared.processes import Process, link_target, listeners
from programs.shared.work_dir import IDENTITY_RECORD, file_system_megabytes
from programs.update.checks.check_errors import AccessDenied, CheckError, NotServing, PermanentError
from programs.update.checks.probes import Check, get_json, host_of, port_of, port_state, probe_url
from programs.update.checks.service import Service

# cli/health/problems.ts recognizes the problem by the same words.
REGISTRAR_ABORTED = re.compile(b"E[^]]*] Registrar aborting: ")


def leader_known_to(check, url, names):
    # type: (Check, str, List[str]) -> str
    summary, response = probe_url(check, url, "/redirect")
    found = re.match(r"(?i)(?:https?:)?//([^/:\s]+):(\d+)", response.headers.get("location", ""))
    if not found:
        raise CheckError(summary)
    if found.group(1) not in names:
        raise CheckError("%s to %s, which is not a configured master" % (summary, found.group(1)))
    return "%s://%s:%s" % (url.split(":")[0], found.group(1), found.group(2))


def leading_master(check, urls):
    # type: (Check, List[str]) -> str
    """Finds the URL of the leader through any master. If all fail, the error is the last one's."""
    names = check.get("names") or [host_of(url) for url in urls]
    for url in urls[:-1]:
        try:
            return leader_known_to(check, url, names)
        except CheckError:
            continue
    return leader_known_to(check, urls[-1], names)


def inactive_agents(agents, master, hostnames):
    # type: (List[Dict[str, Any]], str, List[str]) -> List[str]
    """Returns a message for each agent that the master does not list as active."""
    known = set(agent["hostname"] for agent in agents)
    active = set(agent["hostname"] for agent in agents if agent["active"])
    return [
        "%s is %s %s" % (name, "inactive on" if name in known else "not registered with", master)
        for name in hostnames
        if name not in active
    ]


def has_aborted_registrar(process):
    # type: (Process) -> bool
    """After one failed write, a leader refuses all others. No metric and no reading call shows that, but its log of errors does.

    The open file belongs to the running process, and stays readable after its deletion.
    """
    files = [path for path in glob.glob(process.folder + "/fd/*") if ".log.ERROR." in link_target(path)]
    for path in files:
        with open(path, "rb") as log:
            if any(REGISTRAR_ABORTED.match(line) for line in log):
                return True
    return False


def answers_at(process, host):
    # type: (Process, str) -> bool
    """A second master on the machine can use the same port at a different address."""
    flags = process.options("MESOS_")
    return flags.get("hostname") == host or flags.get("ip") in (None, "0.0.0.0", socket.gethostbyname(host))


class MasterService(Service):
    def recovered(self, url):
        # type: (str) -> None
        path, name = "/metrics/snapshot", "registrar/log/recovered"
        value = get_json(self.check, url, path).get(name)
        if value != 1:
            raise NotServing("GET %s%s: %s is %s" % (url, path, name, json.dumps(value)))

    def is_elected(self, url):
        # type: (str) -> bool
        return get_json(self.check, url, "/metrics/snapshot").get("master/elected") == 1

    def leader(self):
        # type: () -> str
        url = leading_master(self.check, [self.check["url"]] + self.others)
        get_json(self.check, url, "/api/v1", '{"type":"GET_HEALTH"}')
        return url

    def serves(self):
        # type: () -> None
        self.recovered(self.check["url"])

    def leads(self):
        # type: () -> bool
        return self.is_elected(self.check["url"])

    def port_state_of(self, member):
        # type: (str) -> str
        return port_state(host_of(member), port_of(member))

    def role_of(self, member):
        # type: (str) -> str
        self.recovered(member)
        return "leader" if self.is_elected(member) else "follower"

    def is_stuck(self):
        # type: () -> bool
        """Whether only a restart can repair it. Its replica still votes, so that restart needs the quorum of the others."""
        url = self.check["url"]
        return any(has_aborted_registrar(process) and answers_at(process, host_of(url)) for process in listeners(port_of(url)))

    def check_can_write(self):
        # type: () -> None
        if self.is_stuck():
            raise PermanentError("it leads, but cannot write its registry until it restarts (Registrar aborting)")

    def healthy(self):
        # type: () -> None
        self.active()
        self.serves()
        self.check_can_write()
        self.leader()

    def ready(self):
        # type: () -> None
        self.active()
        for url in [self.check["url"]] + self.others:
            self.recovered(url)
        self.check_can_write()
        self.leader()

    def check_can_restart(self):
        # type: () -> None
        self.check_quorum(self.recovered, "masters", ["has recovered", "have recovered"])
        if self.others:
            self.leader()

    def change(self, before):
        # type: (Check) -> None
        """Old and new masters all hold replicas of the log during a change."""
        quorum = min(before["quorum"], self.check["quorum"])
        members = sorted(set(before["members"]) | set(self.check["members"]))
        if len(members) > 2 * quorum - 1:
            raise PermanentError(
                "a quorum of %d allows at most %d old and new masters together, got %d: %s; "
                "change `quorum` and the masters in separate applies" % (quorum, 2 * quorum - 1, len(members), ", ".join(members))
            )
        for url in self.removed(before):
            if not self.is_gone(url):
                raise CheckError("%s was removed from the masters but is still running; stop its Mesos master" % url)

    def check_agents(self, hostnames):
        # type: (List[str]) -> None
        master = self.leader()
        agents = get_json(self.check, master, "/slaves")["slaves"]
        held = set(agent["hostname"] for agent in agents if is_held(agent))
        missing = inactive_agents(agents, master, [name for name in hostnames if name not in held])
        if missing:
            raise CheckError("%d of %d agents: %s" % (len(missing), len(hostnames), "; ".join(missing[:10])))


class AgentService(Service):
    def healthy(self):
        # type: () -> None
        self.active()
        summary, response = probe_url(self.check, self.check["url"], "/health")
        if response.status != 200:
            raise CheckError(summary)
        if not self.is_confirmed_by_master():
            self.check_uptime()

    def is_confirmed_by_master(self):
        # type: () -> bool
        """Whether the leader lists the agent as active. Returns False if the leader cannot tell, and fails if it denies that."""
        if not self.check["masters"]:
            return False
        name = self.check["hostname"]
        master = leading_master(self.check, self.check["masters"])
        try:
            agents = get_json(self.check, master, "/slaves")["slaves"]
        except AccessDenied:
            # Agents cannot query masters that require authentication.
            return False
        missing = inactive_agents(agents, master, [name])
        # A drained agent that keeps its ID is reactivated only after this check.
        if missing and not any(agent["hostname"] == name and ("drain_info" in agent or is_held(agent)) for agent in agents):
            raise CheckError(missing[0])
        return not missing

    def check_can_restart(self):
        # type: () -> None
        """An agent that detects a different disk gets a new ID. Masters cannot see that, so the update has not drained it."""
        folder = self.check.get("detectedDisk")
        if folder is None or not os.path.exists(os.path.join(folder, IDENTITY_RECORD)):
            return
        with open(os.path.join(folder, IDENTITY_RECORD)) as file:
            before = json.load(file).get("disk")
        now = file_system_megabytes(folder)
        # Mesos writes the sentinel when an executor has ended.
        runs = glob.glob(folder + "/meta/slaves/latest/frameworks/*/executors/*/runs/latest")
        if before not in (None, now) and not all(os.path.exists(run + "/executor.sentinel") for run in runs):
            raise CheckError(
                "its file system changed from %d MB to %d MB, so it would get a new ID and lose its tasks; "
                "run `npx --no-install mesos-constructs reboot %s`, which drains it first"
                % (before, now, self.check["hostname"].split(".")[0])
            )
