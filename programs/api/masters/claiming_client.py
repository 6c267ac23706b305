"""A client that holds a deployment's claim on the cluster while it changes agents.

A command sets `isCommand` in the input. It has the lock itself, so it needs no claim, and the record does not limit it.
"""

import binascii
import contextlib
import os
import signal
import socket
import sys
import time
from typing import Any, Iterator, List, Optional, Tuple

from programs.api.aliases import Json
from programs.api.masters.mesos_client import MesosClient, announce, listing
from programs.shared.daemon_settings import ZooKeeperUrl  # noqa: F401
from programs.shared.deployment_claim import ClusterBusy, DeploymentClaim, OperationRecord
from programs.shared.lock_location import ensemble_url

HEALTH_RECORD = "/var/lib/mesos-constructs/health.json"
LEASE_SECONDS = 180
RENEW_SECONDS = 30


def masters_ensemble(masters):
    # type: (Json) -> ZooKeeperUrl
    return ensemble_url([{"kind": "mesos-master", "url": "//localhost:%s" % masters["port"]}], HEALTH_RECORD)


class ClaimingClient(MesosClient):
    """Every wait polls the leading master, so these calls renew the claim. None is sent under a claim that has expired."""

    def __init__(self, params):
        # type: (Json) -> None
        MesosClient.__init__(self, params)
        self.is_allowed = params.get("isCommand") is True
        self.claim = None  # type: Optional[DeploymentClaim]
        self.drained_names = None  # type: Optional[List[str]]
        self.record = OperationRecord({}, 0)
        self.tried_at = 0.0
        self.written_at = None  # type: Optional[float]

    def claim_drain(self, hostnames):
        # type: (List[str]) -> bool
        """Returns True if it has taken the claim just now. What the caller has read before can then be outdated."""
        return self._claim("drain " + listing(hostnames), hostnames)

    def claim_reactivation(self, hostnames):
        # type: (List[str]) -> bool
        """Like `claim_drain`, but a stopped operation is not in the way."""
        return self._claim("reactivate " + listing(hostnames), None)

    def belongs_to_command(self, hostname):
        # type: (str) -> bool
        """Known only after a claim."""
        return self.record.owns(hostname)

    def may_reactivate(self, hostname):
        # type: (str) -> bool
        return self.is_allowed and not self.belongs_to_command(hostname)

    def call_leader(self, method, path, body=None, form=None):
        # type: (str, str, Any, Optional[List[Tuple[str, Any]]]) -> Any
        if self.claim is not None and time.time() > self.tried_at + RENEW_SECONDS:
            self._renew(self.claim)
        return MesosClient.call_leader(self, method, path, body, form)

    @contextlib.contextmanager
    def released_at_the_end(self):
        # type: () -> Iterator[None]
        for number in (signal.SIGHUP, signal.SIGTERM):
            if signal.getsignal(number) == signal.SIG_DFL:
                signal.signal(number, lambda received, _: sys.exit(128 + received))
        try:
            yield
        finally:
            if self.claim is not None:
                self.claim.release()

    def _claim(self, what, drained_names):
        # type: (str, Optional[List[str]]) -> bool
        if self.is_allowed:
            return False
        url = masters_ensemble(self.masters)
        # Without ZooKeeper, there is no lock that a command could hold.
        if not url.servers:
            self.is_allowed = True
            return False
        name = "agents-" + binascii.hexlify(os.urandom(8)).decode("ascii")
        self.claim = DeploymentClaim(url, name, {"host": socket.gethostname(), "what": what, "seconds": LEASE_SECONDS})
        self.drained_names = drained_names
        try:
            self._take(self.claim)
        except EnvironmentError as error:
            announce("warning: continuing without the cluster's lock: %s" % error)
        self.is_allowed, self.tried_at = True, time.time()
        return True

    def _agents_in_the_way(self, record):
        # type: (OperationRecord) -> List[str]
        if self.drained_names is None:
            return []
        return record.agents_in_the_way(self.drained_names)

    def _take(self, claim):
        # type: (DeploymentClaim) -> None
        try:
            self.record = claim.take(self._agents_in_the_way, announce)
        except ClusterBusy as error:
            self.claim, self.is_allowed = None, False
            self.fail("%s, and %s" % (error, self.again))
        self.written_at = time.time()

    def _renew(self, claim):
        # type: (DeploymentClaim) -> None
        """While the claim lasts, commands give way to it. After a gap, one can have begun."""
        try:
            if self.written_at is not None and time.time() < self.written_at + LEASE_SECONDS - RENEW_SECONDS:
                self.record = claim.write(0)
                self.written_at = time.time()
            else:
                self._take(claim)
        except EnvironmentError:
            # Commands cannot write either. The next renewal tries again.
            pass
        self.tried_at = time.time()
