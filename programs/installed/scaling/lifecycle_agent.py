"""The state of the machine's agent, from its metrics and its log."""

import io
import json
import re
import socket
from typing import Any, Dict, List, Tuple

from programs.installed.scaling.lifecycle_machine import run
from programs.shared.daemon_tls import wrap_for_daemon
from programs.shared.http_client import basic_authorization, request_on

# Before Mesos starts its log, it prints errors without a header. The agent's unit tries to restart rsyslog, which can be missing.
PROBLEM_LINE = r"(?m)^ ?(?:[EFW]\d+ .*?\] |I\d+ .*?\] (?=Agent asked)|(?=Failed(?! to try-)|Flag |\S+: (?:error|line) ))(.+)"


def agent_logins(settings):
    # type: (Dict[str, Any]) -> List[Dict[str, str]]
    """The headers for each login that the agent accepts. Its ACLs can deny some of them."""
    if "logins" not in settings:
        return [{}]
    with io.open(settings["logins"], encoding="utf-8") as file:
        text = file.read()
    try:
        pairs = [(each["principal"], each["secret"]) for each in json.loads(text)["credentials"]]
    except ValueError:
        pairs = re.findall(r"(\S+) +(\S+)", text)
    return [{"Authorization": basic_authorization(*pair)} for pair in pairs]


def probe_agent(settings):
    # type: (Dict[str, Any]) -> Tuple[Dict[str, float], str, bool]
    """Returns the agent's metrics, the reason if there are none, and whether the agent runs but refuses this program."""
    # By address, so that neither DNS nor a proxy can make the agent look dead.
    address = settings["address"], settings["port"]
    try:
        for login in agent_logins(settings):
            connection = socket.create_connection(address, 5)
            if settings.get("tls"):
                connection = wrap_for_daemon(connection, settings["name"], settings["tls"])
            response = request_on(connection, "%s:%d" % address, "/metrics/snapshot", dict(login, Connection="close"))
            if response.status == 200:
                body = response.stream.read(int(response.headers.get("content-length", -1)))
                return json.loads(body.decode()), "", False
        return {}, "/metrics/snapshot: HTTP %d" % response.status, response.status in (401, 403)
    except Exception as error:
        return {}, str(error), "CERTIFICATE" in str(error)


def agent_journal(settings):
    # type: (Dict[str, Any]) -> str
    return run("journalctl", "-b", "-a", "-o", "cat", "--since=-%ds" % settings["patience"], "_SYSTEMD_UNIT=" + settings["unit"])


def last_problems(journal):
    # type: (str) -> List[str]
    """The last three different warnings and errors."""
    found = re.findall(PROBLEM_LINE, journal)
    last = [line for index, line in enumerate(found) if line not in found[index + 1 :]][-3:]
    # URLs can have passwords, and errors about JSON quote it.
    return [re.sub(r"(?<=://).*(?=@)|(\{|near:).*", "...", line)[:250] for line in last]
