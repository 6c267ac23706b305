"""Drains the agents that leave the stack with their pool or from their group, after the new agents of the apply have registered.

The input has two fields. `deployed` is from the last apply, with the options of the drain and one set of `agents`. `staying` lists
the sets of the current stack. A set has the `owner` of its machines, and one of these:

- `fqdns`: named machines
- `prefix`, `size`, and `domain`: a pool
- `group` and `minimum`: a pool with `scaling`. If it leaves, the arguments are the addresses of its machines

`volume_losses.py` reads further arguments.
"""

import sys
import time
from typing import List, Set

from programs.api.aliases import Json
from programs.api.draining.agents import Registration, agents_named, drain_state
from programs.api.frameworks.step import read_input
from programs.api.masters.claiming_client import ClaimingClient
from programs.api.masters.mesos_client import agent_address, announce, listing, used_resources
from programs.api.shrink import ADVICE, drain_in_batches, pool_hostnames, registered_agents
from programs.api.volumes.volume_losses import VolumeGuard
from programs.shared.reminders import pause

# Terraform creates the new machines during this program, and their first boot installs packages.
BOOT_SECONDS = 600

# The `owner` of all existing hosts.
HOSTS = "hosts"


def hostnames_of(agents):
    # type: (Json) -> List[str]
    return pool_hostnames(agents) if "prefix" in agents else agents.get("fqdns", [])


class Removal(object):
    def __init__(self, mesos, staying, addresses):
        # type: (ClaimingClient, List[Json], List[str]) -> None
        self.mesos = mesos
        self.deployed = mesos.params["agents"]
        self.staying = staying
        self.addresses = addresses
        self.registration = Registration()

    def run(self):
        # type: () -> None
        agents = registered_agents(self.mesos, self.registration)
        leaving = self._leaving_among(agents)
        if any(used_resources(agent) and not drain_state(agent) for agent in agents_named(leaving, agents)):
            self._wait_for_new_agents({agent["hostname"] for agent in agents}, set(leaving))
        batch_size = self.mesos.params.get("batchSize") or len(leaving) // 10 or 1
        # Existing hosts keep their disks, and Auto Scaling can delete those of its machines at any time.
        volumes = VolumeGuard(self.mesos, needs_consent=self.deployed["owner"] != HOSTS and "group" not in self.deployed)
        drain_in_batches(self.mesos, self._leaving_among, batch_size, volumes)

    def _leaving_among(self, agents):
        # type: (List[Json]) -> List[str]
        kept = {name for each in self.staying if each["owner"] == self.deployed["owner"] for name in hostnames_of(each)}
        named = [name for name in hostnames_of(self.deployed) if name not in kept]
        return named + sorted(agent["hostname"] for agent in agents if agent_address(agent)[0] in self.addresses)

    def _is_blocked(self, agents, registered):
        # type: (Json, Set[str]) -> bool
        """Whether a set is an existing pool. Terraform adds machines to these only after this program."""
        if "group" in agents:
            return agents["group"] == self.deployed.get("group")
        return "prefix" in agents and (
            agents["owner"] == self.deployed["owner"] or not registered.isdisjoint(hostnames_of(agents))
        )

    def _wait_for_new_agents(self, registered, leaving):
        # type: (Set[str], Set[str]) -> None
        """A missing agent can also be dead, or wait for this program. The drain then shows whether the applications fit."""
        sets = [each for each in self.staying if not self._is_blocked(each, registered)]
        expected = {name for each in sets for name in hostnames_of(each)}.difference(hostnames_of(self.deployed))
        minimum = sum(each.get("minimum", 0) for each in sets)
        end, logged = time.time() + BOOT_SECONDS, ""
        while True:
            # Machines with `scaling` have EC2's names.
            lacking = minimum - sum(name.startswith("ip-") for name in registered - leaving)
            missing = listing(list(expected - registered) + (["%d of pools with scaling" % lacking] if lacking > 0 else []))
            if not missing:
                return
            if time.time() > end:
                announce(
                    "warning: these agents have not registered in %d seconds, and the drain begins: %s" % (BOOT_SECONDS, missing)
                )
                return
            if missing != logged:
                announce("waiting for agents to register: " + missing)
            logged = missing
            pause(5, "agents have not registered: " + missing, announce)
            registered = {agent["hostname"] for agent in registered_agents(self.mesos, self.registration)}


def remove_agents():
    # type: () -> None
    given = read_input()
    advice = ADVICE + ", in an apply that still has these agents. Add machines to other pools in such an apply too"
    mesos = ClaimingClient(dict(given["deployed"], reason="it leaves the stack", advice=advice))
    with mesos.released_at_the_end():
        Removal(mesos, given["staying"], sys.argv[1:]).run()


if __name__ == "__main__":
    remove_agents()
