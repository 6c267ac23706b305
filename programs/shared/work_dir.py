"""What the library keeps and measures in an agent's work directory."""

import os

# The settings that the agent has registered with.
IDENTITY_RECORD = "identity.json"


def file_system_megabytes(folder):
    # type: (str) -> int
    size = os.statvfs(folder)
    return size.f_blocks * size.f_frsize >> 20
