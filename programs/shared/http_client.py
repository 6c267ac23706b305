"""The HTTP client of all programs.

It follows no redirect, because that could send a login to a different host. Every HTTP status is a response, not an exception.
"""

import ssl
import sys

if sys.version_info[0] >= 3:
    from http.client import HTTPException
    from urllib.request import HTTPHandler, HTTPSHandler, OpenerDirector, ProxyHandler, Request
else:
    from httplib import HTTPException
    from urllib2 import HTTPHandler, HTTPSHandler, OpenerDirector, ProxyHandler, Request

MYPY = False
if MYPY:
    from typing import Any, Dict, Optional  # noqa: F401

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
    def __init__(self, status, headers, body):
        # type: (int, Any, bytes) -> None
        self.status = status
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
    stream = open_url(method, url, body, headers, timeout, context, use_proxy)
    try:
        return Response(stream.getcode(), stream.info(), stream.read())
    except CONNECTION_ERRORS as error:
        raise Unreachable(error)
    finally:
        stream.close()
