"""Arithmetic on Mesos resources.

Amounts are compared by name, type, and disk source. They have the form of shared/mesos_values.py: scalars count in thousandths,
and sets and ranges are sorted lists.
"""

import json
from typing import Any, Iterable, Optional, Tuple

from programs.api.aliases import Json
from programs.shared.mesos_values import add_values, display_value

# The name, the type, and the disk source as JSON.
ResourceKey = Tuple[str, str, str]


ZERO = {"SCALAR": 0, "SET": [], "RANGES": []}
DISK = ("disk", "SCALAR", "")


def resource_key(resource):
    # type: (Json) -> ResourceKey
    source = resource.get("disk", {}).get("source")
    return resource["name"], resource["type"], json.dumps(source, sort_keys=True) if source else ""


def thousandths(number):
    # type: (float) -> int
    return int(round(number * 1000))


def amount_of(resource):
    # type: (Json) -> Any
    kind = resource["type"]
    field = resource.get(kind.lower(), {})
    if kind == "SCALAR":
        return thousandths(field.get("value", 0))
    if kind == "SET":
        return sorted(set(field.get("item", [])))
    return sorted([int(each["begin"]), int(each["end"])] for each in field.get("range", []))


def subtract_amount(kind, one, other):
    # type: (str, Any, Any) -> Any
    """Returns the part of the first amount that the second does not cover."""
    if kind == "SCALAR":
        return max(0, one - other)
    if kind == "SET":
        return [item for item in one if item not in other]
    for begin, end in other:
        one = [
            part for low, high in one for part in ([low, min(high, begin - 1)], [max(low, end + 1), high]) if part[0] <= part[1]
        ]
    return one


def format_amount(amount, kind="SCALAR"):
    # type: (Any, str) -> str
    return display_value((kind.lower(), amount))


class Amounts(dict):
    """Amounts by key."""

    def add(self, key, amount):
        # type: (ResourceKey, Any) -> None
        kind = key[1].lower()
        self[key] = add_values((kind, self.get(key, ZERO[key[1]])), (kind, amount))[1]

    def without(self, other):
        # type: (Amounts) -> Amounts
        rest = ((key, subtract_amount(key[1], amount, other.get(key, ZERO[key[1]]))) for key, amount in self.items())
        return Amounts((key, amount) for key, amount in rest if amount)

    def __str__(self):
        # type: () -> str
        items = sorted(self.items())
        return ", ".join(
            "%s %s%s" % (name, format_amount(amount, kind), disk and " on " + disk) for (name, kind, disk), amount in items
        )


def sum_resources(resources):
    # type: (Iterable[Json]) -> Amounts
    amounts = Amounts()
    for each in resources:
        amounts.add(resource_key(each), amount_of(each))
    return amounts


def build_resource(key, amount, owner, disk=None):
    # type: (ResourceKey, Any, Json, Optional[Json]) -> Json
    """Uses the format that all versions since Mesos 1.0 accept. `owner` has the fields `role` and `reservation`."""
    name, kind, source = key
    resource = dict(owner, name=name, type=kind)
    if kind == "SCALAR":
        resource["scalar"] = {"value": amount / 1000.0}
    elif kind == "SET":
        resource["set"] = {"item": amount}
    else:
        resource["ranges"] = {"range": [{"begin": begin, "end": end} for begin, end in amount]}
    if source:
        disk = dict(disk or {}, source=json.loads(source))
    if disk:
        resource["disk"] = disk
    return resource
