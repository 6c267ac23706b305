"""The client for the Mesos operator API. It runs on a master's machine, and contacts only machines that the stack names.

It reads these fields of the input:

- `masters`: their `hosts`, `port`, and `scheme`, and optionally `tls`, `downgrade`, and the file with the `operator`'s credential
- `acls`: the ACLs that the program needs, for error messages
- `ifLeft` (optional): advice to print if a removal fails
- `again` (optional): advice for repeating the program, if Terraform does not run it
"""

import io
import json
import re
import socket
import ssl
import sys
import time
from typing import Any, Dict, Iterable, List, NoReturn, Optional, Tuple

from programs.api.aliases import Json
from programs.api.frameworks.step import APPLY_AGAIN
from programs.shared.daemon_tls import context_for_masters
from programs.shared.http_client import Response, Unreachable, basic_authorization, send

if sys.version_info[0] >= 3:
    from urllib.parse import urlencode
else:
    from urllib import urlencode


class RetryableError(Exception):
    """A temporary failure."""


class ApiError(Exception):
    """An error response. The arguments are the request, the status, and the response body."""

    def describe(self):
        # type: () -> str
        return "%s: Mesos returned %s: %s" % self.args


def announce(text, stream=sys.stdout):
    # type: (str, Any) -> None
    line = "mesos-constructs: %s\n" % text
    stream.flush()
    getattr(stream, "buffer", stream).write(line if isinstance(line, bytes) else line.encode("utf-8"))
    stream.flush()


def agent_address(agent):
    # type: (Json) -> Tuple[str, int]
    """Returns the address and the port from an agent's PID."""
    host, _, port = agent["pid"].partition("@")[2].rpartition(":")
    return host.strip("[]"), int(port)


def used_resources(agent):
    # type: (Json) -> List[Tuple[str, Any]]
    """Returns the resources that an agent's tasks use."""
    return sorted((name, amount) for name, amount in agent.get("used_resources", {}).items() if amount not in (0, "", "[]"))


def format_number(value):
    # type: (float) -> str
    return ("%.3f" % value).rstrip("0").rstrip(".")


def listing(names):
    # type: (Iterable[str]) -> str
    ordered = sorted(names)
    return "; ".join(ordered[:20]) + ("; and %d more" % (len(ordered) - 20) if len(ordered) > 20 else "")


