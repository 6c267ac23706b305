"""The ways in which a health check fails."""

import re

TIMEOUT_SECONDS = 10


class CheckError(Exception):
    """A failure that can pass."""


class AccessDenied(CheckError):
    """The server runs, but refuses the check."""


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
