"""Lists the masters and frameworks that have registered in ZooKeeper. It only reads."""

import json
from typing import Any, Dict, List, Tuple

from programs.cli.adopt.host import decoded
from programs.shared.daemon_settings import ZooKeeperUrl, address_of_pid  # noqa: F401
from programs.shared.zookeeper_client import open_session
from programs.update.checks.probes import exchange

MAX_TOP_ZNODES = 100


class Znodes(object):
    """A session with the first server that serves. Every failure is an EnvironmentError."""

    def __init__(self, url):
        # type: (ZooKeeperUrl) -> None
        self.session = open_session(url)

    def content(self, path):
        # type: (str) -> str
        """Empty for a znode that does not exist."""
        znode = self.session.get(path)
        return "" if znode is None else decoded(znode.data)

    def masters(self, path):
        # type: (str) -> List[Dict[str, str]]
        names = [name for name in self.session.children(path) if name.startswith("json.info_")]
        infos = [json.loads(self.content(path + "/" + name) or "{}") for name in names]
        return [{"name": info.get("hostname"), "address": address_of_pid(info.get("pid", ""))} for info in infos if info]

    def candidates(self, path):
        # type: (str) -> List[str]
        """The hosts in the election of a Marathon or a Metronome."""
        election = path + "/leader-curator"
        hosts = [self.content(election + "/" + name).rpartition(":")[0] for name in self.session.children(election)]
        return [host for host in hosts if host]

    def at_top(self, read):
        # type: (Any) -> List[Tuple[str, Any]]
        """What `masters` or `candidates` finds below each znode at the top. Other software can keep its znodes private."""
        found = []
        for name in self.session.children("/")[:MAX_TOP_ZNODES]:
            try:
                found.append(("/" + name, read("/" + name)))
            except (EnvironmentError, ValueError):
                continue
        return [(path, result) for path, result in found if result]


def four_letter_word(address, port, word):
    # type: (str, int, str) -> str
    try:
        return decoded(exchange(address, port, word.encode("ascii")))
    except EnvironmentError:
        return ""
