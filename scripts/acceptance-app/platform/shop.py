"""An application with an unchanged boto3. /report uses its role, its bucket, and its database, and says what happened."""

import hashlib
import http.server
import json
import os
import signal
import socket
import sys
import time

import boto3

STARTED = time.monotonic()

# The clients last as long as the process, so the SDK must renew their credentials.
session = boto3.Session()
sts = session.client("sts")
s3 = session.client("s3")


def report() -> dict[str, object]:
    socket.create_connection((os.environ["PGHOST"], 5432), timeout=5).close()
    return {
        "task": os.environ["MESOS_TASK_ID"],
        "seconds": time.monotonic() - STARTED,
        "caller": sts.get_caller_identity()["Arn"],
        "greeting": s3.get_object(Bucket=os.environ["BUCKET"], Key="shop")["Body"].read().decode(),
        "keyDigest": hashlib.sha256(session.get_credentials().access_key.encode()).hexdigest(),
    }


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        try:
            answer = report() if self.path == "/report" else {}
        except Exception as error:
            answer = {"error": repr(error)}
        self.send_response_only(200)
        self.end_headers()
        self.wfile.write(json.dumps(answer).encode())


signal.signal(signal.SIGTERM, lambda *_: sys.exit())
print("started", os.environ["MESOS_TASK_ID"], flush=True)
http.server.ThreadingHTTPServer(("", int(os.environ["PORT"])), Handler).serve_forever()
