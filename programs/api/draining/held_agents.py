"""The record of the agents that operators have drained. Each master has its own, with an entry for each host name.

The masters know such a drain only by the agent's ID, so they forget it when the agent gets a new one. An entry has these fields:

- `by` and `time`: the operator who ran the command `drain`
- `id` and `address`: the agent for which Mesos has confirmed the drain
- `updating`: set from the start to the end of a step that can give the agent a new ID. Only such a step renews the drain
"""

from typing import List

from programs.api.aliases import Json
from programs.api.draining.agents import drain_state
from programs.api.masters.mesos_client import agent_address
from programs.api.records import locked_record
from programs.shared.operator_drains import held_record_path, is_held


def confirmation_of(agent):
    # type: (Json) -> Json
    return {"id": agent["id"], "address": agent_address(agent)[0]}


def has_lost_drain(agent, entry):
    # type: (Json, Json) -> bool
    """A new machine can reuse the host name of a removed one, but it has a different address."""
    return "updating" in entry and entry["address"] == agent_address(agent)[0] and entry["id"] != agent["id"]


def begin_update(hostnames, agents):
    # type: (List[str], List[Json]) -> None
    """Also adds the agents that were drained through the API, and removes those that were reactivated that way."""
    with locked_record(held_record_path()) as record:
        for agent in agents:
            name = agent["hostname"]
            if is_held(agent):
                record.setdefault(name, {}).update(confirmation_of(agent))
            elif (agent["active"] or drain_state(agent)) and not has_lost_drain(agent, record.get(name, {})):
                record.pop(name, None)
        # That includes agents which the masters no longer list.
        for name in hostnames:
            if "id" in record.get(name, {}):
                record[name]["updating"] = True


def confirm_drains(agents):
    # type: (List[Json]) -> None
    """The command confirms its entries only at its end, when the masters no longer list an agent that was powered off."""
    with locked_record(held_record_path()) as record:
        for agent in agents:
            record.get(agent["hostname"], {}).update(confirmation_of(agent))


def lost_their_drain(agents):
    # type: (List[Json]) -> List[Json]
    """The agents that are active only because the update has given them a new ID."""
    with locked_record(held_record_path()) as record:
        return [agent for agent in agents if agent["active"] and has_lost_drain(agent, record.get(agent["hostname"], {}))]


def end_update(agents):
    # type: (List[Json]) -> None
    with locked_record(held_record_path()) as record:
        for agent in agents:
            if agent["hostname"] in record and is_held(agent):
                record[agent["hostname"]].update(confirmation_of(agent))
            record.get(agent["hostname"], {}).pop("updating", None)


def forget_held(hostnames):
    # type: (List[str]) -> None
    with locked_record(held_record_path()) as record:
        for name in hostnames:
            record.pop(name, None)
