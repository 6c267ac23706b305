"""Writes a file with secrets."""

import os
import pwd
from typing import Any, Dict


def replace_secret_file(file, data):
    # type: (Dict[str, Any], bytes) -> None
    """Replaces the file at `path` in one step. It has its `owner` and its `mode` before it has the data."""
    folder, name = os.path.split(file["path"])
    draft = folder + "/.new-" + name
    if os.path.lexists(draft):
        os.remove(draft)
    fd = os.open(draft, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
    user = pwd.getpwnam(file["owner"])
    os.fchown(fd, user.pw_uid, user.pw_gid)
    os.fchmod(fd, int(file["mode"], 8))
    with os.fdopen(fd, "wb") as out:
        out.write(data)
        out.flush()
        os.fsync(fd)
    os.rename(draft, file["path"])
