"""Reconciles a role's reservation and persistent volumes on an agent.

The program changes only resources with this stack's label. It destroys volumes only if `destroys` is set.
"""

import json
from typing import Any, Dict, List, Optional, Tuple

from programs.api.aliases import Json
from programs.api.frameworks.step import read_input
from programs.api.masters.amounts import DISK, amount_of, build_resource, format_amount, resource_key, sum_resources, thousandths
from programs.api.masters.mesos_client import MesosClient, RetryableError, agent_address, announce
from programs.api.masters.reconcile import SEE_LOG, reconcile
from programs.api.masters.setting_change import SettingChange, changes_to

# The owner of a resource, and the resource.
Reserved = Tuple[Json, Json]


class UnregisteredAgent(RetryableError):
    def __init__(self, host, registered):
        # type: (str, List[str]) -> None
        self.problem = "no agent %s is registered" % host
        RetryableError.__init__(self, "%s; registered agents: %s" % (self.problem, ", ".join(sorted(registered)) or "none"))


def reserved_by(resource):
    # type: (Json) -> Optional[Json]
    """Returns the role and the reservation of a dynamically reserved resource."""
    if resource.get("reservations"):
        last = resource["reservations"][-1]
        if last.get("type") != "DYNAMIC":
            return None
        return {"role": last["role"], "reservation": {name: last[name] for name in ("principal", "labels") if name in last}}
    return {"role": resource["role"], "reservation": resource["reservation"]} if "reservation" in resource else None


def volume_resource(owner, resource):
    # type: (Json, Json) -> Json
    disk = {part: resource["disk"][part] for part in ("persistence", "volume")}
    return build_resource(resource_key(resource), amount_of(resource), owner, disk)


def fingerprint(entries):
    # type: (List[Reserved]) -> List[str]
    return sorted(json.dumps([owner, str(sum_resources([each])), each.get("disk")], sort_keys=True) for owner, each in entries)


