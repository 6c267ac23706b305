"""The timeout of a socket limits neither DNS nor a response that trickles in."""

import threading
from typing import Any, Callable


def result_within(seconds, function, fallback):
    # type: (float, Callable[[], Any], Any) -> Any
    """Returns `fallback` if the function raises, or takes longer. It then keeps running in the background."""
    results = [fallback]

    def run():
        # type: () -> None
        try:
            results.append(function())
        except Exception:
            pass

    thread = threading.Thread(target=run)
    thread.daemon = True
    thread.start()
    thread.join(seconds)
    return results[-1]
