"""Compares a job in Metronome with the input of its step, which has these fields:

- `id`, `job`, and `schedule` (optional)
- `comparison`: the relevant fields of a job, with their defaults
- `keepsSchedule` (optional): whether the schedules in Metronome stay
"""

from typing import Dict, List, Optional

from programs.api.aliases import Hide, JobRequest, Json
from programs.api.definitions.comparison import field_changes, normalize


def normalize_job(job, rules):
    # type: (Json, Json) -> Json
    result = normalize(job, rules)
    # Metronome 0.6.10 and later report EQ as IS.
    for constraint in result.get("run", {}).get("placement", {}).get("constraints", []):
        if constraint["operator"] == "EQ":
            constraint["operator"] = "IS"
    return result


def schedules_of(job):
    # type: (Json) -> Dict[str, Json]
    return {item["id"]: item for item in job.get("schedules") or []}


def schedule_requests(config, old, hide):
    # type: (Json, Dict[str, Json], Hide) -> List[JobRequest]
    """A job can have only one schedule, so an old one is removed first."""
    job_id, schedule = config["id"], config.get("schedule")
    path = "/v1/jobs/%s/schedules" % job_id
    requests = []  # type: List[JobRequest]
    for name in sorted(old):
        if not config.get("keepsSchedule") and not (schedule and schedule["id"] == name):
            requests.append((["removing the schedule %s of %s" % (name, job_id)], "DELETE", path + "/" + name, None))
    if schedule is None:
        return requests
    name = schedule["id"]
    if name not in old:
        return requests + [(["creating the schedule %s of %s" % (name, job_id)], "POST", path, schedule)]
    lines = field_changes("%s.%s" % (job_id, name), {field: old[name].get(field) for field in schedule}, schedule, hide)
    if lines:
        requests.append((lines, "PUT", path + "/" + name, schedule))
    return requests


def job_requests(config, current, hide):
    # type: (Json, Optional[Json], Hide) -> List[JobRequest]
    """Returns the necessary requests in their order. `current` is the job with its schedules, or None if Metronome lacks it."""
    job_id, job, rules = config["id"], config["job"], config["comparison"]
    if current is None:
        return [(["creating " + job_id], "POST", "/v1/jobs", job)]
    requests = schedule_requests(config, schedules_of(current), hide)
    lines = field_changes(job_id, normalize_job(current, rules), normalize_job(job, rules), hide)
    if lines:
        requests.insert(0, (lines, "PUT", "/v1/jobs/" + job_id, job))
    return requests
