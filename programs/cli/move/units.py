"""Starts and stops the daemons of a machine for good, and rewrites their files."""

import os
import subprocess

from programs.update.checks.service import output_lines


def systemctl(service, *words):
    # type: (str, *str) -> None
    subprocess.check_call(["systemctl", "--quiet"] + list(words) + [service + ".service"])


def is_masked(service):
    # type: (str) -> bool
    return output_lines(["systemctl", "is-enabled", service + ".service"])[0] == "masked"


def is_active(service):
    # type: (str) -> bool
    return subprocess.call(["systemctl", "--quiet", "is-active", service + ".service"]) == 0


def is_stopped_for_good(service):
    # type: (str) -> bool
    return is_masked(service) and not is_active(service)


def stop_for_good(service):
    # type: (str) -> None
    """An upgrade of its package would start a service that is only disabled."""
    if not is_masked(service):
        systemctl(service, "disable")
    systemctl(service, "stop")
    systemctl(service, "mask")


def start_for_good(service):
    # type: (str) -> None
    for verb in ("unmask", "enable", "restart"):
        systemctl(service, verb)


def replace_file(path, text):
    # type: (str, bytes) -> None
    """The temporary file is not beside it, because Mesos would read it as a flag."""
    before, temporary = os.stat(path), "/etc/mesos-constructs-move.new"
    with open(temporary, "wb") as file:
        os.fchmod(file.fileno(), before.st_mode & 0o7777)
        os.fchown(file.fileno(), before.st_uid, before.st_gid)
        file.write(text)
        file.flush()
        os.fsync(file.fileno())
    subprocess.check_call(["mv", "-f", temporary, os.path.realpath(path)])
