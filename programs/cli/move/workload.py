"""Reports what the masters know about the old `agents`, and where each framework's scheduler runs."""

from programs.api.aliases import Json
from programs.api.draining.agents import agents_named, drain_state, has_tasks
from programs.api.draining.marathon_tasks import applications_in
from programs.api.masters.mesos_client import MesosClient, listing
from programs.api.volumes.persistent_volumes import has_hidden_disk, volumes_of
from programs.cli.mesos_report import report_from_mesos
from programs.cli.report import MAX_REPORTED
from programs.shared.daemon_settings import address_of_pid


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
