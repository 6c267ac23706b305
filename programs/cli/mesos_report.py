"""The entry point of a program that asks the masters for a command."""

from typing import Callable

from programs.api.aliases import Json
from programs.api.frameworks.step import read_input
from programs.api.masters.mesos_client import ApiError, MesosClient, RetryableError
from programs.cli.report import report


def report_from_mesos(ask):
    # type: (Callable[[MesosClient], Json]) -> None
    """Reports the result of `ask`, or fails with the reason why Mesos gave none."""
    mesos = MesosClient(read_input())
    try:
        report(ask(mesos))
    except RetryableError as error:
        mesos.fail(str(error))
    except ApiError as error:
        mesos.fail(error.describe())
