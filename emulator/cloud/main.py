"""An emulated AWS whose instances boot. It runs in the container of `mesos-constructs local`, after machines/start.sh."""

# It must configure moto before anything imports that.
import server  # noqa: F401

# isort: split
import logging
import socket
import threading
from typing import Any

import account
import downloads
import entrance
import fleet
import gateway
import throwaway
from model import METADATA
from namespaces import socket_in
from project import GATEWAY
from werkzeug.serving import make_server


def serve(listening: socket.socket, application: Any, handler: Any = None) -> None:
    http = make_server(*listening.getsockname(), application, threaded=True, request_handler=handler, fd=listening.detach())
    threading.Thread(target=http.serve_forever, daemon=True).start()


def main() -> None:
    logging.getLogger("werkzeug").setLevel(logging.ERROR)
    throwaway.create()
    # The computer's kernel parameters are read-only, which must not stop a boot that loads a file of them.
    throwaway.add_to_machines("usr/local/sbin/sysctl", '#!/bin/sh\n/sbin/sysctl "$@" || [ "$2" = -p ]\n', 0o755)
    downloads.prepare_machines()
    fleet.update()
    gateway.take_all_connections()
    serve(socket_in("/run/netns/router", METADATA, 80), account.metadata)
    serve(socket_in("/run/netns/internet", GATEWAY, gateway.PORT), gateway.application, gateway.Handler)
    serve(socket.create_server(("", entrance.PORT)), entrance.application, entrance.Handler)
    fleet.follow()


if __name__ == "__main__":
    main()
