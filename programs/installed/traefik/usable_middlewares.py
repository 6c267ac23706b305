"""The mistakes in a login or an allow list for which Traefik 2 drops it, together with its routers."""

import io
import os
import socket
from typing import Dict, Set, Tuple

from programs.installed.traefik.label_routing import Options, items_of

# The number of colons in each user.
LOGINS = {"basicauth": 1, "digestauth": 2}

# Whether a file is valid, by its path and the number of colons. Many routers can share one long file.
CheckedFiles = Dict[Tuple[str, int], bool]


def types_of(options):
    # type: (Options) -> Set[str]
    return {name.split(".")[0] for name, value in options.items() if "." in name or value.lower() == "true"}


def is_usable(options, files):
    # type: (Options, CheckedFiles) -> bool
    types = types_of(options)
    if len(types) != 1:
        return False
    kind = types.pop()
    if kind in LOGINS:
        path, colons = options.get(kind + ".usersfile"), LOGINS[kind]
        if path and (path, colons) not in files:
            files[path, colons] = is_file_of_users(path, colons)
        has_users = all(user.count(":") == colons for user in items_of(options, kind + ".users"))
        return has_users and (not path or files[path, colons])
    if kind in ("ipallowlist", "ipwhitelist"):
        blocks = items_of(options, kind + ".sourcerange")
        return bool(blocks) and all(map(is_block, blocks))
    return kind != "forwardauth" or bool(options.get("forwardauth.address"))


def is_file_of_users(path, colons):
    # type: (str, int) -> bool
    """The filter runs as Traefik's user, so both can read the same files."""
    try:
        # A pipe or a device may never end.
        if not os.path.isfile(path):
            return False
        with io.open(path, "rb") as file:
            lines = (line.strip() for line in file)
            return all(line.count(b":") == colons for line in lines if line and not line.startswith(b"#"))
    except (EnvironmentError, TypeError, ValueError):
        return False


def is_block(text):
    # type: (str) -> bool
    address, slash, length = text.partition("/")
    try:
        bits = 8 * len(socket.inet_pton(socket.AF_INET6 if ":" in address else socket.AF_INET, address))
        return not slash or length.isdigit() and int(length) <= bits
    except (socket.error, TypeError, ValueError):
        return False
