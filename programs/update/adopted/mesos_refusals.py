"""Why a master or an agent cannot restart with the stack's flags."""

import glob
import json
import os
import re
from typing import Any, Callable, Dict, Iterator, List, Optional, Set, Tuple

from programs.shared.agent_info import first_conflict, registration_for
from programs.shared.daemon_settings import address_of_pid, read_credentials, without_scheme
from programs.shared.processes import Process, options_in, text_in
from programs.shared.work_dir import file_system_megabytes
from programs.update.adopted.staged import Staged, assignments_in
from programs.update.adopted.zk_url_refusals import address_of, zk_url_refusals
from programs.update.checks.check_errors import AccessDenied
from programs.update.checks.probes import Check, get_json, host_of

# A change locks clients out, or lets everyone in.
SWITCHES = [
    "authenticate_agents",
    "authenticate_frameworks",
    "authenticate_http_executors",
    "authenticate_http_frameworks",
    "authenticate_http_readonly",
    "authenticate_http_readwrite",
]
OLD_NAMES = {
    "authenticate": "authenticate_frameworks",
    "authenticate_slaves": "authenticate_agents",
    "authenticate_http": "authenticate_http_readwrite",
    "executor_secret_key": "jwt_secret_key",
}
OLD_ISOLATORS = {"process": ["posix/cpu", "posix/mem"], "cgroups": ["cgroups/cpu", "cgroups/mem"], "posix/disk": ["disk/du"]}
# The flags with a path that the checks compare or read.
PATH_FLAGS = ("credential", "credentials", "docker_socket", "http_credentials", "jwt_secret_key", "runtime_dir", "work_dir")
# With different values, an agent cannot recover its containers. These are Mesos' defaults.
RECOVERY_FLAGS = {
    "containerizers": "mesos",
    "isolation": "posix/cpu,posix/mem",
    "launcher": "linux",
    "cgroups_root": "mesos",
    "runtime_dir": "/var/run/mesos",
    "docker_socket": "/var/run/docker.sock",
    "recover": "reconnect",
    "reconfiguration_policy": "equal",
}


class Daemon(object):
    """The running flags of a master or an agent, and those of the stack."""

    def __init__(self, staged, process, service):
        # type: (Staged, Process, str) -> None
        self.staged = staged
        self.process = process
        self.service = service
        self.running = {OLD_NAMES.get(name, name): value for name, value in process.options("MESOS_").items()}
        for name, value in list(self.running.items()):
            scheme, path = "file://" if value.startswith("file://") else "", without_scheme(value)
            if path and (scheme or name in PATH_FLAGS):
                self.running[name] = scheme + absolute_path(process, path)
        files = staged.flag_files("/etc/" + service)
        self.wanted = options_in(staged.variables(service), "MESOS_")
        self.wanted.update({OLD_NAMES.get(name, name): value for name, value in files.items()})
        attributes = ["%s:%s" % (name[len("attributes/") :], files[name]) for name in files if name.startswith("attributes/")]
        self.wanted["attributes"] = ";".join(attributes)
        self.zk_url = self.values("zk" if service == "mesos-master" else "master")[1] or staged.text("/etc/mesos/zk") or ""

    def values(self, name, default=""):
        # type: (str, str) -> Tuple[str, str]
        """The running value and the wanted one."""
        return content_of_flag(self.running.get(name, default), text_in), content_of_flag(
            self.wanted.get(name, default), self.staged.text
        )

    def common_refusals(self):
        # type: () -> Iterator[str]
        program = self.process.mesos_program()
        prefixes = [self.staged.real_path(prefix) for prefix in re.findall(r"start-mesos (\S+)", self.staged.unit(self.service))]
        if program is not None and program.endswith(" (deleted)"):
            yield "its program was replaced after it started, so a restart would upgrade it; restart it first"
        elif program is not None and prefixes and os.path.dirname(program) not in (prefixes[0] + "/bin", prefixes[0] + "/sbin"):
            yield "it runs %s, and the stack would start the Mesos in %s; set packages to the running one" % (
                program,
                prefixes[0],
            )
        old, new = self.process.resolve(self.running.get("work_dir", "/tmp/mesos")), os.path.realpath(self.wanted["work_dir"])
        if old != new:
            yield "work_dir would change from %s to %s, without the data; set workDir" % (old, new)
        logs = assignments_in(self.staged.text("/etc/default/mesos"))["LOGS"]
        for folder in sorted(glob.glob(logs + "/*/"))[:1]:
            yield "the host would delete old files in %s as Mesos' logs; set logDir to a directory of its own" % folder
        for name in SWITCHES:
            before, after = (flags.get(name, "false") in ("", "true", "1") for flags in (self.running, self.wanted))
            if before != after:
                yield "%s would be turned %s; keep it for the first apply" % (name, "on" if after else "off")
        if "acls" in self.running and "acls" not in self.wanted:
            yield "it would lose its ACLs; set acls"
        for name in ("credentials", "credential", "http_credentials"):
            had = logins_in(self.running.get(name, ""), text_in)
            lost = had - logins_in(self.wanted.get(name, ""), self.staged.text)
            if lost:
                yield "%s would lose or change the secret of %s; keep the file as a flag" % (name, ", ".join(sorted(dict(lost))))


