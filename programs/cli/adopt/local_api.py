"""Reads from the API of a daemon on this machine, with the logins that the daemon itself accepts."""

import json
import ssl
from typing import Any, List, Optional, Tuple

from programs.cli.adopt.host import Host  # noqa: F401
from programs.cli.adopt.system import listening_address
from programs.shared.http_client import Unreachable, basic_authorization, send


class Unreadable(Exception):
    """The message has no text from the server, which could contain a password."""

    def __init__(self, message, status=0):
        # type: (str, int) -> None
        Exception.__init__(self, message)
        self.status = status


def local_tls(certificate=None, key=None):
    # type: (Optional[bytes], Optional[bytes]) -> ssl.SSLContext
    """The connection never leaves the machine, so the server's certificate would prove nothing."""
    try:
        context = ssl.create_default_context()
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        # Mesos' default list contains only old ciphers.
        context.set_ciphers("DEFAULT")
        if certificate:
            context.load_cert_chain(certificate, key, lambda: b"")
    except (EnvironmentError, AttributeError):
        raise Unreadable("this machine's Python cannot use the daemon's TLS certificate and key")
    return context


class LocalApi(object):
    def __init__(self, host, port, logins, context=None):
        # type: (Host, int, List[Tuple[str, str]], Optional[ssl.SSLContext]) -> None
        self.address = listening_address(host, port)
        if self.address is None:
            raise Unreadable("nothing listens on port %d" % port)
        self.url = "%s://%s:%d" % ("https" if context else "http", self.address, port)
        self.logins = logins
        self.context = context
        # Who sent the last request, or None without a login.
        self.principal = None  # type: Optional[str]

    def read(self, path, call=None):
        # type: (str, Optional[str]) -> Any
        """Sends GET, or a call of Mesos' operator API such as GET_QUOTA."""
        body = json.dumps({"type": call}).encode("ascii") if call else None
        anonymous = [None]  # type: List[Any]
        for login in anonymous + self.logins:
            # A standby of Metronome rejects a content type without a body.
            headers = (
                {"Accept": "application/json", "Content-Type": "application/json"} if call else {"Accept": "application/json"}
            )
            if login:
                headers["Authorization"] = basic_authorization(*login)
            try:
                response = send("POST" if call else "GET", self.url + path, body, headers, 30, self.context)
            except Unreachable as error:
                raise Unreadable("%s does not answer (%s)" % (self.url, type(error.cause).__name__))
            self.principal = login[0] if login else None
            if response.status not in (401, 403):
                break
        name = call or path
        if response.status in (401, 403):
            tried = "refuses the logins on this machine" if self.logins else "needs a login, and this machine has none"
            raise Unreadable("%s %s (status %d)" % (name, tried, response.status), response.status)
        if response.status != 200:
            raise Unreadable("%s answers with status %d" % (name, response.status), response.status)
        try:
            return json.loads(response.text)
        except ValueError:
            raise Unreadable("%s answers without JSON" % name)

    def read_if_present(self, path, default, absent=(404,)):
        # type: (str, Any, Tuple[int, ...]) -> Any
        """For an endpoint that old versions lack, or that Mesos' firewall can close."""
        try:
            return self.read(path)
        except Unreadable as error:
            if error.status not in absent:
                raise
            return default
