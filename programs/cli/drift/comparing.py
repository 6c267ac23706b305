"""What the programs that compare Marathon, Metronome, and masters have in common.

Their input has the fields of the service's client, and these:

- `definitions`: the inputs of the deploy programs. Most lack `comparison`. `isSensitive` hides all values
- `rules`: the usual `comparison`, by kind
- `unfinished`: what is in a stack without a definition, with `kind`, and `id` or `role`
"""

from typing import Callable, Iterable, List, Optional, Tuple

from programs.api.aliases import Json
from programs.api.comparison import NotCompared
from programs.cli.drift.redaction import redacted
from programs.cli.report import report

MISSING = "missing"


def without_prefix(line, prefix):
    # type: (str, str) -> str
    return line[len(prefix) :] if line.startswith(prefix) else line


def report_comparison(definitions, compare, unmanaged, unlisted=None):
    # type: (List[Json], Callable[[Json], List[str]], Iterable[Tuple[str, str]], Optional[str]) -> None
    changes, errors = {}, {}
    for index, definition in enumerate(definitions):
        try:
            lines = compare(definition)
        except NotCompared as error:
            errors[index] = error.args[0]
            continue
        if lines:
            changes[index] = [redacted(line) for line in lines]
    others = [{"kind": kind, "name": name} for kind, name in sorted(set(unmanaged))]
    report({"changes": changes, "errors": errors, "unmanaged": others, "unlisted": unlisted})
