"""write-secrets DESCRIPTION: fetches secrets, and writes the files that the description lists.

It gets all secrets before it writes the first file. If a secret is unavailable at a later boot, all files stay unchanged.
"""

import base64
import json
import os
import random
import sys
import time
from typing import Any, Dict, List

from programs.installed.security.secret_formats import escape_secret
from programs.shared.aws_errors import AwsError
from programs.shared.host_file import HostFileError, read_host_file
from programs.shared.secret_file import replace_secret_file
from programs.shared.secret_store import fetch_secret, json_field

FILE_PREFIX = "file://"


class FetchError(Exception):
    """AWS has not returned a secret."""


def fetch_with_retries(name, attempts):
    # type: (str, int) -> bytes
    for _ in range(attempts):
        try:
            return fetch_secret(name)
        except Exception as error:
            reason = "%s: %s %s" % (name, error, error.body.decode("ascii", "ignore") if isinstance(error, AwsError) else "")
        time.sleep(random.uniform(1, 9))
    raise FetchError(reason)


def secret_of(piece, fetched, attempts):
    # type: (Dict[str, Any], Dict[str, bytes], int) -> bytes
    """Adds a new secret to `fetched`, so that all files get the same value."""
    name, pattern = piece["secret"], piece.get("pattern")
    key = name if pattern is None else "%s %s" % (name, pattern)
    if key not in fetched:
        is_file = name.startswith(FILE_PREFIX)
        fetched[key] = read_host_file(name[len(FILE_PREFIX) :], pattern) if is_file else fetch_with_retries(name, attempts)
    return fetched[key]


def content_of(pieces, fetched, attempts):
    # type: (List[Dict[str, Any]], Dict[str, bytes], int) -> bytes
    return b"".join(bytes_of(piece, fetched, attempts) for piece in pieces)


def bytes_of(piece, fetched, attempts):
    # type: (Dict[str, Any], Dict[str, bytes], int) -> bytes
    if "base64" in piece:
        return base64.b64encode(content_of(piece["base64"], fetched, attempts))
    name = piece.get("secret", "")
    data = secret_of(piece, fetched, attempts) if name else piece["text"].encode("utf-8")
    if "field" not in piece and "escape" not in piece:
        return data
    try:
        text = data.decode("utf-8")
        if "field" in piece:
            text = json_field(text, piece["field"])
    except Exception:
        raise ValueError("%s: must be UTF-8 text, and a jsonField must name one value in it" % name)
    return escape_secret(name or "plain text", text, piece.get("escape", "")).encode("utf-8")


def main():
    # type: () -> None
    path = sys.argv[1]
    has_all_files = False
    try:
        with open(path) as description:
            files = json.load(description)
        # A file that is newer than the description is from an earlier boot.
        described_at = os.path.getmtime(path)
        has_all_files = all(os.path.isfile(file["path"]) and os.path.getmtime(file["path"]) > described_at for file in files)
        fetched = {}  # type: Dict[str, bytes]
        contents = []
        for file in files:
            path = file["path"]
            contents.append(content_of(file["content"], fetched, 5 if has_all_files else 30))
        for file, data in zip(files, contents):
            path = file["path"]
            if not os.path.isdir(os.path.dirname(path)):
                os.makedirs(os.path.dirname(path), 0o755)
            replace_secret_file(file, data)
    except Exception as error:
        line = "write-secrets: %s: %s" % (path, " ".join(str(error).split()))
        if not (has_all_files and isinstance(error, (FetchError, HostFileError))):
            sys.exit(line)
        # The prefix makes it a warning in the journal.
        sys.stderr.write("<4>%s; keeping the existing files\n" % line)


if __name__ == "__main__":
    main()
