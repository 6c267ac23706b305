"""Everything that `adopt` can do on a machine. No method writes."""

import os
import socket
import subprocess
from itertools import islice
from typing import List, Optional

NOBODY = 65534
CHUNK_BYTES = 65536


def decoded(data):
    # type: (bytes) -> str
    return data.decode("utf-8", "replace")


def become_nobody():
    # type: () -> None
    if os.getuid() == 0:
        os.setgid(NOBODY)
        os.setuid(NOBODY)


class Host(object):
    """A missing file is None or empty. `gaps` and `notes` collect what could not be read, and what was not understood."""

    def __init__(self, root):
        # type: (str) -> None
        self.root = root
        self.gaps = []  # type: List[str]
        self.notes = []  # type: List[str]

    def path(self, path):
        # type: (str) -> bytes
        """Bytes work in every locale."""
        return (self.root + path.replace("\0", "")).encode("utf-8")

    def data(self, path, limit=1 << 24):
        # type: (str, int) -> Optional[bytes]
        # Opening a named pipe would block.
        if not self.is_file(path):
            return None
        try:
            with open(self.path(path), "rb") as stream:
                # Files in /proc/sys refuse a large buffer.
                parts = islice(iter(lambda: stream.read(CHUNK_BYTES), b""), limit // CHUNK_BYTES + 1)
                return b"".join(parts)[:limit]
        except EnvironmentError:
            return None

    def text(self, path):
        # type: (str) -> str
        return decoded(self.data(path) or b"")

    def is_file(self, path):
        # type: (str) -> bool
        return os.path.isfile(self.path(path))

    def is_folder(self, path):
        # type: (str) -> bool
        return os.path.isdir(self.path(path))

    def names(self, folder):
        # type: (str) -> List[str]
        try:
            return sorted(decoded(name) for name in os.listdir(self.path(folder)))
        except EnvironmentError:
            return []

    def files(self, folder, suffix=""):
        # type: (str, str) -> List[str]
        paths = [folder + "/" + name for name in self.names(folder) if name.endswith(suffix)]
        return [path for path in paths if self.is_file(path)]

    def link(self, path):
        # type: (str) -> Optional[str]
        try:
            return decoded(os.readlink(self.path(path)))
        except EnvironmentError:
            return None

    def real_path(self, path):
        # type: (str) -> str
        return decoded(os.path.realpath(self.path(path)))[len(self.root) :]

    def stat(self, path):
        # type: (str) -> Optional[os.stat_result]
        try:
            return os.stat(self.path(path))
        except EnvironmentError:
            return None

    def user_name(self, uid):
        # type: (int) -> str
        entries = [line.split(":") for line in self.text("/etc/passwd").splitlines()]
        return next((entry[0] for entry in entries if entry[2:3] == [str(uid)]), str(uid))

    def resolve(self, name):
        # type: (str) -> List[str]
        """The canonical name, followed by the IPv4 addresses."""
        try:
            canonical, _, addresses = socket.gethostbyname_ex(name)
            return [canonical] + sorted(set(addresses))
        except (EnvironmentError, UnicodeError, TypeError):
            return []

    def query(self, *words):
        # type: (str) -> str
        """The output of a command. It runs without privileges, because even a query of rpm writes lock files as root."""
        try:
            child = subprocess.Popen(words, stdout=subprocess.PIPE, stderr=subprocess.PIPE, preexec_fn=become_nobody)
        except EnvironmentError:
            return ""
        output = child.communicate()[0]
        return decoded(output) if child.returncode == 0 else ""
