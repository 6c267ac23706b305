"""The changed lines of each file in a preview, without passwords."""

import difflib
import os
import re
from typing import Dict, List

from programs.shared.hiding import MARKER, Hider
from programs.update.adopted.file_plan import FLAG_FILE, Action  # noqa: F401
from programs.update.adopted.staged import Staged, text_in  # noqa: F401

ASSIGNMENT = re.compile(r"(?m)^((?:export )?[ \t]*([\w.-]+)[ \t]*=[ \t]*)(.*)")


def public_lines(hider, path, text):
    # type: (Hider, str, str) -> List[str]
    """Comments often have an old password, in any form. So can a file among the flags whose name is no flag."""
    is_flag = re.match(FLAG_FILE, path) is not None
    name = os.path.basename(path)
    if text and is_flag and not re.match(r"\??[a-z_]+\Z", name):
        return ["(not shown)"]
    text = re.sub(r"(?m)^\s*[#;].*", "", text).strip()
    # Without quotes, the value of a variable or of a Java property ends only with its line.
    text = ASSIGNMENT.sub(lambda match: match.group(1) + hider.named(match.group(2), match.group(3)), text)
    return [line.rstrip() for line in (hider.named(name, text) if is_flag else hider.text(text)).split("\n") if line.strip()]


def file_diffs(staged, actions):
    # type: (Staged, List[Action]) -> Dict[str, List[str]]
    """Leaves out the files with secrets, and the library's programs."""
    # No digest leaves this function, so the key need not be secret.
    hider = Hider("preview", True)
    for password in staged.passwords:
        hider.marker(password)
    paths = [path for _, path, _ in actions if path in staged.paths + staged.deleted and not path.startswith("/usr/local/sbin/")]
    diffs = {}
    # The first round finds passwords that also occur in other files.
    for path in [each for each in paths if not each.endswith("/secrets.json")] * 2:
        old, new = (public_lines(hider, path, text or "") for text in (text_in(path), staged.text(path)))
        lines = list(difflib.unified_diff(old, new, n=0, lineterm=""))[2:]
        diffs[path] = [MARKER.sub("(secret)", line[0] + " " + line[1:]) for line in lines if not line.startswith("@@")]
    return diffs
