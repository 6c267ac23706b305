"""Parses the settings of running daemons, for the command `adopt` and for the first update of an adopted host."""

import json
import re
from typing import Any, List, Tuple

TEXT_TYPES = (str, type(b"".decode("ascii")))


class ZooKeeperUrl(object):
    def __init__(self, url):
        # type: (str) -> None
        match = re.match(r"(?s)zk://(?:(.*)@)?([^/]*)(.*)", url.strip())
        self.login, hosts, self.path = match.groups("") if match else ("", "", "")
        servers = [server.strip().partition(":") for server in hosts.split(",") if server.strip()]
        self.servers = [(name, int(port) if port.isdigit() else 2181) for name, _, port in servers]


def address_of_pid(pid):
    # type: (str) -> str
    """A process of libprocess is `name@address:port`."""
    return pid.rpartition("@")[2].rpartition(":")[0]


def without_scheme(value):
    # type: (str) -> str
    return re.sub("^file://", "", value)


def as_list(value):
    # type: (Any) -> List[Any]
    """Mesos accepts a single object in place of a list."""
    return value if isinstance(value, list) else [value]


def read_credentials(text):
    # type: (str) -> Tuple[str, List[Tuple[str, str]]]
    """The format of a file of Mesos credentials, and its logins. Mesos reads JSON, or a principal and its secret on each line."""
    try:
        document = json.loads(text)
    except ValueError:
        # In broken JSON, the first word of a line is no principal.
        is_json = re.match(r"\W*\{", text)
        return "text", [] if is_json else re.findall(r"(?m)^[ \t]*(\S+)[ \t]+(\S+)[ \t\r]*$", text)
    if not isinstance(document, dict):
        return "text", []
    entries = document.get("credentials", document)
    pairs = [(each.get("principal"), each.get("secret", "")) for each in as_list(entries) if isinstance(each, dict)]
    logins = [pair for pair in pairs if all(isinstance(part, TEXT_TYPES) for part in pair)]  # type: List[Any]
    return "list" if "credentials" in document else "single", logins
