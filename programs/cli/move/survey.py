"""Reports what an old host runs, before a move. With `secrets`, it also reports the values of those files, so call it only over SSH."""

import base64
import json
import re
import subprocess
import sys
from typing import Any, Dict, List, Optional

from programs.cli.move.units import is_stopped_for_good
from programs.cli.report import report
from programs.cli.start_times import read_or_empty
from programs.cli.status.voter_data import ZOO_CFG
from programs.shared.host_file import HostFileError, read_host_file
from programs.update.checks.check_errors import CheckError
from programs.update.checks.probes import Check, get_json
from programs.update.checks.zookeeper_health import ZooKeeperService

# Metronome has Marathon's jar too, so it comes first.
FRAMEWORK_JARS = [r"metronome[\w.]*-(\d+\.\d+\.\d+)[^/:]*\.jar", r"marathon(?:-assembly)?-(\d+\.\d+\.\d+)[^/:]*\.jar"]


def contents(path):
    # type: (str) -> str
    return read_or_empty(path).decode("latin-1")


def framework_version(service):
    # type: (str) -> Optional[str]
    shown = subprocess.check_output(["systemctl", "show", "--property=MainPID", service + ".service"]).decode("ascii")
    command = "".join(contents("/proc/%s/cmdline" % pid) for pid in re.findall(r"MainPID=(\d+)", shown))
    found = re.search(FRAMEWORK_JARS["metronome" not in command], command)
    return found.group(1) if found else None


def version_of(check):
    # type: (Check) -> Optional[str]
    try:
        if check["kind"] == "mesos-master":
            return get_json(check, check["url"], "/version")["version"]
        if check["kind"] == "zookeeper":
            answer = ZooKeeperService(check["service"], check).four_letter_word(check["host"], "srvr")[1].decode("latin-1")
            return next(iter(re.findall(r"version: (\d+\.\d+\.\d+)", answer)), None)
    except CheckError:
        return None
    return framework_version(check["service"]) if check["kind"] == "http" else None


def secret_values(secrets):
    # type: (List[Dict[str, str]]) -> Dict[str, str]
    """Most secrets are only on some of the hosts."""
    values = {}
    for each in secrets:
        try:
            values[each["parameter"]] = base64.b64encode(read_host_file(each["path"], each.get("pattern"))).decode("ascii")
        except HostFileError:
            continue
    return values


def main():
    # type: () -> None
    params = json.load(sys.stdin)
    record = contents(params["record"])
    if not record:
        sys.exit("it has no %s, so the library does not manage it; adopt it and deploy first" % params["record"])
    checks = json.loads(record)["checks"]
    survey = {
        "checks": checks,
        "stopped": [check["service"] for check in checks if is_stopped_for_good(check["service"])],
        "versions": {check["service"]: version_of(check) for check in checks},
        "servers": dict(re.findall(r"(?m)^server\.(\d+) *= *(.*?) *$", contents(ZOO_CFG))),
        "hasSecretConfig": '{"path":"%s"' % ZOO_CFG in contents("/etc/mesos-constructs/secrets.json"),
        "secrets": secret_values(params["secrets"]),
    }  # type: Dict[str, Any]
    report(survey)


if __name__ == "__main__":
    main()
