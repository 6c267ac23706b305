"""Explains why instances wait in Marathon's queue."""

from typing import Dict

from programs.api.aliases import Json
from programs.api.frameworks.framework_client import FrameworkClient

DECLINE_REASONS = {
    "AgentMaintenance": "agent in maintenance",
    "DeclinedScarceResources": "agent kept free for tasks with GPUs",
    "InsufficientCpus": "not enough CPUs",
    "InsufficientDisk": "not enough disk space",
    "InsufficientGpus": "not enough GPUs",
    "InsufficientMemory": "not enough memory",
    "InsufficientPorts": "host ports in use or not offered",
    "NoCorrespondingReservationFound": "agent lacks the instance's reservation",
    "UnfulfilledConstraint": "constraints not met",
    "UnfulfilledRole": "no resources in the accepted roles",
}


def queued_by_id(client):
    # type: (FrameworkClient) -> Dict[str, Json]
    queue = client.call("GET", "/v2/queue")[1].get("queue", [])
    return {(item.get("app") or item["pod"])["id"]: item for item in queue}


def offer_status(summary):
    # type: (Json) -> str
    # This list has the last offer of each agent, so its numbers do not grow with every poll.
    filters = summary.get("rejectSummaryLastOffers") or []
    reasons = [
        "%s (%d of %d agents)" % (DECLINE_REASONS.get(each["reason"], each["reason"]), each["declined"], filters[0]["processed"])
        for each in filters
        if each["declined"]
    ]
    return "offers declined: " + ", ".join(reasons) if reasons else "waiting for offers"


def delay_of(queued):
    # type: (Json) -> int
    return queued.get("delay", {}).get("timeLeftSeconds", 0)


def waiting_reason(queued):
    # type: (Json) -> str
    if delay_of(queued) > 0:
        return "instances failed, so Marathon delays the next start"
    return offer_status(queued.get("processedOffersSummary", {}))


def waiting_reasons(client):
    # type: (FrameworkClient) -> Dict[str, str]
    """By the ID of each application or pod with instances to start."""
    return {name: waiting_reason(queued) for name, queued in queued_by_id(client).items() if queued.get("count")}
