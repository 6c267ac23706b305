"""The agents, frameworks, weights, and quotas that the leading master knows."""

import json
from typing import Any, Dict, List, Optional

from programs.cli.adopt.daemon import Daemon  # noqa: F401
from programs.cli.adopt.local_api import LocalApi, Unreadable  # noqa: F401
from programs.cli.adopt.znodes import Znodes  # noqa: F401
from programs.shared.daemon_settings import ZooKeeperUrl, address_of_pid, as_list


def sees_everything(acls, action, principal):
    # type: (Dict[str, Any], str, Optional[str]) -> bool
    """Mesos answers with status 200, and leaves out what its ACLs hide. The first entry that matches decides."""
    for entry in as_list(acls.get(action, [])):
        subject = entry.get("principals", {})
        if subject.get("type") in ("ANY", "NONE") or principal in as_list(subject.get("values", [])):
            kinds = [part.get("type") for name, part in entry.items() if name != "principals"]
            if subject.get("type") == "NONE" or "NONE" in kinds:
                return False
            if "ANY" in kinds:
                return True
    return acls.get("permissive", True) not in (False, "false")


def read_leader(daemon, api):
    # type: (Daemon, LocalApi) -> None
    """Does nothing on a standby."""
    try:
        acls = json.loads(daemon.value("acls", "{}"))
    except ValueError:
        acls = {}

    def read(subject, action, default, path, call=None):
        # type: (str, str, Any, str, Optional[str]) -> Any
        api.logins.sort(key=lambda login: not sees_everything(acls, action, login[0]))
        try:
            answer = api.read(path, call)
        except Unreadable as error:
            daemon.host.gaps.append("cannot read the %s: %s" % (subject, error))
            return default
        if not sees_everything(acls, action, api.principal):
            daemon.host.gaps.append(
                "the ACLs can hide some %s from every login on this machine; allow %s for one principal of the masters' credentials"
                % (subject, action)
            )
        return answer

    try:
        # A leader that has not recovered answers the other requests with empty lists.
        api.read("/api/v1", "GET_HEALTH")
    except Unreadable as error:
        if error.status == 307:
            return
        if error.status not in (401, 403, 404):
            raise
    try:
        api.logins.sort(key=lambda login: not sees_everything(acls, "view_roles", login[0]))
        agents = api.read("/slaves")
    except Unreadable as error:
        if error.status == 307:
            return
        raise
    frameworks = read("frameworks", "view_frameworks", {}, "/frameworks").get("frameworks", [])
    weights = read("weights and reservations", "view_roles", [], "/weights")
    quotas = read("quotas", "get_quotas", {}, "/api/v1", "GET_QUOTA").get("get_quota", {}).get("status", {})
    try:
        schedule = api.read_if_present("/maintenance/schedule", {})
    except Unreadable as error:
        schedule = {}
        daemon.host.notes.append("the maintenance schedule is unknown, because %s; check that it has no windows" % error)
    state = {
        "agents": [agent_summary(agent) for agent in agents.get("slaves", []) + agents.get("recovered_slaves", [])],
        "frameworks": [framework_summary(framework) for framework in frameworks],
        "weights": dict((each["role"], each["weight"]) for each in weights if each["weight"] != 1),
        "quotas": quota_summaries(quotas),
        "maintenanceWindows": schedule.get("windows", []),
    }
    daemon.results["mesos"] = daemon.hider.document(state)
    note_lost_agents(daemon, api)
    follow_frameworks(daemon, frameworks)


def note_lost_agents(daemon, api):
    # type: (Daemon, LocalApi) -> None
    """The master keeps only the IDs of agents that it cannot reach."""
    try:
        count = api.read("/metrics/snapshot?timeout=5secs").get("master/slaves_unreachable", 0)
    except Unreadable:
        return
    if count:
        daemon.host.notes.append(
            "the master has lost %d agents, and no longer knows their addresses; add those that still exist to the project"
            % count
        )


def agent_summary(agent):
    # type: (Dict[str, Any]) -> Dict[str, Any]
    reserved = [each for _, resources in sorted(agent.get("reserved_resources_full", {}).items()) for each in resources]
    return {
        "id": agent["id"],
        "hostname": agent["hostname"],
        "address": address_of_pid(agent.get("pid", "")),
        "port": agent.get("port") or int(agent["pid"].rpartition(":")[2]),
        "isActive": agent.get("active", False),
        "version": agent.get("version"),
        "resources": agent.get("resources", {}),
        "attributes": agent.get("attributes", {}),
        "reservations": [each for each in reserved if is_dynamic(each)],
    }


def is_dynamic(resource):
    # type: (Dict[str, Any]) -> bool
    kinds = [each.get("type") for each in resource.get("reservations", [])]
    return "DYNAMIC" in kinds or "reservation" in resource or "persistence" in resource.get("disk", {})


def framework_summary(framework):
    # type: (Dict[str, Any]) -> Dict[str, Any]
    return {
        "id": framework["id"],
        "name": framework.get("name", ""),
        "hostname": framework.get("hostname", ""),
        "roles": framework.get("roles") or [framework.get("role", "*")],
        "principal": framework.get("principal") or None,
        "user": framework.get("user", ""),
        "isActive": framework.get("active", False),
        "checkpoint": framework.get("checkpoint", False),
    }


def quota_summaries(status):
    # type: (Dict[str, Any]) -> List[Dict[str, Any]]
    quotas = {}
    for info in status.get("infos", []):
        guarantees = dict((each["name"], each["scalar"]["value"]) for each in info.get("guarantee", []))
        quotas[info["role"]] = {"role": info["role"], "guarantees": guarantees, "limits": {}}
    # Since Mesos 1.9, `infos` repeats only a part of `configs`.
    for config in status.get("configs", []):
        quotas[config["role"]] = {"role": config["role"]}
        for part in ("guarantees", "limits"):
            quotas[config["role"]][part] = dict((name, each.get("value", 0)) for name, each in config.get(part, {}).items())
    return [quotas[role] for role in sorted(quotas)]


def follow_frameworks(daemon, frameworks):
    # type: (Daemon, List[Dict[str, Any]]) -> None
    """Other frameworks can run anywhere, even on a laptop. The command does not log in there."""
    active = [framework for framework in frameworks if framework.get("active")]

    def follow(framework, kind):
        # type: (Dict[str, Any], str) -> None
        address = address_of_pid(framework.get("pid", "")) or None
        daemon.peers.append({"kind": kind, "name": framework.get("hostname"), "address": address, "mayBeTask": True})

    for framework in active:
        for kind in ("marathon", "metronome"):
            if framework.get("name", "").lower().startswith(kind):
                follow(framework, kind)

    def read(znodes):
        # type: (Znodes) -> None
        # A framework with a different name still takes part in an election.
        for path, hosts in znodes.at_top(znodes.candidates):
            for framework in active:
                if framework.get("hostname") in hosts:
                    follow(framework, "metronome" if "metronome" in path else "marathon")

    url = ZooKeeperUrl(daemon.value("zk"))
    if url.servers:
        daemon.ask_zookeeper(url, "the frameworks", read)
