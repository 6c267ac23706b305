"""run-command.py FOLDER: prints the result of a script of Run Command, on a machine whose systemd reloads before each unit starts."""

import server  # noqa: F401

# isort: split
import json
import re
import shlex
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace

import run_command

FOLDER = Path(sys.argv[1])
COMMANDS = "/var/lib/amazon/ssm"


def on_root_disk(text: str) -> str:
    return text.replace(COMMANDS, f"{FOLDER}/files/root{COMMANDS}")


def run_after_reload(systemd_run: str, _seconds: int) -> None:
    """systemd 252 escapes `;` and `$` in the file of a transient unit, and keeps the backslashes when it reads that file again."""
    words = [word for word in shlex.split(systemd_run)[1:] if not word.startswith("--")]
    for file in FOLDER.rglob("*"):
        if file.is_file():
            file.write_text(on_root_disk(file.read_text()))
    subprocess.run([on_root_disk(re.sub(r"[;$]", r"\\\g<0>", word)) for word in words], check=False)


machine = SimpleNamespace(folder=FOLDER, run=run_after_reload)
print(json.dumps(run_command.execute("first", machine, {"commands": ["echo result; echo problem >&2", "exit 3"]})))
