"""Finds agents that will get a new ID with their next configuration, which is the input `identity`.

Masters report an agent's registered port, domain, and attributes. Only the agent's flags distinguish configured from
auto-detected resources. An agent also counts if its flags cannot be read, or if earlier additive changes hide the original
registration.
"""

import json
from typing import Optional

from programs.api.aliases import Json
from programs.api.draining.agents import AgentQueryError, query_agent
from programs.api.masters.mesos_client import MesosClient, agent_address, listing
from programs.api.volumes.persistent_volumes import volumes_of
from programs.shared.agent_info import first_conflict, parse_resources, parse_value, registration_for, scalar_value


def listed_registration(agent):
    # type: (Json) -> Json
    """The parts of an agent's registration that masters report."""
    attributes = {
        name: scalar_value(raw) if isinstance(raw, (int, float)) else parse_value(raw)
        for name, raw in agent["attributes"].items()
    }
    # Before Mesos 1.2, only the PID contains the port.
    return {"port": str(agent.get("port", agent_address(agent)[1])), "domain": agent.get("domain"), "attributes": attributes}


def identity_of(params, agent):
    # type: (Json, Json) -> Json
    """The next settings of an agent. With `zoneAware`, they contain its zone."""
    if "zones" not in params:
        return params["identity"]
    zone = params["zones"].split(" ")[params["agents"].split().index(agent["hostname"])]
    return json.loads(json.dumps(params["identity"]).replace("<zone>", zone))


def check_volumes_stay(mesos, agent, work_dir):
    # type: (MesosClient, Json, str) -> None
    """Fails if the agent would leave persistent volumes behind, because its old work_dir has the only record of them."""
    volumes = volumes_of(agent)
    if not volumes:
        return
    try:
        current = query_agent(mesos, agent, "/flags")["flags"].get("work_dir")
    except AgentQueryError as error:
        mesos.fail("cannot determine whether %s keeps its persistent volumes: %s" % (agent["hostname"], error))
    if current != work_dir:
        mesos.fail(
            "cannot move %s to local disks, because it would lose the persistent volumes %s; "
            "remove instanceStore, and add a second pool for these disks" % (agent["hostname"], listing(volumes))
        )


def new_id_reason(mesos, agent, counts_doubts):
    # type: (MesosClient, Json, bool) -> Optional[str]
    identity = identity_of(mesos.params, agent)
    if "work_dir" in identity:
        check_volumes_stay(mesos, agent, identity["work_dir"])
    desired, additive = registration_for(identity), identity["additive"]
    reason = first_conflict(dict(desired, **listed_registration(agent)), desired, additive)
    if reason:
        return reason
    try:
        flags = query_agent(mesos, agent, "/flags")["flags"]
    except AgentQueryError as error:
        return "cannot determine which resources it auto-detected: %s" % error if counts_doubts else None
    if "work_dir" in identity and identity["work_dir"] != flags.get("work_dir"):
        return "work_dir %s -> %s" % (flags.get("work_dir"), identity["work_dir"])
    resources = parse_resources(flags.get("resources"), flags.get("default_role") or "*")
    reason = first_conflict(dict(desired, resources=resources), desired, additive)
    if not reason and counts_doubts and flags.get("reconfiguration_policy") == "additive" and not additive:
        return "cannot determine its additive changes since it registered"
    return reason
