"""Keeps a deployment from deleting persistent volumes with their agents, unless the operator has accepted the loss.

`consent.py` reads the names of such agents from the arguments.
"""

import time
from typing import Callable, Dict, List

from programs.api.aliases import Json
from programs.api.consent import ACCEPT_LOSS, accepted_losses
from programs.api.draining.agents import agents_named
from programs.api.masters.mesos_client import MesosClient, announce, listing
from programs.api.volumes.cluster_volumes import sign_of_volumes
from programs.api.volumes.persistent_volumes import has_hidden_disk, running_pinned_applications, volumes_of
from programs.shared.reminders import pause

# Marathon deletes the volumes of a removed application only when it gets the next offer.
SETTLE_SECONDS = 60


def short_name(hostname):
    # type: (str) -> str
    return hostname.split(".")[0]


def unlisted_among(leaving, agents):
    # type: (List[str], List[Json]) -> Dict[str, str]
    """By host name, why the masters cannot list the volumes of a leaving agent."""
    registered = agents_named(leaving, agents)
    reasons = dict.fromkeys(set(leaving).difference(agent["hostname"] for agent in registered), "is not registered")
    for agent in filter(has_hidden_disk, registered):
        reasons[agent["hostname"]] = "has reservations that the ACL viewRoles hides"
    return reasons


class VolumeGuard(object):
    def __init__(self, mesos, needs_consent=True):
        # type: (MesosClient, bool) -> None
        self.mesos = mesos
        self.needs_consent = needs_consent
        self.accepted = accepted_losses()

    def check_before_drains(self, leaving, agents, read_agents):
        # type: (List[str], List[Json], Callable[[], List[Json]]) -> None
        end = time.time() + SETTLE_SECONDS
        self._check_running(leaving, agents)
        losses = self._losses_of(leaving, agents)
        if self._unaccepted(losses):
            announce("waiting: " + self._describe(self._unaccepted(losses)))
        while self._unaccepted(losses) and time.time() < end:
            pause(5, self._describe(self._unaccepted(losses)), announce)
            agents = read_agents()
            self._check_running(leaving, agents)
            losses = self._losses_of(leaving, agents)
        self._refuse(losses)
        for name in sorted(losses):
            announce("warning: %s leaves, although it %s" % (name, losses[name]))

    def check_after_drains(self, leaving, agents):
        # type: (List[str], List[Json]) -> None
        """A framework can have created a volume since the first check. That check has decided about agents that have left since."""
        registered = [agent["hostname"] for agent in agents_named(leaving, agents)]
        self._refuse(self._losses_of(registered, agents))

    def _check_running(self, leaving, agents):
        # type: (List[str], List[Json]) -> None
        """Fails if an application runs on a volume, because it could never recover from the drain."""
        for agent in agents_named(leaving, agents):
            running = running_pinned_applications(agent)
            if running:
                self.mesos.fail(
                    "cannot remove %s, because persistent volumes tie %s to it; keep the machine, or copy the data and remove "
                    "the application in an earlier apply" % (agent["hostname"], listing(running))
                )

    def _losses_of(self, leaving, agents):
        # type: (List[str], List[Json]) -> Dict[str, str]
        """By host name, what can be lost with each leaving agent."""
        unlisted = unlisted_among(leaving, agents)
        sign = sign_of_volumes(self.mesos, agents) if unlisted and self.needs_consent else None
        losses = {name: "%s, and can have persistent volumes (%s)" % (why, sign) for name, why in unlisted.items() if sign}
        for agent in filter(volumes_of, agents_named(leaving, agents)):
            losses[agent["hostname"]] = "has persistent volumes: " + listing(volumes_of(agent))
        return losses

    def _unaccepted(self, losses):
        # type: (Dict[str, str]) -> Dict[str, str]
        if not self.needs_consent:
            return {}
        return {name: loss for name, loss in losses.items() if self.accepted.isdisjoint([name, short_name(name)])}

    def _describe(self, losses):
        # type: (Dict[str, str]) -> str
        return listing("%s %s" % entry for entry in losses.items())

    def _refuse(self, losses):
        # type: (Dict[str, str]) -> None
        unaccepted = self._unaccepted(losses)
        if unaccepted:
            names = sorted(self.accepted.union(map(short_name, unaccepted)))
            self.mesos.fail(
                "cannot remove agents that can have data: %s. Keep the machines, or give up their data by applying again with "
                "the environment variable %s=%s" % (self._describe(unaccepted), ACCEPT_LOSS, ",".join(names))
            )
