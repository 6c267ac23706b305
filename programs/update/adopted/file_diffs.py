"""The changed lines of each file in a preview, without passwords."""

import difflib
import os
import re
from typing import Any, Dict, List

from programs.shared.hiding import MARKER, Hider
from programs.shared.processes import text_in
from programs.update.adopted.file_plan import FLAG_FILE, Action  # noqa: F401
from programs.update.adopted.staged import Staged  # noqa: F401

# A variable, or a property of Java. Without quotes, its value ends only with its line.
ASSIGNMENT = re.compile(r"(?m)^((?:export )?[ \t]*([\w.-]+)[ \t]*[=: \t][ \t]*)(.*)")
# Other deleted files, and a stray file among the flags, can be a bare password.
KNOWN_FILE = re.compile(FLAG_FILE + r"(\??[a-z_]+|(attributes|resources)/[\w.-]+)\Z|/etc/(systemd|default|init)/")
# A random word can be one part of a longer key.
HIDDEN = re.compile(r"(?:[\w+/]*%s)+[\w+/=]*" % MARKER.pattern)
ZOO_CFG = "/etc/zookeeper/conf/zoo.cfg"


def public_lines(hider, passwords, path, text):
    # type: (Hider, List[str], str, str) -> List[str]
    """Comments often have an old password, in any form."""

    def assignment(match):
        # type: (Any) -> str
        start, name, value = match.groups()
        return start + (hider.marker(value) if value.replace("\\", "") in passwords else hider.named(name, value))

    text = ASSIGNMENT.sub(assignment, re.sub(r"(?m)^\s*[#;].*|[ \t]#.*", "", text).replace("\\\n", "").strip())
    text = hider.named(os.path.basename(path), text) if re.match(FLAG_FILE, path) else hider.text(text)
    return [line.rstrip() for line in text.split("\n") if line.strip()]


def file_diffs(staged, actions):
    # type: (Staged, List[Action]) -> Dict[str, List[str]]
    """Leaves out the library's programs, and the files with secrets except for zoo.cfg."""
    # No digest leaves this function, so the key need not be secret.
    hider = Hider("preview", True)
    for password in staged.passwords:
        hider.marker(password)
    passwords = [password.replace("\\", "") for password in staged.passwords]
    shown = staged.paths + [path for path in staged.deleted if KNOWN_FILE.match(path)] + [ZOO_CFG]
    paths = [path for _, path, _ in actions if path in shown and not re.match(r"/usr/local/sbin/|.*/secrets\.json", path)]
    diffs = {}
    # The first round only finds passwords that also occur in other files.
    for path in paths + paths:
        old, new = (public_lines(hider, passwords, path, text or "") for text in (text_in(path), staged.text(path)))
        lines = list(difflib.unified_diff(old, new, n=0, lineterm=""))[2:]
        diffs[path] = [HIDDEN.sub("(secret)", line[0] + " " + line[1:]) for line in lines if not line.startswith("@@")]
    return diffs
