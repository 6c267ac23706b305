"""Reads from Metronome."""

from typing import Optional

from programs.api.aliases import Json
from programs.api.frameworks.framework_client import FrameworkClient


def read_job(client, job_id):
    # type: (FrameworkClient, str) -> Optional[Json]
    """Returns a job with its schedules, or None if it does not exist."""
    status, response = client.call("GET", "/v1/jobs/%s?embed=schedules" % job_id)
    if status not in (200, 404):
        client.step.fail("cannot read %s from Metronome: %s" % (job_id, client.error_text(status, response)))
    return response if status == 200 else None
