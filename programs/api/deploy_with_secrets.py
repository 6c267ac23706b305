"""Deploys an application, a group, or a pod with `secretEnv` or kept values. Other stacks get a smaller program."""

from programs.api.definitions.secret_env import step_with_secrets
from programs.api.deploy import deploy
from programs.api.frameworks.step import read_input

if __name__ == "__main__":
    deploy(step_with_secrets(read_input()))
