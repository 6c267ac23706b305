"""Deploys a job."""

from programs.api.job_deployment import deploy_job
from programs.api.step import Step, read_input


def main():
    # type: () -> None
    deploy_job(Step(read_input()))


if __name__ == "__main__":
    main()
