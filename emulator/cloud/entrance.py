"""The container's only port. It has the API of AWS, the command's own calls, tunnels to the machines, and the applications.

Whoever controls a machine is close to root on the computer, so everything but the applications needs the token.
"""

import contextlib
import hmac
import json
import os
import socket
import subprocess
from collections.abc import Callable
from pathlib import Path

import account
import applications
import conditions
import downloads
import fleet
import stand_ins
from moto.moto_server.werkzeug_app import MotoRequestHandler
from namespaces import opened_in
from project import ACCESS_KEY, Json, Refusal, needs
from relay import copy_both_ways, forward_request
from server import turn
from throwaway import SSH_KEY
from werkzeug.wrappers import Request, Response

PORT = 4566
TOKEN = os.environ["EMULATOR_TOKEN"]
# Clients of AWS send their session token in this header.
TOKEN_HEADER = "X-Amz-Security-Token"


class Handler(MotoRequestHandler):
    # A tunnel must not leave bytes in a buffer.
    rbufsize = 0

    def handle(self) -> None:
        with contextlib.suppress(OSError, Refusal, IndexError):
            if self.connection.recv(1, socket.MSG_PEEK) == b"\x05":
                self.handle_socks()
            else:
                super().handle()

    def handle_socks(self) -> None:
        """SOCKS 5 (RFC 1928 and 1929) is for Terraform, whose connections through an HTTP proxy end after 15 seconds."""

        def read(count: int) -> bytes:
            return self.connection.recv(count, socket.MSG_WAITALL)

        _methods = read(read(2)[1])
        self.wfile.write(b"\x05\x02")
        _user, password = read(read(2)[1]), read(read(1)[0])
        if is_token(password.decode("latin-1")):
            self.wfile.write(b"\x01\x00")
            name = socket.inet_ntoa(read(4)) if read(4)[3] == 1 else read(read(1)[0]).decode()
            self.tunnel(name, int.from_bytes(read(2)), b"\x05\x00\x00\x01" + bytes(6))

    def run_wsgi(self) -> None:
        host, _, domain = self.headers.get("Host", "").split(":")[0].rpartition(".")
        self.close_connection = True
        try:
            if self.command == "CONNECT" and is_token(self.headers.get(TOKEN_HEADER, "")):
                name, _, port = self.path.rpartition(":")
                self.tunnel(name, int(port), b"HTTP/1.1 200 OK\r\n\r\n")
            elif domain == "localhost":
                forward_request(self, applications.connect_to_host(host), {"host": host})
            else:
                self.rfile = self.connection.makefile("rb")
                super().run_wsgi()
        except (OSError, Refusal) as error:
            self.send_error(502, str(error))

    def tunnel(self, name: str, port: int, success: bytes) -> None:
        """An instance ID leads to the machine's loopback, as in a session of Systems Manager."""
        machine = fleet.find(name)
        if not fleet.is_reachable(machine):
            raise Refusal(f"{name} is not connected")
        if name == machine.id:
            other = opened_in(f"/run/netns/{name}", lambda: socket.create_connection(("127.0.0.1", port), 10))
        else:
            other = applications.connect((machine.address, port), 10)
        self.wfile.write(success)
        machine.sessions.add(other)
        copy_both_ways(self.connection, other)
        machine.sessions.discard(other)


def is_token(given: str) -> bool:
    return hmac.compare_digest(given.encode(), TOKEN.encode())


def configure(**new: Json) -> None:
    with turn:
        needs.update(new)
        stand_ins.create(needs["standIns"])
    downloads.fetch_listed()


def aws_cli(words: list[str], region: str) -> Json:
    """Runs the real AWS CLI, so that the user's computer needs none."""
    variables = {
        "AWS_ENDPOINT_URL": f"http://127.0.0.1:{PORT}",
        "AWS_ACCESS_KEY_ID": ACCESS_KEY,
        "AWS_SECRET_ACCESS_KEY": "-",
        "AWS_SESSION_TOKEN": TOKEN,
        "AWS_DEFAULT_REGION": region,
        "AWS_EC2_METADATA_DISABLED": "true",
        "AWS_MAX_ATTEMPTS": "2",
    }
    program = ["/opt/aws/bin/python", "-IS", str(Path(__file__).parent.parent / "aws/aws-cli.py"), "/run", str(os.getpid())]
    done = subprocess.run([*program, *words], env=variables, input="", capture_output=True, text=True, errors="replace")
    return {"status": done.returncode, "stdout": done.stdout, "stderr": done.stderr}


CALLS: dict[str, Callable[..., Json]] = {
    "/_local/ssh-key": SSH_KEY.read_text,
    "/_local/index-packages": downloads.index_packages,
    "/_local/configure": configure,
    "/_local/aws": aws_cli,
    "/_local/machines": fleet.report,
    "/_local/power": fleet.set_power,
    "/_local/zones": fleet.set_connected,
    "/_local/conditions": conditions.replace,
    "/_local/applications": applications.listening,
    "/_local/failed-downloads": downloads.failures.copy,
}


@Request.application
def application(request: Request) -> Response:
    if not is_token(request.headers.get(TOKEN_HEADER, "")):
        return Response("This is an emulated AWS; use it with mesos-constructs local run.\n", 403)
    if request.path not in CALLS:
        return account.answer(request)
    try:
        return Response(json.dumps(CALLS[request.path](**json.loads(request.get_data()))))
    except Refusal as error:
        return Response(str(error), 400)
    except Exception as error:
        return Response(f"the emulator failed: {error!r} {getattr(error, 'stderr', '')}", 500)
