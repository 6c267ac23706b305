"""A page behind a password. Real applications come as a Docker image or an archive."""

import base64
import hmac
import os
import signal
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

LOGIN = b"Basic " + base64.b64encode(b"guest:" + os.environb[b"PASSWORD"])


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        login = self.headers.get("Authorization", "").encode()
        allowed = self.path == "/health" or hmac.compare_digest(login, LOGIN)
        self.send_response(200 if allowed else 401)
        self.send_header("WWW-Authenticate", 'Basic realm="web"')
        self.end_headers()
        self.wfile.write(b"Hello from Mesos\n" if allowed else b"Log in as guest\n")


with ThreadingHTTPServer(("", int(os.environ["PORT0"])), Handler) as server:
    # Finish the accepted requests before the exit.
    server.daemon_threads = False
    # After SIGTERM, Traefik can send requests for two more seconds.
    signal.signal(signal.SIGTERM, lambda *_: threading.Timer(2, server.shutdown).start())
    server.serve_forever()