def absolute_path(process, path):
    # type: (Process, str) -> str
    """The path that `adopt` writes. It keeps symbolic links, unless `..` can follow one."""
    if path.startswith("/"):
        return path
    return process.resolve(path) if ".." in path.split("/") else os.path.normpath(os.path.join(process.resolve("."), path))


def content_of_flag(value, read):
    # type: (str, Callable[[str], Optional[str]]) -> str
    return (read(without_scheme(value)) or "").strip() if value.startswith("file://") else value


def logins_in(path, read):
    # type: (str, Callable[[str], Optional[str]]) -> Set[Tuple[str, str]]
    return set(read_credentials(read(without_scheme(path)) or "")[1])


def master_refusals(staged, process, check):
    # type: (Staged, Process, Check) -> List[str]
    master = Daemon(staged, process, check["service"])
    refusals = list(master.common_refusals()) + list(zk_url_refusals(master.values("zk")[0], master.zk_url))
    if int(master.running.get("quorum", "1")) > check["quorum"]:
        refusals.append(
            "its quorum is %s, which the stack's masters would lose in a restart; add the missing masters, or lower it to %d first"
            % (master.running["quorum"], check["quorum"])
        )
    for name in [host_of(url) for url in check["others"] if address_of(host_of(url)) is None]:
        refusals.append("this host cannot resolve the master %s; correct that, or set `fqdn` of its host" % name)
    # The steps of an apply verify the masters if they have an authority.
    if "authority" in check.get("tls", {}) and not check["tls"]["verify"]:
        get_json(dict(check, tls=dict(check["tls"], verify=True)), check["url"], "/version")
    if len(set(master.values("registry", "replicated_log"))) > 1:
        refusals.append("its registry would change; keep it for the first apply")
    return refusals


def registrations(agent):
    # type: (Daemon) -> List[Dict[str, Any]]
    """The running one and the wanted one."""
    found = []
    for side, flags in enumerate((agent.running, agent.wanted)):
        values = {name: agent.values(name)[side] for name in ("resources", "domain", "default_role", "attributes")}
        attributes = dict(item.partition(":")[::2] for item in values["attributes"].replace("\n", ";").split(";") if item)
        port = flags.get("advertise_port") or flags.get("port") or "5051"
        found.append(registration_for(dict(values, attributes=attributes, port=port)))
    return found


def agent_state(staged, agent, check):
    # type: (Staged, Daemon, Check) -> Dict[str, Any]
    """Raises AccessDenied if none of the agent's logins can read it."""
    for principal, secret in sorted(logins_in(agent.running.get("http_credentials", ""), text_in)):
        staged.write("login.json", json.dumps({"principal": principal, "secret": secret}))
        try:
            return get_json(dict(check, credential=staged.folder + "/login.json"), check["url"], "/state")
        except AccessDenied:
            continue
    return get_json(check, check["url"], "/state")


