"""Opens sockets in other network namespaces."""

import ctypes
import socket
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

NETWORK_NAMESPACE = 0x40000000

libc = ctypes.CDLL(None, use_errno=True)


def socket_in(namespace: str, address: str, port: int) -> socket.socket:
    """Returns a socket that listens in the network namespace at the given path."""
    return opened_in(namespace, lambda: socket.create_server((address, port)))


def opened_in(namespace: str, create: Callable[[], socket.socket]) -> socket.socket:
    def enter_and_create() -> socket.socket:
        with open(namespace) as file:
            # This changes the namespace of the current thread only.
            if libc.setns(file.fileno(), NETWORK_NAMESPACE) != 0:
                raise OSError(ctypes.get_errno(), f"cannot enter {namespace}")
        return create()

    with ThreadPoolExecutor(1) as thread:
        return thread.submit(enter_and_create).result()
