"""Keeps a deployment from deleting persistent volumes with their agents, unless the operator has accepted the loss.

Each argument `accept=NAME` names such an agent. `terraform/drain-removed.sh` takes the names from the operator's environment.
"""

import sys
import time
from typing import Callable, Dict, List

from programs.api.agents import agents_named
from programs.api.aliases import Json
from programs.api.mesos_client import MesosClient, announce, listing
from programs.api.persistent_volumes import has_hidden_disk, running_pinned_applications, volumes_of

ACCEPT = "accept="
VARIABLE = "MESOS_CONSTRUCTS_ACCEPT_LOSS"

# Marathon deletes the volumes of a removed application only when it gets the next offer.
SETTLE_SECONDS = 60


def short_name(hostname):
    # type: (str) -> str
    return hostname.split(".")[0]


def losses_on(agents):
    # type: (List[Json]) -> Dict[str, str]
    """By host name, what can be lost with each registered agent."""
    hidden = {
        agent["hostname"]: "has reservations that the ACL viewRoles hides, which can be persistent volumes"
        for agent in filter(has_hidden_disk, agents)
    }
    listed = {agent["hostname"]: "has persistent volumes: " + listing(volumes_of(agent)) for agent in filter(volumes_of, agents)}
    return dict(hidden, **listed)


class VolumeGuard(object):
    def __init__(self, mesos, deletes_disks=True):
        # type: (MesosClient, bool) -> None
        """Existing hosts keep their disks."""
        self.mesos = mesos
        self.deletes_disks = deletes_disks
        self.accepted = {argument[len(ACCEPT) :] for argument in sys.argv[1:] if argument.startswith(ACCEPT)}

    def check_before_drains(self, leaving, agents, read_agents):
        # type: (List[str], List[Json], Callable[[], List[Json]]) -> None
        end = time.time() + SETTLE_SECONDS
        losses = self._losses_of(leaving, agents)
        if self._unaccepted(losses):
            announce("waiting: " + self._describe(self._unaccepted(losses)))
        while self._unaccepted(losses) and time.time() < end:
            time.sleep(5)
            losses = self._losses_of(leaving, read_agents())
        self._refuse(losses)
        for name in sorted(losses):
            announce("warning: %s leaves, although it %s" % (name, losses[name]))

    def check_after_drains(self, leaving, agents):
        # type: (List[str], List[Json]) -> None
        """A framework can have created a volume since the first check."""
        self._refuse(losses_on(agents_named(leaving, agents)))

    def _losses_of(self, leaving, agents):
        # type: (List[str], List[Json]) -> Dict[str, str]
        """Fails if an application runs on a volume, because it could never recover from the drain."""
        registered = agents_named(leaving, agents)
        for agent in registered:
            running = running_pinned_applications(agent)
            if running:
                self.mesos.fail(
                    "cannot remove %s, because persistent volumes tie %s to it; keep the machine, or copy the data and remove "
                    "the application in an earlier apply" % (agent["hostname"], listing(running))
                )
        losses = losses_on(registered)
        for name in set(leaving).difference(agent["hostname"] for agent in registered):
            losses[name] = "is not registered, and can have persistent volumes"
        return losses

    def _unaccepted(self, losses):
        # type: (Dict[str, str]) -> Dict[str, str]
        if not self.deletes_disks:
            return {}
        return {name: loss for name, loss in losses.items() if self.accepted.isdisjoint([name, short_name(name)])}

    def _describe(self, losses):
        # type: (Dict[str, str]) -> str
        return listing("%s %s" % entry for entry in losses.items())

    def _refuse(self, losses):
        # type: (Dict[str, str]) -> None
        unaccepted = self._unaccepted(losses)
        if unaccepted:
            self.mesos.fail(
                "cannot remove agents that can have data: %s. Keep the machines, or give up their data by applying again with "
                "the environment variable %s=%s"
                % (self._describe(unaccepted), VARIABLE, ",".join(sorted(map(short_name, losses))))
            )
