"""Gets every TCP connection that leaves the VPC, and plays AWS, the stack's proxy, its load balancers for HTTPS, and all other servers.

Only downloads go further. Machines and their tasks therefore cannot join a real cluster, or write to a real database.
"""

import socket
import ssl
from typing import Any

import account
import applications
import conditions
import downloads
import fleet
import own_names
import registry
import sessions
import vpc
from moto.moto_server.werkzeug_app import MotoRequestHandler
from project import GATEWAY
from throwaway import tls_context
from werkzeug.wrappers import Request, Response

PORT = 80
TLS_HANDSHAKE = b"\x16"


def take_all_connections() -> None:
    rule = f"type nat hook prerouting priority dstnat; meta l4proto tcp dnat to {GATEWAY}:{PORT};"
    vpc.run_in("internet", ["nft", "-f", "-"], "table ip gateway {\nchain outside { %s }\n}\n" % rule)


class Handler(MotoRequestHandler):
    request: socket.socket
    # A forwarded request must not leave bytes in a buffer.
    rbufsize = 0

    def setup(self) -> None:
        # Clients of other protocols can wait for a greeting.
        self.request.settimeout(120)
        if self.request.recv(1, socket.MSG_PEEK) == TLS_HANDSHAKE:
            self.request = tls_context("localhost").wrap_socket(self.request, server_side=True)
        super().setup()

    def do_CONNECT(self) -> None:
        self.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n")
        self.setup()
        self.close_connection = False

    def run_wsgi(self) -> None:
        if not own_names.serve(self, applications.connect_to_site):
            self.rfile = self.connection.makefile("rb")
            super().run_wsgi()

    def make_environ(self) -> dict[str, Any]:
        return {**super().make_environ(), "wsgi.url_scheme": "https" if isinstance(self.request, ssl.SSLSocket) else "http"}

    def finish(self) -> None:
        super().finish()
        self.request.close()


@Request.application
def application(request: Request) -> Response:
    if sessions.is_for_emulator(request):
        machine = fleet.find(str(request.remote_addr))
        _, service = sessions.signer_of(request)
        refusal = conditions.outage_of(service) or sessions.refusal_of(request, machine.instance)
        return refusal or account.answer(request, machine)
    # Some operations of AWS change things with GET, and a task can have real credentials.
    if request.method not in ("GET", "HEAD") or request.headers.get("Authorization", "").startswith("AWS"):
        return Response("Only downloads can leave the emulated AWS.\n", 403)
    target = request.environ["RAW_URI"]
    url = f"{request.scheme}://{request.host}{target}" if target.startswith("/") else target
    return registry.answer(request) or downloads.answer(request, url)
