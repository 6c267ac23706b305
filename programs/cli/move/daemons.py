"""daemons stop|start SERVICE...: stops the agent and the frameworks of an old host for good, or starts them again."""

import sys

from programs.cli.move.units import start_for_good, stop_for_good


def main():
    # type: () -> None
    for service in sys.argv[2:]:
        (stop_for_good if sys.argv[1] == "stop" else start_for_good)(service)


if __name__ == "__main__":
    main()
