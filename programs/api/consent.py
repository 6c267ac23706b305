"""The operator's consent to a loss of data. `terraform/accepted-losses.sh` passes each name as an argument `accept=NAME`."""

import sys
from typing import Set

ACCEPT_LOSS = "MESOS_CONSTRUCTS_ACCEPT_LOSS"


def argument_values(name):
    # type: (str) -> Set[str]
    """The values of all arguments `name=VALUE`."""
    return {argument[len(name) + 1 :] for argument in sys.argv[1:] if argument.startswith(name + "=")}


def accepted_losses():
    # type: () -> Set[str]
    return argument_values("accept")
