"""Escapes a secret for the format of its file. `SecretText` in lib/machine/machine-fragment.ts describes the formats."""

import json
import re
from typing import Callable, Dict


def escape_for_shell(text):
    # type: (str) -> str
    return re.sub(r'["\\$\x60]', r"\\\g<0>", text)


ESCAPES = {
    "environment": escape_for_shell,
    "jaas": lambda text: re.sub(r'["\\]', r"\\\g<0>", text),
    "json": lambda text: json.dumps(text)[1:-1],
    "url": lambda text: "".join("%%%02X" % byte for byte in bytearray(text.encode("utf-8"))),
    "xml": lambda text: re.sub("[&<>\r]", lambda match: "&#%d;" % ord(match.group()), text),
    "marathonZkVariable": escape_for_shell,
}  # type: Dict[str, Callable[[str], str]]

# Patterns for the UTF-8 of characters that a format cannot store.
FORBIDDEN = {
    "environment": b"[\0-\x08\n-\x1f\x7f]",
    # Java replaces the names of properties in braces after a dollar sign, in every text.
    "jaas": b"[\0-\x1f\x7f]|[$][{]",
    # Control characters, U+FFFE, and U+FFFF.
    "xml": b"[\0-\x08\x0b\x0c\x0e-\x1f]|\xef\xbf[\xbe\xbf]",
    # The first / ends the list of servers. Members hash the bytes of their own encoding.
    "zkUrl": b"[^ -.0-~]",
    # Here, the first @ ends the password.
    "marathonZkUrl": b"[^ -?A-~]",
    "marathonZkVariable": b"[^ -?A-~]",
}


def escape_secret(name, text, form):
    # type: (str, str, str) -> str
    if form in FORBIDDEN and re.search(FORBIDDEN[form], text.encode("utf-8")):
        raise ValueError("%s: contains a character that this file cannot store; change the secret" % name)
    return ESCAPES[form](text) if form in ESCAPES else text
