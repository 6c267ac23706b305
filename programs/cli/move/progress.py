"""Reports the record of a move. With `next` in the input, it first replaces the record, unless a different run has changed its `serial`."""

import json
import sys

from programs.api.records import locked_record
from programs.cli.report import report

MOVE_RECORD = "/var/lib/mesos-constructs/move.json"


def main():
    # type: () -> None
    params = json.load(sys.stdin)
    with locked_record(MOVE_RECORD) as record:
        if "next" in params:
            # A new move can replace only one that has changed no voter, or has gone back.
            is_new = params["next"]["serial"] == 0 and not record.get("newNodes")
            if not is_new and params["next"]["serial"] != record.get("serial", -1) + 1:
                sys.exit("a different run has changed the move; wait for its end")
            record.clear()
            record.update(params["next"])
    report(record)


if __name__ == "__main__":
    main()
