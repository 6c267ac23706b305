"""Compares a framework's copy of a definition with the desired definition."""

import json
from typing import Any, List, Sequence

from programs.api.aliases import Hide, Json

# Variables often contain secrets, so the output has only their names.
ENVIRONMENTS = ("env", "environment")


class NotCompared(Exception):
    """One definition cannot be compared. The others still are."""


def without_empty(value):
    # type: (Any) -> Any
    """Frameworks treat empty lists and objects as absent."""
    if isinstance(value, dict):
        cleaned = {name: without_empty(item) for name, item in value.items()}
        return {name: item for name, item in cleaned.items() if item is not None} or None
    if isinstance(value, list):
        return [without_empty(item) for item in value] or None
    return int(value) if isinstance(value, float) and value == int(value) else value


def normalize(value, rule, unordered=(), name=""):
    # type: (Any, Any, Sequence[str], str) -> Any
    """Applies the rules of a `DefinitionCatalogue`. `unordered` names the lists whose order is irrelevant."""
    if not isinstance(rule, dict):
        result = without_empty(rule if value is None else value)
    elif "=" in rule:
        result = without_empty(rule["="] if value is None else value)
    elif "~" in rule:
        result = 0 if value is None or rule["~"][0] <= value <= rule["~"][1] else value
    elif "*" in rule:
        result = [normalize(item, rule["*"], unordered) for item in value or []] or None
    elif value is None:
        return None
    else:
        result = without_empty({field: normalize(value.get(field), rule[field], unordered, field) for field in rule})
    if name in unordered and result:
        result = sorted(result, key=lambda item: json.dumps(item, sort_keys=True))
    return result


def redact(value, field=""):
    # type: (Any, str) -> Any
    if isinstance(value, list):
        return [redact(item) for item in value]
    if not isinstance(value, dict):
        return value
    return sorted(value) if field in ENVIRONMENTS else {name: redact(item, name) for name, item in value.items()}


def format_value(value, hide):
    # type: (Any, Hide) -> str
    text = "unset" if value is None else hide(json.dumps(redact(value), sort_keys=True))
    return text if len(text) <= 200 else text[:200] + "..."


def variable_changes(path, old, new):
    # type: (str, Json, Json) -> List[str]
    names = [name for name in sorted(set(old) | set(new)) if old.get(name) != new.get(name)]
    return ["%s.%s: %s" % (path, name, "added" if name not in old else "changed" if name in new else "removed") for name in names]


def field_changes(path, old, new, hide, field=""):
    # type: (str, Any, Any, Hide, str) -> List[str]
    """Returns a line for each difference between two normalized values."""
    if old == new:
        return []
    if field in ENVIRONMENTS and isinstance(old or new, dict):
        return variable_changes(path, old or {}, new or {})
    lines = []
    if isinstance(old, dict) and isinstance(new, dict):
        for name in sorted(set(old) | set(new)):
            lines += field_changes("%s.%s" % (path, name), old.get(name), new.get(name), hide, name)
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new) and isinstance(new[0], dict):
        for index, item in enumerate(new):
            lines += field_changes("%s[%d]" % (path, index), old[index], item, hide)
    else:
        lines.append("%s: %s -> %s" % (path, format_value(old, hide), format_value(new, hide)))
    return lines
