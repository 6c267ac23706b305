"""Reports the jobs of Metronome whose last run has failed. Those of the input's `teams` come last."""

from programs.api.aliases import Json
from programs.api.frameworks.framework_client import FrameworkClient
from programs.api.frameworks.step import Step, read_input
from programs.cli.report import MAX_REPORTED, report
from programs.shared.job_history import has_job_failed, seconds_of
from programs.shared.owners import team_of


def failure_of(job):
    # type: (Json) -> Json
    history = job["historySummary"]
    return {
        "id": job["id"],
        "failedAt": seconds_of(history["lastFailureAt"]),
        "succeededAt": seconds_of(history["lastSuccessAt"]) if history.get("lastSuccessAt") else None,
        "isScheduled": any(schedule.get("enabled", True) for schedule in job.get("schedules", [])),
    }


def main():
    # type: () -> None
    params = read_input()
    teams = [team["name"] for team in params.get("teams", [])]
    jobs = FrameworkClient(Step(params)).get("/v1/jobs?embed=historySummary&embed=schedules")
    failing = [failure_of(job) for job in jobs if has_job_failed(job)]
    failing.sort(key=lambda job: (team_of(job["id"], teams) is not None, not job["isScheduled"], job["id"]))
    report({"jobs": len(jobs), "failingCount": len(failing), "failing": failing[:MAX_REPORTED]})


if __name__ == "__main__":
    main()
