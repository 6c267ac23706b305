"""Threads that end with their program."""

import threading
from typing import Any, Callable


def in_background(function, *arguments):
    # type: (Callable[..., Any], *Any) -> None
    thread = threading.Thread(target=function, args=arguments)
    thread.daemon = True
    thread.start()
