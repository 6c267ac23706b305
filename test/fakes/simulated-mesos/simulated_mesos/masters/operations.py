"""Reservations and persistent volumes on an agent's resources."""
import json

from .. import resources, shapes
from ..errors import FlagError
from ..httpd import Answer


def change(kind, held, used, items, principal, demand):
    """The agent's resources after the operation."""
    if not isinstance(items, list):
        raise FlagError("a list of resources is expected")
    held = [dict(item) for item in held]
    for item in shapes.convert([shapes.RESOURCE], items, "resources"):
        if item["type"].lower() not in item:
            raise FlagError(f"resource '{item['name']}' without value")
        role, owner = _owner(item)
        resources.check_role(role)
        value = {"scalar": lambda i: i["scalar"]["value"], "set": lambda i: i["set"].get("item", []),
                 "ranges": lambda i: [[r["begin"], r["end"]] for r in i["ranges"].get("range", [])]}[item["type"].lower()](item)
        entry = {"name": item["name"], "kind": item["type"].lower(), "value": value, "role": role}
        reserved = {**entry, **({"principal": owner} if owner else {}), "dynamic": True, "labels": item.get("reservation", {}).get("labels")}
        if kind in ("reserve", "unreserve"):
            if role == "*":
                raise FlagError("a reservation needs a role")
            if kind == "reserve" and owner != principal:
                raise FlagError(f"the reservation's principal is '{owner}', the caller '{principal}'")
            demand("reserve_resources" if kind == "reserve" else "unreserve_resources", principal, role if kind == "reserve" else owner)
            _move(held, *(({**entry, "role": "*"}, reserved) if kind == "reserve" else (reserved, {**entry, "role": "*"})), used)
            continue
        disk = item.get("disk", {})
        if "persistence" not in disk or "volume" not in disk or item["name"] != "disk" or role == "*":
            raise FlagError("a volume is a reserved disk with persistence and volume")
        if kind == "create" and disk["persistence"].get("principal") != principal:
            raise FlagError("the volume's principal must be the caller")
        demand("create_volumes" if kind == "create" else "destroy_volumes", principal, role if kind == "create" else disk["persistence"].get("principal"))
        volume = {**reserved, "disk": disk}
        if kind == "create" and any(i.get("disk", {}).get("persistence", {}).get("id") == disk["persistence"]["id"] for i in held):
            raise FlagError(f"volume '{disk['persistence']['id']}' exists")
        if kind == "destroy" and not any(_same(i, volume) and i["value"] == value for i in held):
            raise FlagError("no such volume")
        _move(held, *((reserved, volume) if kind == "create" else (volume, reserved)), used)
    return held


def _owner(item):
    stack = item.get("reservations", [])
    if stack:
        return stack[-1].get("role", "*"), stack[-1].get("principal")
    return item.get("role", "*"), item.get("reservation", {}).get("principal")


def _same(one, other):
    """Static reservations cannot be given back, so `dynamic` counts for what is taken."""
    return all(one.get(k) == other.get(k) for k in ("name", "kind", "role", "principal", "dynamic", "labels")) and \
        json.dumps(one.get("disk"), sort_keys=True) == json.dumps(other.get("disk"), sort_keys=True)


def _move(held, source, target, used):
    if source["kind"] != "scalar":
        raise FlagError("the simulation moves scalars only")
    have = next((i for i in held if _same(i, source)), None)
    busy = sum(i["value"] for i in used if i["name"] == source["name"] and i["kind"] == "scalar" and i["role"] == source["role"])
    if have is None or have["value"] - busy < source["value"]:
        raise Answer(409, "not enough free resources of that kind on the agent")
    have["value"] = round(have["value"] - source["value"], 3)
    if not have["value"]:
        held.remove(have)
    there = next((i for i in held if _same(i, target)), None)
    if there is not None and not target.get("disk"):
        there["value"] = round(there["value"] + target["value"], 3)
    else:
        held.append(target)
