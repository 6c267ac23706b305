"""Ends what a command has started, even if the command itself is gone."""

import json
import threading
import time
from typing import Any, Dict

from programs.cli.relay.logins import open_as
from programs.shared.http_client import Unreachable

# Long enough for a framework to elect a leader.
UNDO_SECONDS = 600


class Undo(object):
    """The reverse of a request. `{id}` in its path stands for the field `id` of the response."""

    def __init__(self, request):
        # type: (Dict[str, Any]) -> None
        self.client = request["client"]
        self.call = request["undo"]
        self.answered = threading.Event()

    def learn(self, body):
        # type: (bytes) -> None
        if "{id}" in self.call["path"]:
            self.call["path"] = self.call["path"].replace("{id}", json.loads(body.decode("utf-8"))["id"])

    def is_done_at(self, endpoint):
        # type: (str) -> bool
        try:
            status = open_as(self.client, self.call["method"], endpoint + self.call["path"]).getcode()
        except (Unreachable, EnvironmentError):
            return False
        return bool(status < 300 or status == 404)

    def run(self):
        # type: () -> None
        # Otherwise, the reverse could overtake the request.
        self.answered.wait()
        end = time.time() + UNDO_SECONDS
        while "{id}" not in self.call["path"] and time.time() < end:
            if any(self.is_done_at(endpoint) for endpoint in self.call["endpoints"]):
                return
            time.sleep(2)
