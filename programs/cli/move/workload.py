"""Reports what the masters know about the old `agents`, and where each framework's scheduler runs."""

from typing import List

from programs.api.agents import agents_named, drain_state, has_tasks
from programs.api.aliases import Json
from programs.api.marathon_tasks import applications_in
from programs.api.mesos_client import MesosClient, listing
from programs.cli.mesos_report import report_from_mesos
from programs.cli.report import MAX_REPORTED
from programs.shared.daemon_settings import address_of_pid


def volumes_of(agent):
    # type: (Json) -> List[str]
    resources = [each for listed in agent.get("reserved_resources_full", {}).values() for each in listed]
    return sorted(each["disk"]["persistence"]["id"] for each in resources if "persistence" in each.get("disk", {}))


def has_hidden_disk(agent):
    # type: (Json) -> bool
    """Whether some disk is reserved for a role that the caller may not view. Mesos omits such reservations without an error."""
    if "unreserved_resources" not in agent:
        return False
    visible = [agent["unreserved_resources"]] + list(agent.get("reserved_resources", {}).values())
    return bool(agent.get("resources", {}).get("disk", 0) - sum(each.get("disk", 0) for each in visible) >= 1)


def workload_of(mesos):
    # type: (MesosClient) -> Json
    listed, frameworks = mesos.call_leader("GET", "/slaves"), mesos.call_leader("GET", "/frameworks")
    agents = agents_named(mesos.params["agents"], listed["slaves"])
    hidden = sorted({agent["hostname"] for agent in agents if has_hidden_disk(agent)})
    if hidden:
        mesos.fail(
            "%s cannot see whether %s have persistent volumes; the masters' ACLs must allow it viewRoles for all roles"
            % (mesos.principal, listing(hidden))
        )
    ids = {agent["id"] for agent in agents}
    places = {each.name: {agent for _, agent in each.instances} for each in applications_in(frameworks, 0).values()}
    return {
        # A host can have an old ID too.
        "agents": {
            agent["hostname"]: {"volumes": volumes_of(agent), "hasTasks": has_tasks(mesos, agent)}
            for agent in sorted(agents, key=lambda each: (each["active"], bool(drain_state(each))))
        },
        "onOneAgent": sorted(name for name, used in places.items() if len(used) == 1 and used <= ids)[:MAX_REPORTED],
        "frameworks": [
            {
                "id": each["id"],
                "name": each["name"],
                "host": address_of_pid(each["pid"]) if each.get("pid") else each.get("hostname", ""),
                "isConnected": each.get("connected", each["active"]),
            }
            for each in frameworks.get("frameworks", [])
        ],
    }


def main():
    # type: () -> None
    report_from_mesos(workload_of)


if __name__ == "__main__":
    main()
