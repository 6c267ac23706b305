"""Reads the `historySummary` of a job, so that `status` and the alarm agree."""

import calendar
import time
from typing import Any, Dict


def seconds_of(text):
    # type: (str) -> float
    """Reads a time of Metronome, such as 2026-10-25T02:30:00.250+0200."""
    offset = (int(text[-4:-2]) * 60 + int(text[-2:])) * (-60 if text[-5] == "-" else 60)
    return calendar.timegm(time.strptime(text[:19], "%Y-%m-%dT%H:%M:%S")) + float(text[19:-5] or 0) - offset


def has_job_failed(job):
    # type: (Dict[str, Any]) -> bool
    history = job.get("historySummary") or {}
    failure, success = history.get("lastFailureAt"), history.get("lastSuccessAt")
    return failure is not None and (success is None or seconds_of(failure) > seconds_of(success))