def fragile_frameworks(state, work_dir):
    # type: (Dict[str, Any], str) -> List[str]
    """The frameworks whose tasks end with the agent. ACLs can hide some in the state, but not their executors' variables."""
    found = {
        each["id"]: each["name"]
        for each in state.get("frameworks", [])
        if each.get("executors") and each.get("checkpoint") is False
    }
    for variables in (Process(folder).environment() for folder in glob.glob("/proc/[0-9]*")):
        if variables.get("MESOS_CHECKPOINT") == "0" and variables.get("MESOS_DIRECTORY", "").startswith(work_dir + "/"):
            found.setdefault(variables.get("MESOS_FRAMEWORK_ID"), variables.get("MESOS_FRAMEWORK_ID"))
    return sorted(map(str, found.values()))


def has_resized_disk(state, registration, work_dir):
    # type: (Dict[str, Any], Dict[str, Any], str) -> bool
    """An agent without a configured disk offers the file system less 5 GB, or half of a small one."""
    is_detected = any(key[0] == "disk" and amount[0] == "detected" for key, amount in registration["resources"].items())
    size, offered = file_system_megabytes(work_dir), state.get("resources", {}).get("disk")
    return is_detected and offered is not None and abs(offered - (size - 5120 if size >= 10240 else size // 2)) > 1


def keeps_containers(before, after):
    # type: (str, str) -> bool
    """Compares two lists. The POSIX isolators only measure, so an agent can gain them."""
    old, new = ({name for word in each.split(",") for name in OLD_ISOLATORS.get(word, [word])} for each in (before, after))
    return old <= new <= old | set(OLD_ISOLATORS["process"])


def announced_address(flags, variables):
    # type: (Dict[str, str], Dict[str, str]) -> str
    given = [flags.get("advertise_ip"), variables.get("LIBPROCESS_ADVERTISE_IP"), flags.get("ip"), variables.get("LIBPROCESS_IP")]
    return next((each for each in given if each), flags.get("ip_discovery_command", "the address of its name"))


def agent_refusals(staged, process, check):
    # type: (Staged, Process, Check) -> List[str]
    agent = Daemon(staged, process, check["service"])
    refusals = list(agent.common_refusals())
    master = agent.values("master")[0]
    if master.startswith("zk://"):
        refusals += zk_url_refusals(master, agent.zk_url, compares_login=False)
    state = agent_state(staged, agent, check)
    hostname = state.get("hostname", agent.running.get("hostname"))
    if hostname not in (None, check["hostname"]):
        refusals.append(
            "it would get a new ID, because its hostname would become %s; set `fqdn` of the host to %s"
            % (check["hostname"], hostname)
        )
    # Masters shut down an agent that returns from a different address.
    address, wanted = address_of_pid(state.get("pid", "")), announced_address(agent.wanted, staged.variables(agent.service))
    if address not in ("", wanted) and wanted != announced_address(agent.running, process.environment()):
        refusals.append(
            "it would lose its tasks, because its address would change from %s to %s; correct `address` of the host"
            % (address, wanted)
        )
    names = [item.partition(":")[0] for item in re.split(r"[;\n]", agent.values("attributes")[0]) if item]
    for name in sorted({each for each in names if names.count(each) > 1}):
        refusals.append(
            "it has the attribute %s twice, which the stack cannot describe; restart it with a new ID and one value first" % name
        )
    old, new = registrations(agent)
    conflict = first_conflict(old, new, False)
    if conflict:
        refusals.append("it would get a new ID (%s); use the running value" % conflict)
    work_dir = agent.running.get("work_dir", "/tmp/mesos").rstrip("/")
    if has_resized_disk(state, old, work_dir):
        refusals.append("it would get a new ID, because its file system has changed its size; restart it with a new ID first")
    for name, default in sorted(RECOVERY_FLAGS.items()):
        before, after = agent.running.get(name, default), agent.wanted.get(name, default)
        if not keeps_containers(before, after):
            refusals.append(
                "%s would change from %s to %s, which can end its tasks; use the running value" % (name, before, after)
            )
    key = agent.running.get("jwt_secret_key")
    if key is not None and without_scheme(key) != without_scheme(agent.wanted.get("jwt_secret_key", "")):
        refusals.append("it would reject the tokens of running executors; set flags.jwtSecretKey to %s" % key)
    fragile = fragile_frameworks(state, work_dir)
    if fragile:
        refusals.append(
            "a restart would end the tasks of %s, which have no checkpoints; move or end them first" % ", ".join(fragile)
        )
    return refusals
