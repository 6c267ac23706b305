"""Drains the agents that a smaller pool loses, in batches, and waits for the applications after each.

The input describes the pool of the last apply, and the first argument is its new size. `volume_losses.py` reads the others.
"""

import functools
import sys
from typing import Callable, List

from programs.api.aliases import Json
from programs.api.drain import Drain
from programs.api.draining.agents import Registration, agents_named, drain_state, list_agents, reactivation
from programs.api.draining.held_agents import forget_held
from programs.api.draining.recovery import Recovering, check_recovery, wait_for_applications
from programs.api.frameworks.step import read_input
from programs.api.masters.claiming_client import ClaimingClient
from programs.api.masters.mesos_client import ApiError, MesosClient, RetryableError, announce  # noqa: F401
from programs.api.volumes.volume_losses import VolumeGuard
from programs.shared.operator_drains import is_held

ADVICE = "Scale down the applications that do not fit, repair them, or raise healthTimeout of the agents' access"


def reactivate(mesos, hostnames):
    # type: (ClaimingClient, List[str]) -> None
    """After a failure, the machines stay, and can be the only ones with room for the applications."""
    try:
        listed = agents_named(hostnames, mesos.call_leader("GET", "/slaves")["slaves"])
        agents = [agent for agent in listed if not is_held(agent) and mesos.may_reactivate(agent["hostname"])]
        # Masters refuse to reactivate an agent before its tasks have ended.
        for agent in agents:
            if drain_state(agent) == "DRAINING":
                announce("%s is still draining, and gets no tasks until you run `drain --undo`" % agent["hostname"], sys.stderr)
        drained = [agent for agent in agents if drain_state(agent) == "DRAINED"]
        for agent in drained:
            text, send_call = reactivation(mesos, agent)
            announce(text)
            send_call()
        check_recovery(mesos, hostnames, [agent["id"] for agent in drained])
    except Recovering:
        pass
    except (RetryableError, ApiError) as error:
        announce("agents can still be drained: %s" % error, sys.stderr)


def pool_hostnames(pool):
    # type: (Json) -> List[str]
    return ["%s-%04d.%s" % (pool["prefix"], number, pool["domain"]) for number in range(1, pool["size"] + 1)]


def registered_agents(mesos, registration):
    # type: (MesosClient, Registration) -> List[Json]
    def attempt():
        # type: () -> List[Json]
        listed = list_agents(mesos)
        # The master knows only the addresses and the tasks of registered agents.
        registration.wait_for(listed.get("recovered_slaves", []))
        return listed["slaves"]

    return wait_for_applications(mesos, attempt)


def drain_in_batches(mesos, leaving_among, batch_size, volumes):
    # type: (ClaimingClient, Callable[[List[Json]], List[str]], int, VolumeGuard) -> None
    """Ends when one reading shows a drain on every leaving agent. An agent that was away during its batch can have returned since.

    `leaving_among` gets the registered agents, and returns the host names that leave, registered or not.
    """
    registration = Registration()
    agents = registered_agents(mesos, registration)
    pending = leaving = leaving_among(agents)
    begun = []  # type: List[str]
    try:
        volumes.check_before_drains(leaving, agents, lambda: registered_agents(mesos, registration))
        while pending:
            for start in range(0, len(pending), batch_size):
                batch = pending[start : start + batch_size]
                begun += batch
                Drain(mesos, batch).run()
                wait_for_applications(mesos, functools.partial(check_recovery, mesos, batch, []))
            agents = registered_agents(mesos, registration)
            leaving = leaving_among(agents)
            pending = sorted(agent["hostname"] for agent in agents_named(leaving, agents) if not drain_state(agent))
        volumes.check_after_drains(leaving, agents)
    except SystemExit:
        # An earlier run can have drained agents of later batches.
        reactivate(mesos, begun + leaving)
        raise
    # A later machine can get the same name and address.
    forget_held(begun)


def main():
    # type: () -> None
    pool, size = read_input(), int(sys.argv[1])
    mesos = ClaimingClient(dict(pool, reason="the pool shrinks", advice=ADVICE))
    with mesos.released_at_the_end():
        drain_in_batches(mesos, lambda agents: pool_hostnames(pool)[size:], pool["batchSize"], VolumeGuard(mesos))


if __name__ == "__main__":
    main()
