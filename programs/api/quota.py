"""Sets the quota of a role. `v1` in the input says whether the masters have the calls of Mesos 1.9."""

import sys
from typing import List

from programs.api.aliases import Json
from programs.api.frameworks.step import read_input
from programs.api.masters.mesos_client import ApiError, MesosClient, format_number
from programs.api.masters.reconcile import reconcile
from programs.api.masters.setting_change import SettingChange, changes_to

if sys.version_info[0] >= 3:
    from urllib.parse import quote
else:
    from urllib import quote


QUOTA_PARTS = ("limits", "guarantees")


def read_quota(mesos, role, has_v1):
    # type: (MesosClient, str, bool) -> Json
    """Returns the amounts of each part, by resource."""
    if has_v1:
        status = mesos.call_leader("POST", "/api/v1", {"type": "GET_QUOTA"}).get("get_quota", {}).get("status", {})
        configs = [config for config in status.get("configs", []) if config["role"] == role]
        return {
            part: {name: float(amount["value"]) for each in configs for name, amount in each.get(part, {}).items()}
            for part in QUOTA_PARTS
        }
    infos = [info for info in mesos.call_leader("GET", "/quota").get("infos", []) if info["role"] == role]
    return {
        "limits": {},
        "guarantees": {each["name"]: float(each["scalar"]["value"]) for info in infos for each in info["guarantee"]},
    }


def quota_differences(before, wanted):
    # type: (Json, Json) -> List[str]
    lines = []
    for part in QUOTA_PARTS:
        # A zero guarantee is the same as no guarantee.
        old, new = [
            {name: format_number(amount) for name, amount in side[part].items() if amount or part == "limits"}
            for side in (before, wanted)
        ]
        for name in sorted(set(old) | set(new)):
            if old.get(name) != new.get(name):
                lines.append("%s %s %s -> %s" % (part[:-1], name, old.get(name, "none"), new.get(name, "none")))
    return lines


def update_quota(mesos, role, wanted, force):
    # type: (MesosClient, str, Json, bool) -> None
    config = {part: {name: {"value": amount} for name, amount in wanted[part].items()} for part in QUOTA_PARTS if wanted[part]}
    call = {"force": force, "quota_configs": [dict(config, role=role)]}
    mesos.call_leader("POST", "/api/v1", {"type": "UPDATE_QUOTA", "update_quota": call})


def post_guarantees(mesos, role, guarantees, force):
    # type: (MesosClient, str, Json, bool) -> None
    if guarantees:
        items = [{"name": name, "type": "SCALAR", "scalar": {"value": amount}} for name, amount in sorted(guarantees.items())]
        mesos.call_leader("POST", "/quota", {"role": role, "guarantee": items, "force": force})


def replace_guarantees(mesos, role, old, new, force):
    # type: (MesosClient, str, Json, Json, bool) -> None
    """Before Mesos 1.9, the old quota must be removed first. It is restored if Mesos rejects the new one."""
    if old:
        mesos.call_leader("DELETE", "/quota/" + quote(role.encode("utf-8"), safe=""))
    try:
        post_guarantees(mesos, role, new, force)
    except ApiError:
        post_guarantees(mesos, role, old, True)
        raise


def plan_quota(mesos, params):
    # type: (MesosClient, Json) -> List[SettingChange]
    role, removing = params["role"], params.get("remove", False)
    wanted = {part: {} if removing else params.get(part, {}) for part in QUOTA_PARTS}  # type: Json
    before = read_quota(mesos, role, params["v1"])
    lines = quota_differences(before, wanted)
    if not lines:
        return []
    text, force = ", ".join(lines), removing or params["force"]
    if params["v1"]:
        return [SettingChange(text, lambda: update_quota(mesos, role, wanted, force))]
    return [SettingChange(text, lambda: replace_guarantees(mesos, role, before["guarantees"], wanted["guarantees"], force))]


def set_quota(mesos):
    # type: (MesosClient) -> None
    advice = "adjust the quota, or set force: true to apply it anyway (running tasks keep their resources)"
    reconcile(mesos, lambda: changes_to(mesos.params["what"], plan_quota(mesos, mesos.params)), lambda status: advice)


if __name__ == "__main__":
    set_quota(MesosClient(read_input()))
