"""Like drain.py, for agents on adopted hosts.

Their first update needs no drain, because each host has checked that it keeps its tasks. The masters could not tell, for example if they cannot
log in to the agents yet. `firstRestart` is the first value of `agent` in `restarts` that has passed these checks.
"""

from programs.api.drain import drain_batch
from programs.api.ended_tasks import last_updates
from programs.api.step import read_input


def main():
    # type: () -> None
    params = read_input()
    has_record = any("agent" in update for update in last_updates(params, params["agents"].split()).values())
    if has_record or params["firstRestart"] != params["restarts"]["agent"]:
        drain_batch(params)


if __name__ == "__main__":
    main()
