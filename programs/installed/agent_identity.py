"""mesos-agent-identity FLAGS WORK_DIR: resets the agent's ID after an incompatible change, because Mesos would refuse to start.

The agent loses its tasks, so drain it first.
"""

import io
import json
import os
import sys
from typing import Any, Dict, Optional

from programs.shared.agent_info import first_conflict, registration_for
from programs.shared.work_dir import IDENTITY_RECORD, file_system_megabytes


def read_flag(folder, name):
    # type: (str, str) -> Optional[str]
    try:
        with io.open(os.path.join(folder, name), encoding="utf-8") as file:
            return file.read().strip()
    except EnvironmentError:
        return None


def current_identity(flags, work_dir):
    # type: (str, str) -> Dict[str, Any]
    folder = os.path.join(flags, "attributes")
    names = os.listdir(folder) if os.path.isdir(folder) else []
    return dict(
        {name: read_flag(flags, name) for name in ["hostname", "ip", "domain", "resources", "default_role"]},
        # Agents register with their advertised port.
        port=read_flag(flags, "advertise_port") or read_flag(flags, "port"),
        disk=file_system_megabytes(work_dir),
        attributes={name.decode("utf-8") if isinstance(name, bytes) else name: read_flag(folder, name) for name in names},
    )


def reason_for_new_id(old, new, additive):
    # type: (Dict[str, Any], Dict[str, Any], bool) -> Optional[str]
    for name in ["hostname", "ip"]:
        if old[name] != new[name]:
            return "%s %s -> %s" % (name, old[name], new[name])
    registration = registration_for(new)
    detects_disk = any(key[0] == "disk" and amount[0] == "detected" for key, amount in registration["resources"].items())
    before, now = old.get("disk", new["disk"]), new["disk"]
    if detects_disk and before != now and not (additive and before < now):
        return "file system %d MB -> %d MB" % (before, now)
    return first_conflict(registration_for(old), registration, additive)


def save_identity(record, identity):
    # type: (str, Dict[str, Any]) -> None
    with open(record + ".new", "w") as file:
        json.dump(identity, file, sort_keys=True)
    os.rename(record + ".new", record)


def main():
    # type: () -> None
    flags, work_dir = sys.argv[1:]
    record, latest = os.path.join(work_dir, IDENTITY_RECORD), os.path.join(work_dir, "meta", "slaves", "latest")
    new = current_identity(flags, work_dir)
    if not os.path.exists(record):
        save_identity(record, new)
        return
    with io.open(record, encoding="utf-8") as file:
        old = json.load(file)
    reason = reason_for_new_id(old, new, read_flag(flags, "reconfiguration_policy") == "additive")
    if reason:
        if os.path.islink(latest):
            text = "the agent's configuration changed (%s); it registers with a new ID and loses its tasks" % reason
            print(text.encode("ascii", "backslashreplace").decode("ascii"))
            os.remove(latest)
        save_identity(record, new)
    elif "disk" not in old:
        # Mesos compares additions with the first registration, so keep the rest of that record.
        save_identity(record, dict(old, disk=new["disk"]))


if __name__ == "__main__":
    main()
