"""Records on this master that the operator `by` drains the `agents`. Without `by`, it removes their entries.

The command runs it before the drains, and afterwards for those that Mesos confirms.
"""

import time

from programs.api.aliases import Json
from programs.api.draining.agents import agents_named
from programs.api.draining.held_agents import confirmation_of, forget_held
from programs.api.frameworks.step import read_input
from programs.api.masters.mesos_client import ApiError, MesosClient, RetryableError
from programs.api.records import locked_record
from programs.shared.operator_drains import held_record_path, is_held


def record_operator(params):
    # type: (Json) -> None
    mesos = MesosClient(params)
    try:
        listed = mesos.call_leader("GET", "/slaves")["slaves"]
    except RetryableError as error:
        mesos.fail(str(error))
    except ApiError as error:
        mesos.fail(error.describe())
    with locked_record(held_record_path()) as record:
        # A host can also have an old ID, which is never active.
        for agent in sorted(agents_named(params["agents"].split(), listed), key=lambda each: each["active"]):
            name, entry = agent["hostname"], {"by": params["by"], "time": int(time.time())}
            if is_held(agent):
                entry.update(record.get(name, {}))
                entry.update(confirmation_of(agent))
            record[name] = entry


def main():
    # type: () -> None
    params = read_input()
    if "by" in params:
        record_operator(params)
    else:
        forget_held(params["agents"].split())


if __name__ == "__main__":
    main()
