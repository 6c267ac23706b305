"""What /proc says about a running process."""

import re
from typing import Callable, Dict, Optional


class ProcessInfo(object):
    """`read_text` returns nothing for a missing file, because the process can end at any time."""

    def __init__(self, folder, read_text):
        # type: (str, Callable[[str], Optional[str]]) -> None
        self.folder = folder
        self.read_text = read_text
        # The program and its arguments.
        self.words = self.file("cmdline").rstrip("\0").split("\0")

    def file(self, name):
        # type: (str) -> str
        return self.read_text(self.folder + "/" + name) or ""

    def field(self, name, pattern):
        # type: (str, str) -> str
        """The first group of a pattern in a file, or empty."""
        match = re.search(pattern, self.file(name), re.M)
        return match.group(1) if match else ""

    def environment(self):
        # type: () -> Dict[str, str]
        entries = [entry.partition("=") for entry in self.file("environ").split("\0")]
        return dict((name, value) for name, separator, value in entries if separator)

    def start_ticks(self):
        # type: () -> Optional[int]
        """The time from the boot to the start of the process."""
        ticks = self.field("stat", r".*\)(?: \S+){19} (\d+)")
        return int(ticks) if ticks else None