class MesosClient(object):
    def __init__(self, params):
        # type: (Json) -> None
        self.params = params
        self.again = params.get("again", APPLY_AGAIN)
        self.masters = params["masters"]
        self.context = self._tls_context()
        self.credential = self._read_credential()
        self.principal = "the principal %s" % self.credential["principal"] if self.credential else "an unauthenticated client"
        self.leader = None  # type: Optional[Tuple[str, int]]
        self.started = time.time()

    def fail(self, text):
        # type: (str) -> NoReturn
        announce(text, sys.stderr)
        if "ifLeft" in self.params:
            announce(self.params["ifLeft"], sys.stderr)
        sys.exit(1)

    def url(self, host, port, path):
        # type: (str, int, str) -> str
        return "%s://%s:%s%s" % (self.masters["scheme"], host, port, path)

    def send(self, host, port, method, path, body=None, kind=None, timeout=10, tls_error=None):
        # type: (str, int, str, str, Optional[str], Optional[str], float, Optional[type]) -> Tuple[Response, str]
        """Returns the response of any daemon, and its text. A rejected certificate raises `tls_error`, or ends the program."""
        url, headers = self.url(host, port, path), self._headers(host, kind)
        try:
            response = send(method, url, body and body.encode("utf-8"), headers, timeout, self.context)
        except Unreachable as error:
            reason = "%s %s: %s" % (method, url, str(error.cause) or error)
            if self.context and error.is_about_certificate():
                authority = self.masters["tls"].get("authority", "the system's store")
                reason += "; its certificate must match that host name and be signed by the CA in " + authority
                if tls_error:
                    raise tls_error(reason)
                self.fail(reason)
            if not (self.context and self.masters.get("downgrade") and method == "GET"):
                raise RetryableError(reason)
            # While a cluster switches to TLS, some daemons do not have it yet.
            try:
                response = send(method, url.replace("https", "http", 1), None, headers, timeout)
            except Unreachable as plain:
                raise RetryableError("%s %s: %s" % (method, url, str(plain.cause) or plain))
        return response, response.text.strip()

    def call_leader(self, method, path, body=None, form=None):
        # type: (str, str, Any, Optional[List[Tuple[str, Any]]]) -> Any
        """Sends a request to the leading master. Parses the response if it is JSON."""
        host, port = self.leader = self.leader or self._find_leader()
        request, kind, data = method + " " + self.url(host, port, path), None, None
        if form:
            # Mesos expects JSON in all fields except slaveId.
            form = [(field, value if field == "slaveId" else json.dumps(value, sort_keys=True)) for field, value in form]
            kind, data = "application/x-www-form-urlencoded", urlencode(form)
            request += "".join(" %s=%s" % field for field in form)
        elif body is not None:
            kind, data = "application/json", json.dumps(body, sort_keys=True)
            request += " " + data
        try:
            response, text = self.send(host, port, method, path, data, kind)
            status = response.status
            if status in (307, 503):
                raise RetryableError("%s: %s %s" % (request, status, text or "this master is no longer the leader"))
        except RetryableError:
            self.leader = None
            raise
        self._check_login(request, status)
        if status == 403:
            acls = " and ".join(self.params["acls"])
            self.fail("%s: Mesos denied access to %s; the masters' ACLs must allow %s" % (request, self.principal, acls))
        if status not in (200, 202):
            raise ApiError(request, status, text)
        try:
            return json.loads(text)
        except ValueError:
            # An empty text would pass for an empty list.
            if method == "GET":
                raise RetryableError("%s: Mesos returned no valid JSON" % request)
            return text

    def _find_leader(self):
        # type: () -> Tuple[str, int]
        """Returns the leading master's name and port, once it has recovered its registry."""
        hosts, reasons = self.masters["hosts"], []
        for host in hosts:
            try:
                response, _ = self.send(host, self.masters["port"], "GET", "/redirect")
            except RetryableError as error:
                reasons.append(str(error))
                continue
            if response.status != 307:
                reasons.append("%s reports no leader" % host)
                continue
            location = response.headers.get("Location", "")
            match = re.match(r"(?:%s:)?//([^/:]+):(\d+)/?$" % self.masters["scheme"], location)
            if not match or match.group(1).lower() not in [each.lower() for each in hosts]:
                self.fail(
                    "%s redirects to %s, which is not a configured master; expected one of %s"
                    % (host, location, ", ".join(hosts))
                )
            name, port = match.group(1), int(match.group(2))
            response, text = self.send(name, port, "POST", "/api/v1", '{"type":"GET_HEALTH"}', "application/json")
            self._check_login("POST " + self.url(name, port, "/api/v1"), response.status)
            if response.status != 200:
                raise RetryableError("the leading master %s is not healthy: %s %s" % (name, response.status, text))
            return name, port
        raise RetryableError("found no leading master: " + "; ".join(reasons))

    def _check_login(self, request, status):
        # type: (str, int) -> None
        if status == 401:
            fix = "set authentication.operator to a credential that the running masters accept"
            self.fail("%s: Mesos rejected %s; %s" % (request, self.principal, fix))

    def _headers(self, host, kind):
        # type: (str, Optional[str]) -> Dict[str, str]
        headers = {"Accept": "application/json"}
        if kind:
            headers["Content-Type"] = kind
        if self.credential:
            # Agents of a closed cluster have their own login, and must not learn the operator's secret.
            login = self.credential if host.lower() in self.masters["hosts"] else self.credential.get("agents", self.credential)
            headers["Authorization"] = basic_authorization(login["principal"], login["secret"])
        return headers

    def _tls_context(self):
        # type: () -> Optional[ssl.SSLContext]
        tls = self.masters.get("tls")
        if not tls:
            return None
        try:
            return context_for_masters(tls)
        except EnvironmentError as error:
            paths = sorted(tls[name] for name in tls if name != "verify")
            self.fail("cannot use the certificates of this machine, %s: %s" % (", ".join(paths), error))

    def _read_credential(self):
        # type: () -> Optional[Json]
        if "operator" not in self.masters:
            return None
        try:
            with io.open(self.masters["operator"], encoding="utf-8") as stream:
                return json.load(stream)
        except (EnvironmentError, ValueError) as error:
            self.fail(
                "cannot read the operator's credential: %s; see systemctl status secrets.service on %s"
                % (error, socket.gethostname())
            )
