"""Like health.py, for a step that can run on any host. The input is for the first host, and has those of the rest in `others`."""

import json
import sys

from programs.update.health_commands import run_health_command


def main():
    # type: () -> None
    command, service, seconds, record = sys.argv[1:]
    first = json.load(sys.stdin)
    with open(record) as file:
        hostname = json.load(file).get("hostname")
    own = [other for other in first["others"] if other["hostname"] == hostname]
    run_health_command(own[0] if own else first, command, service, seconds, record)


if __name__ == "__main__":
    main()