class Reservation(object):
    def __init__(self, mesos, params):
        # type: (MesosClient, Json) -> None
        self.mesos = mesos
        self.params = params
        self.what = params["what"]
        self.labels = {"labels": [{"key": "mesos-constructs", "value": params["label"]}]}
        self.principal = {"principal": params["principal"]} if params.get("principal") else {}
        self.owner = {"role": params["role"], "reservation": dict(self.principal, labels=self.labels)}
        self.resources = [] if params.get("remove") else params["resources"]
        self.volumes = {} if params.get("remove") else {each["id"]: each for each in params["volumes"]}
        # The agent as the master last listed it.
        self.agent = {}  # type: Json
        # The sizes of the volumes that stay although the stack no longer has them.
        self.kept = {}  # type: Dict[str, int]

    def plan(self):
        # type: () -> List[SettingChange]
        """Returns the first stage that has work: freeing resources, changing the reservation, and filling it with volumes."""
        self.agent = self._find_agent()
        entries = self._managed(self.agent["reserved_resources_full"])
        existing = {
            each["disk"]["persistence"]["id"]: (owner, each) for owner, each in entries if "persistence" in each.get("disk", {})
        }
        plain = [(owner, each) for owner, each in entries if "persistence" not in each.get("disk", {})]
        freeing, filling, more_disk = self._plan_volumes(existing)
        for owner, resource in plain:
            if owner != self.owner:
                outcome = "released (reserved by %s)" % owner["reservation"].get("principal", "no principal")
                freeing += self._reserve("/unreserve", sum_resources([resource]), outcome, owner)
        free = sum_resources(each for owner, each in plain if owner == self.owner)
        needed = sum_resources(self.resources)
        needed.add(DISK, more_disk)
        reserving = self._reserve("/unreserve", free.without(needed), "released", self.owner)
        reserving += self._reserve("/reserve", needed.without(free), "reserved", self.owner)
        changes = freeing or reserving or filling
        if not changes:
            self._check_agent(entries)
        return changes

    def advice(self, status):
        # type: (int) -> str
        if status != 409:
            return SEE_LOG
        amounts = tuple(json.dumps(self.agent.get(part), sort_keys=True) for part in ("unreserved_resources", "used_resources"))
        return (
            "the agent's unreserved resources are %s, and tasks use %s; reserve less, or stop the tasks that use the resources"
            % amounts
        )

    def _find_agent(self):
        # type: () -> Json
        host, agents = self.params["agent"], self.mesos.call_leader("GET", "/slaves")["slaves"]
        same = [agent for agent in agents if agent["hostname"].lower() == host]
        if len(same) > 1:
            self.mesos.fail(
                "%s agents are registered as %s; %s when only one has this host name" % (len(same), host, self.mesos.again)
            )
        if not same:
            raise UnregisteredAgent(host, [agent["hostname"] for agent in agents])
        return same[0]

    def _managed(self, by_role):
        # type: (Dict[str, List[Json]]) -> List[Reserved]
        found = []
        for resource in (each for group in by_role.values() for each in group):
            owner = reserved_by(resource)
            if owner and owner["role"] == self.params["role"] and owner["reservation"].get("labels") == self.labels:
                found.append((owner, resource))
        return found

    def _plan_volumes(self, existing):
        # type: (Dict[str, Reserved]) -> Tuple[List[SettingChange], List[SettingChange], int]
        """Returns the changes that free disk space, those that use more, and how much more."""
        freeing, filling, unwanted, more_disk = [], [], [], 0
        for name, (owner, resource) in sorted(existing.items()):
            current = amount_of(resource)
            if name not in self.volumes:
                if self.params["destroys"]:
                    unwanted.append(name)
                else:
                    self.kept[name] = current
                continue
            wanted = thousandths(self.volumes[name]["size"])
            self._check_volume(name, resource, wanted)
            text = "volume %s %s -> %s" % (name, format_amount(current), format_amount(wanted))
            call = {"agent_id": {"value": self.agent["id"]}, "volume": volume_resource(owner, resource)}
            if wanted > current:
                filling.append(
                    self._resize(text, "grow_volume", dict(call, addition=build_resource(DISK, wanted - current, owner)))
                )
                more_disk += wanted - current
            elif wanted < current:
                call["subtract"] = {"value": (current - wanted) / 1000.0}
                freeing.append(self._resize(text + ", regardless of its contents", "shrink_volume", call))
        for name in sorted(set(self.volumes) - set(existing)):
            size = thousandths(self.volumes[name]["size"])
            mount = {"container_path": self.volumes[name]["containerPath"], "mode": "RW"}
            volume = build_resource(DISK, size, self.owner, {"persistence": dict(self.principal, id=name), "volume": mount})
            filling.append(
                self._post("volume %s: none -> %s" % (name, format_amount(size)), "/create-volumes", "volumes", [volume])
            )
            more_disk += size
        if unwanted:
            text = " and ".join("volume " + name for name in unwanted) + " destroyed, including all data"
            freeing.append(
                self._post(text, "/destroy-volumes", "volumes", [volume_resource(*existing[name]) for name in unwanted])
            )
        return freeing, filling, more_disk

    def _check_volume(self, name, resource, size):
        # type: (str, Json, int) -> None
        path, current = resource["disk"]["volume"]["container_path"], amount_of(resource)
        if path != self.volumes[name]["containerPath"]:
            problem = "the container path of volume %s is %s and cannot change; restore containerPath" % (name, path)
        elif size != current and not self.params["resizes"]:
            problem = "volume %s has %s MiB, and resizing requires Mesos 1.6.0; restore its size" % (name, format_amount(current))
        else:
            return
        self.mesos.fail("%s: %s, or create a volume with a different ID" % (self.what, problem))

    def _post(self, difference, path, field, items, action=None):
        # type: (str, str, str, List[Json], Optional[str]) -> SettingChange
        form = [("slaveId", self.agent["id"]), (field, items)]
        return SettingChange(difference, lambda: self.mesos.call_leader("POST", path, form=form), action)

    def _resize(self, difference, kind, call):
        # type: (str, str, Json) -> SettingChange
        body = {"type": kind.upper(), kind: call}
        return SettingChange(
            difference, lambda: self.mesos.call_leader("POST", "/api/v1", body), shrinks_volume=kind == "shrink_volume"
        )

    def _reserve(self, path, amounts, outcome, owner):
        # type: (str, Dict[Any, Any], str, Json) -> List[SettingChange]
        resources = [build_resource(key, amount, owner) for key, amount in sorted(amounts.items())]
        difference = "%s: %s -> %s" % (amounts, "unreserved" if path == "/reserve" else "reserved", outcome)
        return [self._post(difference, path, "resources", resources, "%s %s" % (amounts, outcome))] if resources else []

    def _check_agent(self, entries):
        # type: (List[Reserved]) -> None
        """Status 202 only means that the master forwarded the operation."""
        response, text = self.mesos.send(self.agent["hostname"], agent_address(self.agent)[1], "GET", "/state")
        if response.status != 200:
            announce(
                "%s: confirmed only by the leading master, because the agent returned %s for /state"
                % (self.what, response.status)
            )
            return
        # Agents before Mesos 1.1 do not report this field.
        reserved = json.loads(text).get("reserved_resources_full")
        if reserved is None:
            return
        on_agent = fingerprint(self._managed(reserved))
        if on_agent != fingerprint(entries):
            found = ", ".join(on_agent) or "nothing"
            raise RetryableError("the agent %s has not confirmed the reservation; it reports %s" % (self.params["agent"], found))


def set_reservation(mesos):
    # type: (MesosClient) -> None
    reservation = Reservation(mesos, mesos.params)
    reconcile(mesos, lambda: changes_to(reservation.what, reservation.plan()), reservation.advice)
    for name, size in sorted(reservation.kept.items()):
        announce(
            "%s: keeping volume %s, its data, and its %s MiB of reserved disk; volumesOnRemoval controls whether volumes are destroyed"
            % (reservation.what, name, format_amount(size))
        )


if __name__ == "__main__":
    set_reservation(MesosClient(read_input()))
