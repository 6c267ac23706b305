"""Compares one definition of Marathon or Metronome as its deployment does."""

from programs.api.secret_env import SecretStep
from programs.drift.comparing import NotCompared, without_prefix
from programs.drift.redaction import redacted

MYPY = False
if MYPY:
    from typing import Callable, List, NoReturn  # noqa: F401

    from programs.api.aliases import Hide, Json  # noqa: F401


class DefinitionStep(SecretStep):
    """A secret that cannot be read affects only its definition."""

    def fail(self, text):
        # type: (str) -> NoReturn
        raise NotCompared(text.split("\n")[0])

    def log_once(self, text):
        # type: (str) -> None
        pass


def changes_of(step, config, field, rules, current, compare):
    # type: (DefinitionStep, Json, str, Json, Json, Callable[[Json, Hide], List[str]]) -> List[str]
    """`compare` gets the input of a deployment, whose `field` has the definition."""
    step.insert_secrets(config[field])
    step.mask.learn(current)

    def hide(text):
        # type: (str) -> str
        return "(secret)" if config.get("isSensitive") else redacted(step.hide(text))

    lines = compare(dict(config, comparison=rules), hide)
    if "comparison" in config:
        # A framework drops the fields of a file that it does not know, and no repair could add them.
        lines += [line for line in compare(config, hide) if line not in lines and ": unset -> " not in line]
    return [without_prefix(line, config["id"] + ".") for line in lines]
