"""Deploys a job with secrets in files, or with values that it keeps."""

from programs.api.host_secrets import step_with_host_secrets
from programs.api.job_deployment import deploy_job
from programs.api.step import read_input


def main():
    # type: () -> None
    deploy_job(step_with_host_secrets(read_input()))


if __name__ == "__main__":
    main()
