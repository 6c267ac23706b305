"""task-filter.py SETTINGS: Marathon's API for Traefik, on the loopback address, without the tasks that cannot serve.

It has no login of its own, and passes on Traefik's. The settings are JSON:

- `port`: its own port
- `endpoints`: the URLs of Marathon's instances
- `ca`, `verify`: a file with further authorities or null, and whether to verify Marathon's certificate
- `dialerTimeout`, `TLSHandshakeTimeout`, `responseHeaderTimeout`, `keepAlive`: Traefik's options, in seconds
- `readiness`: whether Traefik respects readiness checks

This program is for Traefik 2, which has further settings:

- `unavailable`: Traefik's service for applications without healthy tasks
- `starting`: the labels of a route for all requests, which answers 503 until Marathon has answered once
- `isolation`: the settings of isolation.py
- `holders`: the file that keeps the holders of routes
"""

import json
import os
import sys
from typing import List

from programs.installed.traefik.cold_start import traefik_runs
from programs.installed.traefik.filter_server import FilterServer, run_filter
from programs.installed.traefik.isolation import Isolation
from programs.installed.traefik.task_health import as_unavailable
from programs.shared.marathon_health import Json


def main():
    # type: () -> None
    with open(sys.argv[1]) as file:
        settings = json.load(file)
    service, labels = settings["unavailable"], settings["starting"]
    isolation = Isolation(settings["isolation"], settings["holders"])

    def adapt(apps):
        # type: (List[Json]) -> List[Json]
        return [app if app["tasks"] else as_unavailable(app, service) for app in isolation.admitted(apps)]

    is_cold = not traefik_runs(os.path.dirname(sys.argv[1]))
    run_filter(FilterServer(settings, adapt, as_unavailable({"id": "/starting", "labels": labels}, service) if is_cold else None))


if __name__ == "__main__":
    main()
