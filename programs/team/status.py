"""Reports one of a team's applications. Agents and Traefik answer with the figures of all applications, which must stay here."""

from typing import List

from programs.api.aliases import Json
from programs.api.frameworks.framework_client import FrameworkClient
from programs.api.frameworks.step import Step
from programs.cli.report import in_parallel, report
from programs.cli.status.application_state import read_application, usage_in
from programs.cli.status.request_counts import read_traffic

MEASURING_SECONDS = 40


def own_traffic(urls, counters):
    # type: (List[str], List[str]) -> List[Json]
    return [
        {"counts": {name: each["counts"][name] for name in counters if name in each["counts"]}} if "counts" in each else each
        for each in read_traffic(urls if counters else [])
    ]


def report_application(step, share):
    # type: (Step, Json) -> None
    found = read_application(FrameworkClient(step), step.config["id"])
    if found is None:
        return report({"application": None, "usage": None})
    readers = {"usage": lambda: usage_in(found), "traffic": lambda: own_traffic(share.get("metricsUrls", []), found["counters"])}
    figures = in_parallel(lambda name: readers[name](), readers, MEASURING_SECONDS)
    unread = [{"unknown": "cannot read Traefik's metrics within %d seconds" % MEASURING_SECONDS}]
    report({"application": found, "usage": figures.get("usage"), "traffic": figures.get("traffic", unread)})
