"""Threads that end with their program."""

import threading

MYPY = False
if MYPY:
    from typing import Any, Callable  # noqa: F401


def in_background(function, *arguments):
    # type: (Callable[..., Any], *Any) -> None
    thread = threading.Thread(target=function, args=arguments)
    thread.daemon = True
    thread.start()
