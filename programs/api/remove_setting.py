"""Removes a setting of a Mesos cluster. Logging levels expire, so they need no removal."""

from programs.api.maintenance import set_maintenance
from programs.api.mesos_client import MesosClient
from programs.api.quota import set_quota
from programs.api.reservation import set_reservation
from programs.api.role_weight import set_weight
from programs.api.step import read_input


def main():
    # type: () -> None
    params = read_input()
    setters = {"weight": set_weight, "quota": set_quota, "reservation": set_reservation, "maintenance": set_maintenance}
    setters[params["kind"]](MesosClient(params))


if __name__ == "__main__":
    main()
