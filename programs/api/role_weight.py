"""Sets the weight of a role, or resets it to the default of 1."""

from typing import List

from programs.api.aliases import Json
from programs.api.frameworks.step import read_input
from programs.api.masters.mesos_client import MesosClient
from programs.api.masters.reconcile import reconcile
from programs.api.masters.setting_change import SettingChange, changes_to


def plan_weight(mesos, params):
    # type: (MesosClient, Json) -> List[SettingChange]
    role, wanted = params["role"], 1.0 if params.get("remove") else float(params["weight"])
    current = float({info["role"]: info["weight"] for info in mesos.call_leader("GET", "/weights")}.get(role, 1))
    if abs(current - wanted) <= 1e-9 * wanted:
        return []
    difference = "%.10g -> %.10g" % (current, wanted)
    return [SettingChange(difference, lambda: mesos.call_leader("PUT", "/weights", [{"role": role, "weight": wanted}]))]


def set_weight(mesos):
    # type: (MesosClient) -> None
    reconcile(mesos, lambda: changes_to(mesos.params["what"], plan_weight(mesos, mesos.params)))


if __name__ == "__main__":
    set_weight(MesosClient(read_input()))
