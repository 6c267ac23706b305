"""Deploys a job with `secretEnv`. A separate program keeps the code for AWS out of other stacks."""

from programs.api.job_deployment import deploy_job
from programs.api.secret_env import step_with_secrets
from programs.api.step import read_input


def main():
    # type: () -> None
    deploy_job(step_with_secrets(read_input()))


if __name__ == "__main__":
    main()
