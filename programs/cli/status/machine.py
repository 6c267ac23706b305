"""Reports the services, disks, certificates, and pending restarts of this machine, and the other members of its quorums."""

import json
import os
import ssl
import subprocess
import sys
from typing import Any, Dict, List, Optional, Tuple

from programs.cli.pem import certificates_in
from programs.cli.report import in_parallel, report
from programs.cli.start_times import read_or_empty
from programs.cli.status.docker import docker_problem
from programs.cli.status.members import member_state, members_of, problem_of
from programs.cli.status.restarts import pending_restarts
from programs.cli.status.voter_data import data_of
from programs.shared.operator_drains import held_record_path
from programs.update.checks.check_errors import TIMEOUT_SECONDS
from programs.update.checks.probes import Check, host_of
from programs.update.checks.service import Service
from programs.update.checks.service_kinds import service_for
from programs.update.first_boot import boot_failure


def answer_to(question):
    # type: (Tuple[Service, Optional[str]]) -> Optional[str]
    service, member = question
    return problem_of(service) if member is None else member_state(service, member)


def service_states(checks):
    # type: (List[Check]) -> List[Dict[str, Any]]
    services = [service_for(check["service"], check) for check in checks]
    questions = []  # type: List[Tuple[Service, Optional[str]]]
    for service in services:
        questions.append((service, None))
        questions.extend((service, member) for member in members_of(service))
    answers = in_parallel(answer_to, questions, TIMEOUT_SECONDS + 5)
    states = [
        {
            "name": service.name,
            "problem": answers.get((service, None), "its health check did not finish"),
            # A member that does not answer in time can still vote.
            "members": {host_of(member): answers.get((service, member), "unknown") for member in members_of(service)},
        }
        for service in services
    ]  # type: List[Dict[str, Any]]
    for service, state in zip(services, states):
        if set(state["members"].values()) - {"leader", "follower"}:
            state["data"] = data_of(service.check["kind"])
    return states


def disk_usage():
    # type: () -> List[Dict[str, Any]]
    with open("/proc/mounts") as file:
        mounts = [line.split() for line in file]
    paths = [path for _, path, kind, options, _, _ in mounts if kind in ("ext4", "xfs", "btrfs") and options.startswith("rw")]
    by_device = {}  # type: Dict[int, Dict[str, Any]]
    for path in filter(os.path.isdir, ["/"] + paths):
        stat = os.statvfs(path)
        used = stat.f_blocks - stat.f_bfree
        blocks = float(used) / max(used + stat.f_bavail, 1)
        inodes = 1 - float(stat.f_ffree) / stat.f_files if stat.f_files else 0
        by_device.setdefault(os.stat(path).st_dev, {"path": path, "percent": int(100 * max(blocks, inodes))})
    return list(by_device.values())


def certificate_ends(paths):
    # type: (List[str]) -> List[Dict[str, Any]]
    found = []
    for path in filter(os.path.isfile, sorted(set(paths))):
        with open(path, "rb") as file:
            blocks = certificates_in(file.read())
        # A longer list is a collection of public authorities.
        for block in blocks if len(blocks) < 10 else []:
            openssl = subprocess.Popen(["openssl", "x509", "-noout", "-enddate"], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
            end = openssl.communicate(block + b"\n")[0].decode("ascii").strip().partition("=")[2]
            if end:
                found.append({"path": path, "expires": ssl.cert_time_to_seconds(end)})
    return found


def operators_of_drains():
    # type: () -> Dict[str, Any]
    record = json.loads(read_or_empty(held_record_path()).decode("utf-8") or "{}")
    return {
        name: {"by": entry["by"], "time": entry["time"], "isConfirmed": "id" in entry}
        for name, entry in record.items()
        if "by" in entry
    }


def main():
    # type: () -> None
    params = json.load(sys.stdin)
    checks = params["checks"]
    # The stack can have changes that were not deployed yet.
    if os.path.exists(params["record"]):
        with open(params["record"]) as record:
            checks = json.load(record)["checks"]
    tls_files = [check["tls"][name] for check in checks for name in ("authority", "certificate") if name in check.get("tls", {})]
    report(
        {
            "checks": checks,
            "services": service_states(checks),
            "disks": disk_usage(),
            "certificates": certificate_ends(params["certificates"] + tls_files),
            "restarts": pending_restarts(params["services"]),
            "drains": operators_of_drains(),
            "bootFailure": boot_failure(),
            "dockerProblem": docker_problem() if "docker" in params["services"] else None,
        }
    )


if __name__ == "__main__":
    main()
