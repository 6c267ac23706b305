"""Reports the agents and the frameworks of the leading master. Besides those of the client, the input has these fields:

- `inspect`: whether to ask all agents for their disk and their certificate
- `checkpoints`: whether to list the frameworks whose tasks end when their agent restarts
- `new`: host names of new agents, separated by spaces. The master can take the old machine for connected, so the agents must
  confirm it
"""

import json
import re
import socket
import ssl
from typing import Any, Callable, Dict, List, Optional

from programs.api.aliases import Json
from programs.api.draining.agents import drain_state
from programs.api.masters.mesos_client import MesosClient, RetryableError, agent_address
from programs.api.volumes.persistent_volumes import application_of, disks_of, has_hidden_disk
from programs.cli.mesos_report import report_from_mesos
from programs.cli.report import MAX_REPORTED, in_parallel
from programs.shared.operator_drains import is_held


def ask_agent(mesos, agent, path):
    # type: (MesosClient, Json, str) -> Json
    return json.loads(mesos.send(agent["hostname"], agent_address(agent)[1], "GET", path, timeout=5, tls_error=RetryableError)[1])


def is_registered(mesos, agent):
    # type: (MesosClient, Json) -> bool
    return bool(ask_agent(mesos, agent, "/metrics/snapshot")["slave/registered"])


def disk_percent(mesos, agent):
    # type: (MesosClient, Json) -> Optional[int]
    """Agents have no metric for the file system of their work_dir, but log its usage every minute."""
    path = "/files/read?path=/slave/log&offset=%d"
    size = ask_agent(mesos, agent, path % -1)["offset"]
    for start, length in [(size - 4096, 4096)] + [(size - 60000 * count, 60100) for count in range(1, 9)]:
        text = ask_agent(mesos, agent, path % max(start, 0) + "&length=%d" % length)["data"]
        found = re.findall(r"Current disk usage ([\d.]+)%", text)
        if found:
            return int(float(found[-1]))
        if start <= 0:
            break
    return None


def certificate_expiry(mesos, agent):
    # type: (Any, Json) -> int
    host = agent["hostname"]
    connection = mesos.context.wrap_socket(socket.create_connection((host, agent_address(agent)[1]), 5), server_hostname=host)
    try:
        return ssl.cert_time_to_seconds(connection.getpeercert()["notAfter"])
    finally:
        connection.close()


def without_checkpoints(mesos):
    # type: (MesosClient) -> List[str]
    """The names of such frameworks that use resources. /state-summary lacks this setting, and /frameworks has every task."""
    frameworks = mesos.call_leader("POST", "/api/v1", {"type": "GET_FRAMEWORKS"})["get_frameworks"].get("frameworks", [])
    busy = [each["framework_info"] for each in frameworks if each.get("allocated_resources")]
    return sorted({info["name"] for info in busy if not info.get("checkpoint")})[:MAX_REPORTED]


def agent_state(agent):
    # type: (Json) -> str
    if agent["active"]:
        return "active"
    return {"DRAINING": "draining", "DRAINED": "drained"}.get(drain_state(agent) or "", "inactive")


def persistent_volumes(agents):
    # type: (Dict[str, Json]) -> Json
    """The fields `volumes` and `hiddenVolumes`, unless they are empty."""
    volumes = {
        name: [
            {"id": disk["persistence"]["id"], "application": application_of(disk), "hasOwnDisk": "source" in disk}
            for disk in disks_of(agent)
        ]
        for name, agent in agents.items()
        if disks_of(agent)
    }
    hidden = sorted(name for name, agent in agents.items() if has_hidden_disk(agent))
    return {field: value for field, value in [("volumes", volumes), ("hiddenVolumes", hidden)] if value}


def attributes_of(agent):
    # type: (Json) -> Dict[str, str]
    """The values that Marathon's constraints compare. It writes numbers with at most three decimals."""
    attributes = {
        name: ("%.3f" % value).rstrip("0").rstrip(".") if isinstance(value, (int, float)) else value
        for name, value in agent.get("attributes", {}).items()
    }
    domain = agent.get("domain", {}).get("fault_domain", {})
    attributes.update({"@" + part: domain[part]["name"] for part in ("region", "zone") if part in domain})
    return attributes


def mesos_status(mesos):
    # type: (MesosClient) -> Json
    params = mesos.params
    answer = mesos.call_leader("GET", "/slaves")
    # The last entry of a host counts. It can have an old ID too.
    listed = sorted(answer["slaves"], key=lambda agent: agent["active"])
    agents = {agent["hostname"]: agent for agent in listed}
    frameworks = mesos.call_leader("GET", "/state-summary").get("frameworks", [])[:MAX_REPORTED]

    def from_agents(question, names):
        # type: (Callable[[MesosClient, Json], Any], List[str]) -> Dict[str, Any]
        return in_parallel(lambda name: question(mesos, agents[name]), [name for name in names if name in agents], 30)

    new = params["new"].split()
    registered = from_agents(is_registered, new)
    for name in new:
        if not registered.get(name):
            agents.pop(name, None)
    inspected = [name for name in agents if params["inspect"] and agent_state(agents[name]) != "inactive"]
    disks = from_agents(disk_percent, inspected)
    # Python shows only verified certificates, and adopted clusters can lack an authority.
    verifies = mesos.context is not None and mesos.context.verify_mode != ssl.CERT_NONE
    certificates = from_agents(certificate_expiry, inspected if verifies else [])
    status = {
        "agents": {name: agent_state(agent) for name, agent in agents.items()},
        "attributes": [attributes_of(agents[name]) for name in sorted(agents) if agents[name]["active"]],
        "held": [name for name, agent in agents.items() if is_held(agent)],
        "awaited": sorted({agent["hostname"] for agent in answer.get("recovered_slaves", [])} - set(agents)),
        "frameworks": [
            {"name": each["name"], "id": each["id"], "connected": each.get("connected", each["active"])} for each in frameworks
        ],
        "disks": sorted([pair for pair in disks.items() if pair[1] is not None], key=lambda pair: -pair[1])[:MAX_REPORTED],
        "certificates": sorted(certificates.items(), key=lambda pair: pair[1])[:MAX_REPORTED],
        "silent": len([name for name in inspected if name not in disks or (verifies and name not in certificates)]),
    }  # type: Json
    status.update(persistent_volumes(agents))
    if params["checkpoints"]:
        status["withoutCheckpoints"] = without_checkpoints(mesos)
    return status


def main():
    # type: () -> None
    report_from_mesos(mesos_status)


if __name__ == "__main__":
    main()
