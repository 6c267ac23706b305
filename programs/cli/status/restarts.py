"""What waits for a reboot or a restart on this machine, and how far earlier runs of `reboot` and `restart` have come."""

import glob
import os
import re
from typing import Any, Dict, List, Optional

from programs.cli.start_times import boot_time, read_or_empty
from programs.update.checks.service import output_lines

STATE = "/var/lib/mesos-constructs"


def reboot_reason():
    # type: () -> Optional[str]
    # Debian and Red Hat's systems have no file that asks for a reboot. A package keeps the old modification time of its files.
    if any(os.lstat(kernel).st_ctime > boot_time() for kernel in glob.glob("/boot/vmlinuz-*")):
        return "a new kernel"
    if not os.path.exists("/run/reboot-required"):
        return None
    packages = sorted(set(read_or_empty("/run/reboot-required.pkgs").decode("ascii", "ignore").split()))
    return "an update of " + ", ".join(packages[:3]) if packages else "an update"


def main_process(service):
    # type: (str) -> Optional[str]
    has_upstart = os.path.exists("/sbin/initctl") and not os.path.isdir("/run/systemd/system")
    show = ["systemctl", "show", "--property=MainPID", service + ".service"]
    found = re.search(
        r"(?:MainPID=|, process )([1-9]\d*)",
        " ".join(output_lines(["/sbin/initctl", "status", service] if has_upstart else show)),
    )
    return found.group(1) if found else None


def open_files(pid):
    # type: (str) -> List[str]
    names = []
    for link in glob.glob("/proc/%s/fd/*" % pid):
        try:
            names.append(os.readlink(link))
        except OSError:
            pass  # It has closed the file meanwhile.
    return names


def runs_replaced_code(service):
    # type: (str) -> bool
    """Whether its program or one of its libraries has been replaced. A restart would not renew other processes, such as tasks."""
    pid = main_process(service)
    if pid is None:
        return False
    mappings = read_or_empty("/proc/%s/maps" % pid).decode("utf-8", "replace").splitlines()
    code = [line[line.index("/") :] for line in mappings if re.match(r"\S+ r.x. .*/", line)]
    jars = [name for name in open_files(pid) if ".jar" in name]
    return any(re.match(r"/(usr|lib[^/]*|s?bin|opt)/.* \(deleted\)$", name) for name in code + jars)


def progress_of_runs():
    # type: () -> Dict[str, Any]
    """`cli/patching/marks.ts` describes the files."""
    runs = {}
    for mark in glob.glob(STATE + "/unfinished/*"):
        request, _, pending = read_or_empty(mark).decode("utf-8").strip().partition(" ")
        stage = "begun" if os.path.exists(pending) or not pending else "done"
        runs[os.path.basename(mark)] = {"request": request, "stage": stage}
    return runs


def pending_restarts(services):
    # type: (List[str]) -> Dict[str, Any]
    return {
        "reboot": reboot_reason(),
        "services": [service for service in services if runs_replaced_code(service)],
        "runs": progress_of_runs(),
        "isUpdated": os.path.exists(STATE + "/health.json") and not read_or_empty(STATE + "/changed"),
    }
