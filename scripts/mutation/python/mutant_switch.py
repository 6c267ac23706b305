"""Python's side of switches.js. In the project's copy, it is a module of `programs`, so it also runs in bundles and in Python 2.7."""

import json
from resource import RLIMIT_CPU, setrlimit

MUTANT_SETTINGS_FILE = "<settings>"
MUTANT_HITS_FILE = "<hits>"

# An endless loop need not pass a switch. The limit also applies without a mutant, so a slow program is no kill.
MUTANT_CPU_SECONDS = 10

MUTANTS_REACHED = set()


def read_mutant_settings():
    with open(MUTANT_SETTINGS_FILE) as file:
        return json.load(file)


ACTIVE_MUTANT = read_mutant_settings().get("activeMutant")
setrlimit(RLIMIT_CPU, (MUTANT_CPU_SECONDS, MUTANT_CPU_SECONDS))


def is_mutant(key):
    """Records the first hit at once, because a test can kill its program."""
    if key not in MUTANTS_REACHED:
        MUTANTS_REACHED.add(key)
        with open(MUTANT_HITS_FILE, "a") as file:
            file.write(json.dumps({key: 1}) + "\n")
    return key == ACTIVE_MUTANT
