"""Rules for untrusted JSON. Each gets a value and its place, and raises `Refused` unless it accepts the value."""

import json
import re
from typing import Any, Callable, Dict, Sequence

from programs.api.definitions.kept_values import KEEP_VALUE
from programs.api.definitions.secret_env import is_text

Rule = Callable[[Any, str], None]

MOST_ITEMS = 1000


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


def any_text(value, place):
    # type: (Any, str) -> None
    require(is_text(value) and "\0" not in value, place, "must be a string without null characters")
    require(KEEP_VALUE not in value, place, "cannot keep a running value; use secretEnv")


def boolean(value, place):
    # type: (Any, str) -> None
    require(isinstance(value, bool), place, "must be true or false")


def text_like(pattern, form):
    # type: (str, str) -> Rule
    return lambda value, place: require(is_whole_match(pattern, value), place, "must be " + form)


def one_of(*choices):
    # type: (*Any) -> Rule
    """It compares JSON, because 0 equals False in Python."""
    texts = [json.dumps(choice) for choice in choices]
    return lambda value, place: require(json.dumps(value) in texts, place, "must be %s for a team" % " or ".join(texts))


def whole_number(least=0, most=2**31 - 1):
    # type: (int, int) -> Rule
    expectation = "must be a whole number from %d to %d" % (least, most)
    return lambda value, place: require(type(value) is int and least <= value <= most, place, expectation)


def quantity(value, place):
    # type: (Any, str) -> None
    require(type(value) in (int, float) and 0 <= value < 2**31, place, "must be a number from 0 to 2147483647")


def list_of(rule, least=0, most=MOST_ITEMS):
    # type: (Rule, int, int) -> Rule
    def check(value, place):
        # type: (Any, str) -> None
        require(isinstance(value, list) and least <= len(value) <= most, place, "must list %d to %d items" % (least, most))
        for index, item in enumerate(value):
            rule(item, "%s[%d]" % (place, index))

    return check


def map_of(name_rule, rule):
    # type: (Rule, Rule) -> Rule
    def check(value, place):
        # type: (Any, str) -> None
        require(isinstance(value, dict) and len(value) <= MOST_ITEMS, place, "must be a map of at most %d names" % MOST_ITEMS)
        for name in sorted(value):
            name_rule(name, place_of(place, name))
            rule(value[name], place_of(place, name))

    return check


def object_with(rules, required=()):
    # type: (Dict[str, Rule], Sequence[str]) -> Rule
    def check(value, place):
        # type: (Any, str) -> None
        require(isinstance(value, dict), place, "must be an object")
        for name in sorted(value):
            require(name in rules, place_of(place, name), "is not available to a team; remove it")
            rules[name](value[name], place_of(place, name))
        for name in required:
            require(name in value, place_of(place, name), "is required for a team")

    return check
