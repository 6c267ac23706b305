"""Joins two connections."""

import contextlib
import select
import socket
import ssl


def copy_both_ways(client: socket.socket, server: socket.socket) -> None:
    """Ends when the server has sent everything."""
    server.settimeout(None)
    peers = {client: server, server: client}
    with server, contextlib.suppress(OSError):
        while server in peers:
            for source in select.select(list(peers), [], [])[0]:
                source.setblocking(False)
                with contextlib.suppress(ssl.SSLWantReadError):
                    if data := source.recv(2**16):
                        peers[source].setblocking(True)
                        peers[source].sendall(data)
                    else:
                        peers.pop(source).shutdown(socket.SHUT_WR)
