"""Reads the secret of `Secret.fromFile()`."""

import os
import re
from typing import Optional

# An adoption keeps each file that it replaces or deletes here.
ORIGINALS = "/var/lib/mesos-constructs/adopted"


class HostFileError(Exception):
    """The message names the file, and quotes nothing from it."""


def read_host_file(path, pattern=None):
    # type: (str, Optional[str]) -> bytes
    source = ORIGINALS + path if os.path.isfile(ORIGINALS + path) else path
    try:
        with open(source, "rb") as file:
            data = file.read()
    except EnvironmentError as error:
        raise HostFileError("cannot read %s (%s); put the secret there" % (source, error.strerror))
    if pattern is not None:
        try:
            found = re.search(pattern.encode("utf-8"), data, re.M)
        except re.error as error:
            raise HostFileError("the pattern for %s is invalid (%s); correct it" % (source, error))
        data = (found.group(1) if found else None) or b""
    elif re.match(b"[^\\x00-\\x08\n]*\n\\Z", data):
        data = data.rstrip(b"\r\n")
    if not data:
        raise HostFileError(
            "%s %s; put the secret there" % (source, "is empty" if pattern is None else "does not match the pattern")
        )
    return data
