"""Compares the jobs of a Metronome with their last deployment."""

from typing import Dict, Iterator, List, Optional, Tuple

from programs.api.aliases import Hide, Json
from programs.api.definitions.job_comparison import job_requests, schedules_of
from programs.api.definitions.secret_env import ComparingStep
from programs.api.frameworks.framework_client import FrameworkClient
from programs.api.frameworks.step import Step, read_input
from programs.cli.drift.comparing import MISSING, report_comparison
from programs.cli.drift.frameworks import changes_of


def unmanaged_jobs(jobs, config):
    # type: (Dict[str, Json], Json) -> Iterator[Tuple[str, str]]
    deployed = {each["id"]: each for each in config["definitions"]}
    unfinished = {each["id"] for each in config["unfinished"]}
    for name, job in jobs.items():
        if name in deployed and not deployed[name]["ignoresSchedules"]:
            for schedule in set(schedules_of(job)) - {deployed[name].get("schedule", {}).get("id")}:
                yield "schedule", "%s of %s" % (schedule, name)
        elif name not in deployed and name not in unfinished:
            yield "job", name


def main():
    # type: () -> None
    config = read_input()
    jobs = {job["id"]: job for job in FrameworkClient(Step(config)).get("/v1/jobs?embed=schedules")}
    step = ComparingStep(config)

    def compare(deployed):
        # type: (Json) -> List[str]
        current = jobs.get(deployed["id"])
        if current is None:
            return [MISSING]

        def lines_of(each, hide):
            # type: (Json, Hide) -> List[str]
            return [
                "schedule %s is missing" % each["schedule"]["id"] if method == "POST" else line
                for lines, method, _, _ in job_requests(each, current, hide)
                for line in lines
            ]

        return changes_of(step, deployed, "job", config["rules"]["job"], current, lines_of)

    def effect_of(deployed):
        # type: (Json) -> Optional[str]
        job, schedule = jobs.get(deployed["id"]), deployed.get("schedule")
        return "adds-schedule" if job and schedule and schedule["id"] not in schedules_of(job) else None

    report_comparison(config["definitions"], compare, unmanaged_jobs(jobs, config), effect_of=effect_of)


if __name__ == "__main__":
    main()
