"""write-secrets DESCRIPTION: like write_secrets.py, for machines that also read secrets from their own files."""

import json
import os
import sys
from typing import Any, Dict, List

from programs.installed.security.write_secrets import FetchError, content_of
from programs.shared.host_file import HostFileError, read_host_file
from programs.shared.secret_file import replace_secret_file


def with_host_files(piece, fetched):
    # type: (Dict[str, Any], Dict[str, bytes]) -> Dict[str, Any]
    """Adds the secrets in files to `fetched`. Returns the piece with the names that they have there."""
    if "base64" in piece:
        return {"base64": [with_host_files(part, fetched) for part in piece["base64"]]}
    if not piece.get("secret", "").startswith("file://"):
        return piece
    path, pattern = piece["secret"][len("file://") :], piece.get("pattern")
    name = "%s in %s" % (pattern or "the text", path)
    fetched[name] = read_host_file(path, pattern)
    return dict({key: value for key, value in piece.items() if key != "pattern"}, secret=name)


def secret_contents(files, attempts):
    # type: (List[Dict[str, Any]], int) -> List[bytes]
    fetched = {}  # type: Dict[str, bytes]
    return [b"".join(content_of(with_host_files(each, fetched), fetched, attempts) for each in file["content"]) for file in files]


def write_described_files():
    # type: () -> None
    has_all_files = False
    try:
        with open(sys.argv[1]) as description:
            files = json.load(description)
        described_at = os.path.getmtime(sys.argv[1])
        has_all_files = all(os.path.isfile(file["path"]) and os.path.getmtime(file["path"]) > described_at for file in files)
        for file, data in zip(files, secret_contents(files, 5 if has_all_files else 30)):
            if not os.path.isdir(os.path.dirname(file["path"])):
                os.makedirs(os.path.dirname(file["path"]), 0o755)
            replace_secret_file(file, data)
    except Exception as error:
        line = "write-secrets: %s" % " ".join(str(error).split())
        if not (has_all_files and isinstance(error, (FetchError, HostFileError))):
            sys.exit(line)
        sys.stderr.write("<4>%s; keeping the existing files\n" % line)


if __name__ == "__main__":
    write_described_files()
