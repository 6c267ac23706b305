"""Like remove_setting.py, for an adopted cluster. A destroy must leave its quotas and weights, and looks like any removal."""

from programs.api.maintenance import set_maintenance
from programs.api.mesos_client import MesosClient
from programs.api.reservation import set_reservation
from programs.api.step import log, read_input


def main():
    # type: () -> None
    params = read_input()
    setters = {"reservation": set_reservation, "maintenance": set_maintenance}
    if params["kind"] in setters:
        setters[params["kind"]](MesosClient(params))
    else:
        log("keeping the %s, because the cluster is adopted; to reset it, use the masters' API" % params["what"])


if __name__ == "__main__":
    main()
