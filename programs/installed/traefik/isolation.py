"""Hides the applications from Traefik 2 that would stop it, take the routes of others, or lose their protection.

`TraefikIsolation` in lib/machine/program-inputs.ts describes the settings.
"""

import json
import sys
import threading
from typing import Any, Dict, List, Optional, Set, Tuple

from programs.installed.traefik.claim_holders import Claimant, Holders
from programs.installed.traefik.label_harms import harm_of_address_index
from programs.installed.traefik.label_routing import Router, routing_inputs
from programs.installed.traefik.lost_protections import lost_protections, middlewares_in
from programs.installed.traefik.saved_holders import Keys, load_holders, save_holders
from programs.installed.traefik.usable_middlewares import CheckedFiles
from programs.shared.marathon_health import Json


class Isolation(object):
    def __init__(self, settings, holders_file):
        # type: (Json, str) -> None
        self.settings = settings
        self.holders_file = holders_file
        # From the last answer: the granted claims, and the applications that got all of their claims. None before the first answer.
        self.last = None  # type: Optional[Tuple[Keys, Set[str]]]
        self.lock = threading.Lock()
        self.holders = Holders()
        self.known = {}  # type: Dict[str, Claimant]
        # What the last answer has left out, and why, by the ID of the application.
        self.reasons = {}  # type: Dict[str, str]

    def admitted(self, apps):
        # type: (List[Json]) -> List[Json]
        with self.lock:
            claimants = self.claimants_for(apps)
            harms = [(each.id, each.harm or harm_of_address_index(each.app)) for each in claimants]
            reasons = {app_id: harm for app_id, harm in harms if harm}
            held, satisfied = self.last or load_holders(self.holders_file, claimants)
            kept = self.without_conflicts([each for each in claimants if each.id not in reasons], held, satisfied, reasons)
            kept = without_unprotected(kept, reasons)
            self.remember(reasons)

            by_id = {each.id: each.app for each in kept}
            for app_id, reason in sorted(reasons.items()):
                if self.reasons.get(app_id) != reason:
                    part = "a router of " if app_id in by_id else ""
                    line = "Traefik skips %sthe application %s: %s" % (part, app_id, reason)
                    # A label can have any character.
                    sys.stderr.write(json.dumps(line)[1:-1] + "\n")
            self.reasons = reasons
        return [by_id[app["id"]] for app in apps if app["id"] in by_id]

    def claimants_for(self, apps):
        # type: (List[Json]) -> List[Claimant]
        """Traefik asks after each event, but labels rarely change."""
        last, self.known = self.known, {}
        for app in apps:
            inputs = routing_inputs(app)
            self.known[inputs] = last.get(inputs) or Claimant(app, self.settings)
            self.known[inputs].app = app
        return list(self.known.values())

    def without_conflicts(self, claimants, held, satisfied, reasons):
        # type: (List[Claimant], Keys, Set[str], Dict[str, str]) -> List[Claimant]
        """An application keeps its claims while it is unhealthy, but not after it was scaled to zero."""
        suspended = [each for each in claimants if not each.app["tasks"] and each.app.get("instances") == 0]
        active = sorted(set(claimants) - set(suspended), key=lambda each: seniority(each, satisfied))
        self.holders = Holders()
        for each in active:
            self.holders.add(each, held.get(each.id, set()))
        granted = list(filter(None, [self.grant(each, reasons) for each in active]))
        # Its routers answer with 503, but could still change the TLS options of a host.
        return [each for each in suspended if not any(self.holders.name_conflicts(each))] + granted

    def remember(self, reasons):
        # type: (Dict[str, str]) -> None
        held = self.holders.keys
        state = held, {app_id for app_id, keys in held.items() if keys and app_id not in reasons}
        if state != self.last:
            save_holders(self.holders_file, *state)
        self.last = state

    def grant(self, claimant, reasons):
        # type: (Claimant, Dict[str, str]) -> Optional[Claimant]
        """A deployment can move a host between two applications. The receiver must keep its other routes meanwhile."""
        for reason in self.holders.name_conflicts(claimant):
            reasons[claimant.id] = reason
            return None

        for router, reason in self.holders.address_conflicts(claimant):
            reasons[claimant.id] = reason
            if not is_separable(claimant, router):
                return None
            prefix = "traefik.http.routers.%s." % router.name.lower()
            labels = {name: value for name, value in claimant.routing.labels.items() if not name.lower().startswith(prefix)}
            return self.grant(Claimant(dict(claimant.app, labels=labels), self.settings), reasons)

        self.holders.add(claimant, claimant.keys)
        return claimant


def seniority(claimant, satisfied):
    # type: (Claimant, Set[str]) -> Tuple[bool, bool, Any, str]
    """The order for new claims. A holder that changes its labels precedes an application that waits for its route."""
    changed_at = (claimant.app.get("versionInfo") or {}).get("lastConfigChangeAt", "")
    return claimant.id not in satisfied, claimant.is_by_hand, changed_at, claimant.id


def is_separable(claimant, router):
    # type: (Claimant, Router) -> bool
    """Without any router, Traefik would add its default route. And no other router may serve requests without their middlewares."""
    hosts = {each.place[1] for each in claimant.addresses if each.router is router}
    other_hosts = {each.place[1] for each in claimant.addresses if each.router is not router}
    may_overlap = hosts & other_hosts or "" in hosts | other_hosts
    return bool(other_hosts) and not (may_overlap and router.options.get("middlewares"))


def without_unprotected(claimants, reasons):
    # type: (List[Claimant], Dict[str, str]) -> List[Claimant]
    """Traefik gets the middlewares only of applications with tasks. A skipped application can take more of them along."""
    files = {}  # type: CheckedFiles
    while True:
        served = [each for each in claimants if each.app["tasks"]]
        private = middlewares_in([each.routing for each in served])
        public = middlewares_in([each.routing for each in served if each.routing.is_public])
        lost = {
            each.id: reason
            for each in served
            for reason in lost_protections(each.routing, each.addresses, private, public, files)
        }
        if not lost:
            return claimants
        reasons.update(lost)
        claimants = [each for each in claimants if each.id not in lost]
