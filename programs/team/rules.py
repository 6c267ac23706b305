"""Checks untrusted JSON against a rule of the table. lib/teams/releases/request-rules.ts describes the rules, and applies them in synthesis."""

import json
import re
from typing import Any, Sequence

from programs.api.aliases import Json
from programs.api.definitions.kept_values import KEEP_VALUE
from programs.api.definitions.secret_env import is_text

MOST_NAMES = 1000
NOT_AVAILABLE = "is not available to a team; remove it"


class Refused(Exception):
    """Its text names the field. It has no value, which could be a secret."""


def require(condition, place, expectation):
    # type: (Any, str, str) -> None
    if not condition:
        raise Refused("%s %s" % (place or "the request", expectation))


def place_of(parent, name):
    # type: (str, str) -> str
    return (parent + "." if parent else "") + json.dumps(name[:200])[1:-1]


def is_whole_match(pattern, value):
    # type: (str, Any) -> bool
    return is_text(value) and re.match("(?:%s)\\Z" % pattern, value) is not None


def require_one_of(choices, value, place):
    # type: (Sequence[str], Any, str) -> None
    require(value in choices, place, "must be %s for a team" % " or ".join(map(json.dumps, choices)))


def check_value(rule, value, place, team):
    # type: (Json, Any, str, str) -> None
    """Raises `Refused` unless the rule accepts the value."""
    if is_text(value):
        rule = rule.get("ifString", rule)
    kind, least, most = rule.get("type"), rule.get("min"), rule.get("max")

    if "only" in rule:
        # It compares JSON, because 0 equals False in Python.
        require(json.dumps(value) == json.dumps(rule["only"]), place, NOT_AVAILABLE)
    elif "oneOf" in rule:
        require_one_of(rule["oneOf"], value, place)
    elif kind == "bool":
        require(isinstance(value, bool), place, "must be true or false")
    elif kind in ("int", "double"):
        noun, types = ("whole number", [int]) if kind == "int" else ("number", [int, float])
        require(type(value) in types and least <= value <= most, place, "must be a %s from %s to %s" % (noun, least, most))
    elif kind == "string":
        check_text(rule, value, place, team)
    elif kind == "list":
        require(
            isinstance(value, list) and rule["min"] <= len(value) <= rule["max"],
            place,
            "must list %s to %s items" % (least, most),
        )
        for index, item in enumerate(value):
            check_value(rule["item"], item, "%s[%d]" % (place, index), team)
    elif kind == "map":
        require(isinstance(value, dict) and len(value) <= MOST_NAMES, place, "must be a map of at most %d names" % MOST_NAMES)
        for name in sorted(value):
            check_value(rule["names"], name, place_of(place, name), team)
            check_value(rule["item"], value[name], place_of(place, name), team)
    else:
        check_object(rule["fields"], value, place, team)


def check_text(rule, value, place, team):
    # type: (Json, Any, str, str) -> None
    if "pattern" in rule:
        form = rule["form"].replace("<team>", team)
        require(is_whole_match(rule["pattern"].replace("<team>", team), value), place, "must be " + form)
    require(is_text(value) and "\0" not in value, place, "must be a string without null characters")
    require(KEEP_VALUE not in value, place, "cannot keep a running value; use secretEnv")


def check_object(fields, value, place, team):
    # type: (Json, Any, str, str) -> None
    require(isinstance(value, dict), place, "must be an object")
    for name in sorted(value):
        require(name in fields, place_of(place, name), NOT_AVAILABLE)
        check_value(fields[name], value[name], place_of(place, name), team)
    for name in sorted(fields):
        require(name in value or not fields[name].get("required"), place_of(place, name), "is required for a team")
