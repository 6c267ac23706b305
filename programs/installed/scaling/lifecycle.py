"""mesos-agent-lifecycle SETTINGS: connects an agent with its Auto Scaling group.

lib/mesos/agents/agent-lifecycle.ts writes the settings.
"""

import json
import signal
import sys
import time
from typing import Callable

from programs.installed.background import in_background
from programs.installed.scaling.lifecycle_leave import Leaver
from programs.installed.scaling.lifecycle_machine import log
from programs.installed.scaling.lifecycle_watch import Watcher


def repeat(step, seconds):
    # type: (Callable[[], None], float) -> None
    while True:
        try:
            step()
        except Exception as error:
            log("%s: %r" % (step.__name__, error))
        time.sleep(seconds)


def main():
    # type: () -> None
    with open(sys.argv[1]) as file:
        settings = json.load(file)
    leaver = Leaver(settings)
    signal.signal(signal.SIGTERM, leaver.on_sigterm)
    # An agent or an API that hangs must not delay a notice.
    in_background(repeat, Watcher(settings).watch, 5)
    repeat(leaver.leave, 2)


if __name__ == "__main__":
    main()
