"""Deploys a job with `secretEnv` or kept values. Other stacks get a smaller program."""

from programs.api.definitions.secret_env import step_with_secrets
from programs.api.frameworks.step import read_input
from programs.api.job import deploy_job

if __name__ == "__main__":
    deploy_job(step_with_secrets(read_input()))
