"""The values of resources and attributes, as Mesos parses and compares them. A value is a pair of its kind and its amount."""

import re
from typing import Any, Iterable, List, Optional, Tuple

Value = Tuple[str, Any]


def ranges_value(ranges):
    # type: (Iterable[List[int]]) -> Value
    merged = []  # type: List[List[int]]
    for begin, end in sorted(ranges):
        if merged and begin <= merged[-1][1] + 1:
            merged[-1][1] = max(merged[-1][1], end)
        else:
            merged.append([begin, end])
    return "ranges", merged


def set_value(items):
    # type: (Iterable[str]) -> Value
    return "set", sorted(set(items))


def scalar_value(number):
    # type: (float) -> Value
    """Mesos counts in thousandths."""
    return "scalar", int(number * 1000 + 0.5)


def parse_value(text):
    # type: (str) -> Value
    """Infers the kind from the syntax."""
    text = re.sub(r"\s", "", text)
    if text.startswith("["):
        return ranges_value([int(begin), int(end)] for begin, end in re.findall(r"(\d+)-(\d+)", text))
    if text.startswith("{"):
        return set_value(part for part in text.strip("{}").split(",") if part)
    if re.match(r"0x[0-9a-f]+$", text, re.I):
        return scalar_value(int(text, 16))
    if re.match(r"\+?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$", text, re.I) and float(text) != float("inf"):
        return scalar_value(float(text))
    return "text", text


def display_value(value):
    # type: (Optional[Value]) -> str
    if value is None:
        return "none"
    kind, amount = value
    if kind == "scalar":
        return ("%.3f" % (amount / 1000.0)).rstrip("0").rstrip(".")
    if kind == "ranges":
        return "[%s]" % ",".join("%s-%s" % tuple(each) for each in amount)
    if kind == "set":
        return "{%s}" % ",".join(amount)
    return amount


def add_values(old, new):
    # type: (Optional[Value], Value) -> Value
    if old is None or old[0] != new[0]:
        return new
    total = old[1] + new[1]
    if new[0] == "scalar":
        return "scalar", total
    return ranges_value(total) if new[0] == "ranges" else set_value(total)


def is_within(old, new):
    # type: (Value, Value) -> bool
    """Whether the new value includes the old one. Texts must be equal."""
    if old[0] != new[0]:
        return False
    if old[0] == "scalar":
        return old[1] <= new[1]
    if old[0] == "ranges":
        return all(any(low <= begin and end <= high for low, high in new[1]) for begin, end in old[1])
    return set(old[1]) <= set(new[1]) if old[0] == "set" else old == new
