"""The ways in which a health check fails."""

import errno
import re
import socket

TIMEOUT_SECONDS = 10


class CheckError(Exception):
    """A failure that can pass."""


class AccessDenied(CheckError):
    """The server runs, but refuses the check."""


class NotServing(CheckError):
    """Proof that a server does not serve: it has refused the connection, or has said so itself."""


class NoAnswer(CheckError):
    """A server is silent. It can be slow or cut off, and still vote."""


class PermanentError(CheckError):
    """Waiting cannot help."""


class StartError(PermanentError):
    """The service's program cannot run."""


def describe_error(error):
    # type: (Exception) -> str
    text = getattr(error, "strerror", None) or str(error) or type(error).__name__
    if isinstance(error, CheckError):
        return text
    if "timed out" in text:
        return "no answer within %d seconds" % TIMEOUT_SECONDS
    text = re.sub(r"\[SSL.*?\] | \(_ssl\.c:\d+\)", "", text)
    file = getattr(error, "filename", None)
    return (file + ": " if file else "") + text[:1].lower() + text[1:]


def failed_request(prefix, error):
    # type: (str, Exception) -> CheckError
    """The error for an exception of a request. Errors of TLS and of files say nothing about the server."""
    text, number = prefix + describe_error(error), getattr(error, "errno", None)
    if number == errno.ECONNREFUSED:
        return NotServing(text)
    if "timed out" in str(error) or isinstance(error, socket.gaierror) or number in (errno.EHOSTUNREACH, errno.ENETUNREACH):
        return NoAnswer(text)
    return CheckError(text)
