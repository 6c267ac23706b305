"""Matches the parts of a definition with those that the framework runs, so that a deployment can keep their values."""

import json
from typing import Any

# As in lib/workloads/definitions/kept-values.ts.
KEEP_VALUE = "{{mesos-constructs:keep}}"


def counterpart(item, index, running):
    # type: (Any, int, Any) -> Any
    """The item of a running list. Marathon reorders applications, groups, and containers."""
    items = running if isinstance(running, list) else []
    for key in ("id", "name"):
        if isinstance(item, dict) and key in item:
            return next((each for each in items if each.get(key) == item[key]), None)
    return items[index] if index < len(items) else None


def is_in_place(wanted, running):
    # type: (Any, Any) -> bool
    """Whether everything around the kept values is as it runs. The framework can have added fields."""
    if isinstance(wanted, dict):
        return isinstance(running, dict) and all(is_in_place(item, running.get(key, item)) for key, item in wanted.items())
    if isinstance(wanted, list):
        return isinstance(running, list) and len(wanted) == len(running) and all(map(is_in_place, wanted, running))
    return wanted in (KEEP_VALUE, running)


def depends_on_position(item):
    # type: (Any) -> bool
    return KEEP_VALUE in json.dumps(item) and not (isinstance(item, dict) and ("id" in item or "name" in item))
