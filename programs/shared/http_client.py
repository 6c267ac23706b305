"""The HTTP client of all programs.

It follows no redirect, because that could send a login to a different host. Every HTTP status is a response, not an exception.

Use `send()` or `open_url()`. Programs that need control of the socket, or that read a stream by line, use `request_on()`.
"""

import base64
import re
import ssl
import sys
from typing import Any, Dict, Optional

if sys.version_info[0] >= 3:
    from http.client import HTTPException
    from urllib.request import HTTPHandler, HTTPSHandler, OpenerDirector, ProxyHandler, Request
else:
    from httplib import HTTPException
    from urllib2 import HTTPHandler, HTTPSHandler, OpenerDirector, ProxyHandler, Request


# Before Python 3.7, a mismatched host name is not an SSLError.
CertificateError = getattr(ssl, "CertificateError", ssl.SSLError)
CONNECTION_ERRORS = (EnvironmentError, HTTPException, CertificateError)


class Unreachable(Exception):
    """The server sent no complete response. It may still have acted on the request."""

    def __init__(self, error):
        # type: (Exception) -> None
        Exception.__init__(self, str(error) or type(error).__name__)
        self.cause = error if isinstance(error, ssl.SSLError) else getattr(error, "reason", error)  # type: Any

    def is_about_certificate(self):
        # type: () -> bool
        """Whether one side rejected the other's certificate. A retry cannot fix that."""
        return isinstance(self.cause, CertificateError) or "certificate" in str(self.cause).lower()


class Response(object):
    def __init__(self, status, headers, body, reason=""):
        # type: (int, Any, bytes, str) -> None
        self.status = status
        self.reason = reason
        self.headers = headers
        self.body = body
        self.text = body.decode("utf-8", "replace")


def open_url(method, url, body=None, headers=None, timeout=30, context=None, use_proxy=False):
    # type: (str, str, Any, Optional[Dict[str, str]], float, Optional[ssl.SSLContext], bool) -> Any
    """Returns a stream with `getcode()`, `info()`, `read()`, and `close()`. With `use_proxy`, the environment's proxy settings apply."""
    opener = OpenerDirector()
    if use_proxy:
        opener.add_handler(ProxyHandler())
    opener.add_handler(HTTPHandler())
    if url.startswith("https:"):
        # Without a context, the Python of CentOS 7 verifies no certificate.
        opener.add_handler(HTTPSHandler(context=context or ssl.create_default_context()))
    # Python 2 cannot join a Unicode request line with a binary body.
    request = Request(str(url), body, headers or {})
    request.get_method = lambda: str(method)  # type: ignore[method-assign]
    try:
        return opener.open(request, timeout=timeout)
    except CONNECTION_ERRORS as error:
        raise Unreachable(error)


def send(method, url, body=None, headers=None, timeout=30, context=None, use_proxy=False):
    # type: (str, str, Any, Optional[Dict[str, str]], float, Optional[ssl.SSLContext], bool) -> Response
    return read_response(open_url(method, url, body, headers, timeout, context, use_proxy))


def read_response(stream):
    # type: (Any) -> Response
    try:
        body = stream.read()
        length = stream.info().get("Content-Length", "").strip()
        # Python 2 does not notice a response that ends early.
        if length.isdigit() and len(body) < int(length) and stream.getcode() not in (204, 304):
            raise IOError("the response ended after %d of %s bytes" % (len(body), length))
        return Response(stream.getcode(), stream.info(), body, stream.msg)
    except CONNECTION_ERRORS as error:
        raise Unreachable(error)
    finally:
        stream.close()


def trusting(certificate):
    # type: (str) -> ssl.SSLContext
    context = ssl.create_default_context()
    context.load_verify_locations(certificate)
    # X509_V_FLAG_PARTIAL_CHAIN: trust the certificate even if its issuer is unknown.
    context.verify_flags |= 0x80000
    return context


def basic_authorization(user, password):
    # type: (str, str) -> str
    return "Basic " + str(base64.b64encode((user + ":" + password).encode("utf-8")).decode("ascii"))


def first_line_of(answer):
    # type: (bytes) -> str
    """The start of an unexpected answer, for a message."""
    line = answer.decode("latin-1").strip().split("\n")[0].strip()
    return re.sub("[^ -~]", "?", line)[:100] or "an empty answer"


class OpenResponse(object):
    """Reads the head of a response from a file. The names of `headers` are in lower case, and `stream` has the body."""

    def __init__(self, stream):
        # type: (Any) -> None
        line = stream.readline(65536)
        if not re.match(b"HTTP/[0-9][.][0-9] [0-9]{3}", line):
            raise ValueError("expected HTTP, got " + first_line_of(line))
        self.status = int(line[9:12])
        self.status_text = first_line_of(line[9:])
        self.stream = stream
        self.headers = {}  # type: Dict[str, str]
        for header in iter(lambda: stream.readline(65536).strip(), b""):
            name, _, value = header.decode("latin-1").partition(":")
            self.headers[name.lower()] = value.strip()


def format_request(method, host, path, headers, body="", version="1.0"):
    # type: (str, str, str, Dict[str, str], str, str) -> bytes
    """HTTP/1.0 keeps the server from sending chunks, which Python 2.7 cannot read by line. The body ends with the connection."""
    lines = ["%s %s HTTP/%s" % (method, path, version), "Host: " + host] + ["%s: %s" % each for each in sorted(headers.items())]
    return "\r\n".join(lines + ["", body]).encode("utf-8")


def request_on(connection, host, path, headers, version="1.0"):
    # type: (Any, str, str, Dict[str, str], str) -> OpenResponse
    """Sends GET on a connected socket. Raises the socket's errors, and ValueError if the answer is not HTTP."""
    connection.sendall(format_request("GET", host, path, headers, version=version))
    return OpenResponse(connection.makefile("rb"))
