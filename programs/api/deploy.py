"""Deploys an application, a group, or a pod."""

from programs.api.deployment import deploy
from programs.api.step import Step, read_input


def main():
    # type: () -> None
    deploy(Step(read_input()))


if __name__ == "__main__":
    main()
