"""Metronome's election in ZooKeeper. Its API cannot end a leadership, and a step can run on a machine that does not lead."""

import json
import re
from typing import Any, Callable, Optional

from programs.api.frameworks.framework_client import FrameworkClient
from programs.shared.daemon_settings import ZooKeeperUrl
from programs.shared.zookeeper_client import NO_AUTH, ZooKeeperRefusal, ZooKeeperSession, open_session

DEFAULT_STATE_URL = "zk://localhost:2181/metronome"


class ElectionClosed(Exception):
    """No repetition would give access to the election. The argument says why."""


def state_url(client):
    # type: (FrameworkClient) -> ZooKeeperUrl
    """Only the API tells the URL and its login in the same way for new, adopted, and imported services."""
    shown = client.get("/info", {}).get("config")
    if not shown:
        raise ElectionClosed("Metronome's /info does not name its ZooKeeper")
    # Each value is in the syntax of a configuration file, where a comment can precede the quoted text.
    quoted = re.search(r'(?m)^"zk://.*"$', shown.get("metronome.zk.url", ""))
    return ZooKeeperUrl(json.loads(quoted.group()) if quoted else DEFAULT_STATE_URL)


class MetronomeElection(object):
    def __init__(self, client):
        # type: (FrameworkClient) -> None
        self.step = client.step
        self.url = state_url(client)
        self.path = self.url.path.rstrip("/")

    def call(self, action):
        # type: (Callable[[ZooKeeperSession], Any]) -> Any
        """Repeats the action in a new session until it succeeds."""
        while True:
            try:
                session = open_session(self.url)
                try:
                    session.sync()
                    return action(session)
                finally:
                    session.close()
            except EnvironmentError as error:
                if isinstance(error, ZooKeeperRefusal) and error.code == NO_AUTH:
                    raise ElectionClosed("ZooKeeper denies access to " + self.path)
                self.step.wait_or_fail("cannot reach Metronome's ZooKeeper: %s" % error)

    def leader(self):
        # type: () -> Optional[str]
        """The leader's znode. It has the lowest number, and each start of an instance gets a new one."""
        parent = self.path + "/leader-curator"
        names = self.call(lambda session: session.children(parent))
        return parent + "/" + min(names, key=lambda name: name[-10:]) if names else None

    def delete(self, znode):
        # type: (str) -> None
        """A leader that loses its znode exits, and systemd starts it again. Its tasks keep running."""
        self.call(lambda session: session.delete(znode))
