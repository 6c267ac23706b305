"""health COMMAND SERVICE [SECONDS [RECORD]] < CHECKS: checks a service of this machine, and the other members of its cluster."""

import json
import sys

from programs.update.health_commands import run_health_command


def main():
    # type: () -> None
    run_health_command(json.load(sys.stdin), *sys.argv[1:])


if __name__ == "__main__":
    main()
