"""health COMMAND SERVICE [SECONDS [RECORD]] < CHECKS: checks a service of this machine, and the other members of its cluster.

If a step can run on any host, its input is for the first host, and has those of the rest in `others`.
"""

import json
import sys

from programs.update.checks.health_commands import run_health_command


def main():
    # type: () -> None
    params = json.load(sys.stdin)
    if "others" in params:
        with open(sys.argv[4]) as record:
            hostname = json.load(record).get("hostname")
        params = next((other for other in params["others"] if other["hostname"] == hostname), params)
    run_health_command(params, *sys.argv[1:])


if __name__ == "__main__":
    main()
