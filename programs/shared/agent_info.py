"""Compares an agent's registration with its configuration, as Mesos does to decide whether the agent keeps its ID.

See src/slave/compatibility.cpp. This runs when an agent starts, and on a master before a drain.
"""

import json
import re
from typing import Any, Dict, Iterator, Optional, Tuple

from programs.shared.mesos_values import (
    Value,
    add_values,
    display_value,
    is_within,
    parse_value,
    ranges_value,
    scalar_value,
    set_value,
)

# The name, the role, and the source of a disk.
ResourceKey = Tuple[str, str, str]


def resources_in_json(text, default_role):
    # type: (str, str) -> Iterator[Tuple[ResourceKey, Value]]
    for item in json.loads(text):
        role = (item.get("reservations") or [item])[-1].get("role", default_role)
        source = item.get("disk", {}).get("source")
        if "scalar" in item:
            amount = scalar_value(item["scalar"]["value"])
        elif "ranges" in item:
            amount = ranges_value([int(part["begin"]), int(part["end"])] for part in item["ranges"].get("range", []))
        else:
            amount = set_value(item["set"].get("item", []))
        yield (item["name"], role, json.dumps(source, sort_keys=True) if source else ""), amount


def resources_in_text(text, default_role):
    # type: (str, str) -> Iterator[Tuple[ResourceKey, Value]]
    for item in re.sub(r"\s", "", text).split(";"):
        word, _, amount = item.partition(":")
        name, _, role = word.partition("(")
        if amount:
            yield (name, role[:-1] or default_role, ""), parse_value(amount)


def parse_resources(text, default_role):
    # type: (Optional[str], str) -> Dict[ResourceKey, Value]
    """The resources of an agent with this `--resources`. Auto-detected amounts are unknown."""
    text = (text or "").strip()
    parse = resources_in_json if text.startswith("[") else resources_in_text
    found = {}  # type: Dict[ResourceKey, Value]
    for key, amount in parse(text, default_role):
        found[key] = add_values(found.get(key), amount)
    names = set(key[0] for key in found)
    # A zero amount only disables auto-detection.
    found = {key: amount for key, amount in found.items() if amount[1]}
    for name in ["cpus", "mem", "disk", "ports"]:
        if name not in names:
            found[name, default_role, ""] = ("ranges", [[31000, 32000]]) if name == "ports" else ("detected", "auto-detected")
    return found


def parse_domain(text):
    # type: (Optional[str]) -> Any
    try:
        return json.loads(text) if text else None
    except ValueError:
        return text


def registration_for(flags):
    # type: (Dict[str, Any]) -> Dict[str, Any]
    return {
        "port": str(flags["port"]),
        "domain": parse_domain(flags["domain"]),
        "attributes": {name: parse_value(text) for name, text in flags["attributes"].items()},
        "resources": parse_resources(flags["resources"], flags["default_role"] or "*"),
    }


def resource_label(key):
    # type: (ResourceKey) -> str
    return key[0] if key[1:] == ("*", "") else "%s(%s)%s" % key


def first_conflict(old, new, additive):
    # type: (Dict[str, Any], Dict[str, Any], bool) -> Optional[str]
    """The first difference between two registrations that requires a new ID."""
    if old["port"] != new["port"]:
        return "port %s -> %s" % (old["port"], new["port"])
    if old["domain"] != new["domain"] and not (additive and old["domain"] is None):
        domains = ["none" if each["domain"] is None else json.dumps(each["domain"], sort_keys=True) for each in (old, new)]
        return "domain " + " -> ".join(domains)
    for kind in ("attributes", "resources"):
        for key in sorted(set(old[kind]) | set(new[kind])):
            before, after = old[kind].get(key), new[kind].get(key)
            if before == after or additive and before is None:
                continue
            # Among attributes, only ranges can grow.
            if additive and after is not None and (kind == "resources" or before[0] == "ranges") and is_within(before, after):
                continue
            label = "attribute " + key if kind == "attributes" else "resource " + resource_label(key)
            return "%s: %s -> %s" % (label, display_value(before), display_value(after))
    return None
