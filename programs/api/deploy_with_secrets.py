"""Deploys an application, a group, or a pod with `secretEnv`. A separate program keeps the code for AWS out of other stacks."""

from programs.api.deployment import deploy
from programs.api.secret_env import step_with_secrets
from programs.api.step import read_input


def main():
    # type: () -> None
    deploy(step_with_secrets(read_input()))


if __name__ == "__main__":
    main()
