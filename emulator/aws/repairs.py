"""Replaces functions of moto."""

from collections.abc import Callable
from typing import Any

Function = Callable[..., Any]


def repair(owner: object, name: str) -> Callable[[Function], Function]:
    """Replaces owner.name with the decorated function, whose first argument is the original."""

    def install(repaired: Function) -> Function:
        original = getattr(owner, name)
        setattr(owner, name, lambda *args, **kwargs: repaired(original, *args, **kwargs))
        return repaired

    return install
