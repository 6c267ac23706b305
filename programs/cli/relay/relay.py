"""Sends the requests of one command to the cluster's services, and streams their responses. `cli/tasks/relay-messages.ts` has the messages.

Without arguments, it talks on standard input and output. With the digest of a key, it waits for a session of Systems Manager.
"""

import base64
import json
import os
import re
import signal
import subprocess
import sys
import threading
from typing import Any, Callable, Dict, List

from programs.cli.relay.channel import Channel, session_channel
from programs.cli.relay.logins import open_as
from programs.cli.relay.undo import Undo
from programs.shared.one_off import one_off_definition

# Commands send a message every ten seconds.
SILENT_SECONDS = 90
PART_BYTES = 32768


def matching_tasks(body, pattern):
    # type: (bytes, str) -> bytes
    """Shortens the response to GET_TASKS, which has all tasks of the cluster."""
    lists = json.loads(body.decode("utf-8", "replace"))["get_tasks"].values()
    matches = re.compile(pattern).match
    return json.dumps([task for tasks in lists for task in tasks if matches(task["task_id"]["value"])]).encode("ascii")


class Exchange(object):
    """One request with its response."""

    def __init__(self, channel, request):
        # type: (Channel, Dict[str, Any]) -> None
        self.channel = channel
        self.request = request
        self.undo = Undo(request) if "undo" in request else None
        self.is_canceled = False
        self.sent = 0
        self.process = None  # type: Any
        if "script" in request:
            self.process = subprocess.Popen(
                ["/bin/sh", "-c", "exec < /dev/null 2>&1\n" + request["script"]], stdout=subprocess.PIPE, close_fds=True
            )

    def reply(self, **fields):
        # type: (Any) -> None
        self.channel.write(dict(fields, id=self.request["id"]))

    def reply_data(self, data):
        # type: (bytes) -> None
        self.sent += len(data)
        self.reply(data=base64.b64encode(data).decode("ascii"))

    def reply_with(self, read):
        # type: (Callable[[int], bytes]) -> None
        while not self.is_canceled:
            data = read(PART_BYTES)
            if not data:
                return
            self.reply_data(data)

    def run_script(self):
        # type: () -> None
        self.reply(status=200, headers=[])
        self.reply_with(lambda size: os.read(self.process.stdout.fileno(), size))
        if self.process.wait() != 0:
            raise IOError("exit status %d" % self.process.returncode)

    def call_service(self):
        # type: () -> None
        request, whole = self.request, None
        body = base64.b64decode(request["body"]) if "body" in request else None
        if "oneOff" in request:
            body = json.dumps(one_off_definition(*request["oneOff"])).encode("ascii")
        try:
            response = open_as(request["client"], request["method"], request["url"], body, request.get("headers"))
            if self.undo and response.getcode() < 300:
                whole = response.read()
                self.undo.learn(whole)
        finally:
            if self.undo:
                self.undo.answered.set()
        try:
            if "tasks" in request and response.getcode() == 200:
                whole = matching_tasks(response.read(), request["tasks"])
            self.reply(status=response.getcode(), headers=list(response.info().items()))
            if whole is None:
                # Python 2.7 has no read1(), so it delays the events of a slow stream.
                self.reply_with(getattr(response, "read1", response.read))
                self.check_length(response)
            else:
                self.reply_data(whole)
        finally:
            response.close()

    def check_length(self, response):
        # type: (Any) -> None
        """A read of a part does not notice a response that ends early."""
        length = response.info().get("Content-Length", "").strip()
        has_body = self.request["method"] != "HEAD" and response.getcode() not in (204, 304)
        if has_body and length.isdigit() and self.sent < int(length):
            raise IOError("the response ended after %d of %s bytes" % (self.sent, length))

    def run(self):
        # type: () -> None
        try:
            if self.process:
                self.run_script()
            elif "url" in self.request:
                self.call_service()
            else:
                self.reply(status=200, headers=[])
        except Exception as error:
            self.reply(error=str(error) or type(error).__name__)
        else:
            self.reply(end=self.sent)

    def cancel(self):
        # type: () -> None
        self.is_canceled = True
        if self.process and self.process.poll() is None:
            self.process.terminate()


def in_background(function, *arguments):
    # type: (Callable[..., None], Any) -> None
    """A lost connection blocks writes, and must not block the main thread."""
    thread = threading.Thread(target=function, args=arguments)
    thread.daemon = True
    thread.start()


def serve(channel):
    # type: (Channel) -> None
    exchanges = {}  # type: Dict[int, Exchange]
    undos = []  # type: List[Undo]

    def handle(exchange):
        # type: (Exchange) -> None
        try:
            exchange.run()
        except EnvironmentError:
            pass  # The command is gone.
        finally:
            del exchanges[exchange.request["id"]]

    channel.write({"ready": True})
    line = None
    try:
        while True:
            # The command hangs up with an empty line. Without any, only its connection is lost.
            line = channel.read_line(SILENT_SECONDS)
            if not line:
                break
            message = json.loads(line.decode("utf-8"))
            if "ping" in message:
                in_background(channel.write, {"pong": True})
            elif "cancel" in message:
                canceled = exchanges.get(message["cancel"])
                if canceled:
                    canceled.cancel()
            else:
                exchange = exchanges[message["id"]] = Exchange(channel, message)
                undos += [exchange.undo] if exchange.undo else []
                in_background(handle, exchange)
    finally:
        for exchange in list(exchanges.values()):
            exchange.cancel()
        for undo in undos:
            undo.run(can_command_return=line != b"")


def main():
    # type: () -> None
    signal.signal(signal.SIGHUP, signal.SIG_IGN)
    serve(session_channel(sys.argv[1]) if sys.argv[1:] else Channel(0, 1))
    # Threads can still wait for a service.
    os._exit(0)


if __name__ == "__main__":
    main()
