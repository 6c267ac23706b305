"""remove_setting [adopted]: removes a setting of a Mesos cluster. Logging levels expire, so they need no removal.

An adopted cluster keeps its quotas and weights. A destroy must leave them, and looks like any removal.
"""

import sys

from programs.api.frameworks.step import log, read_input
from programs.api.maintenance import set_maintenance
from programs.api.masters.mesos_client import MesosClient
from programs.api.quota import set_quota
from programs.api.reservation import set_reservation
from programs.api.role_weight import set_weight


def main():
    # type: () -> None
    params = read_input()
    setters = {"weight": set_weight, "quota": set_quota, "reservation": set_reservation, "maintenance": set_maintenance}
    if "adopted" in sys.argv[1:] and params["kind"] in ("weight", "quota"):
        log("keeping the %s, because the cluster is adopted; to reset it, use the masters' API" % params["what"])
    else:
        setters[params["kind"]](MesosClient(params))


if __name__ == "__main__":
    main()
