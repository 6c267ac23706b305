"""The application. It answers with RELEASE and STATUS, and accepts requests for two more seconds after SIGTERM."""

import http.server
import os
import signal
import threading


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.send_response_only(int(os.environ["STATUS"]))
        self.end_headers()
        self.wfile.write(os.environ["RELEASE"].encode())


class Server(http.server.ThreadingHTTPServer):
    # Closing the server then waits for the requests that it has accepted.
    daemon_threads = False
    request_queue_size = 128


with Server(("", int(os.environ["PORT0"])), Handler) as server:
    signal.signal(signal.SIGTERM, lambda *_: threading.Timer(2, server.shutdown).start())
    print("serving release", os.environ["RELEASE"])
    server.serve_forever()
