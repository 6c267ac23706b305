"""first-boot: prints why the first boot of this instance has failed, or nothing.

The boot keeps no record of its own, so this reads its traces. The result does not change with a reboot.
"""

import os
import re
import subprocess
import sys
from typing import List, Optional

FINISHED_UPDATE = "/var/lib/mesos-constructs/health.json"
LAST_FAILURE = "/var/lib/mesos-constructs/failed-boot"
USER_DATA = "/var/lib/cloud/instance/cloud-config.txt"
STORED_USER_DATA = "/var/lib/cloud/instance/stored-cloud-config.txt"
BOOT_LOG = "/var/log/cloud-init-output.log"
FAILURE_LINE = r"(?m)^mesos-constructs: (stopped while .*|\S+ cannot start: .*)"
SECRETS_ADVICE = (
    "Create the secret, or let the machine read it; generated ones need: npx --no-install mesos-constructs create-secrets"
)


def boot_file(path):
    # type: (str) -> str
    if not os.path.exists(path):
        return ""
    with open(path, "rb") as file:
        return file.read().decode("utf-8", "replace")


def printed_by(command):
    # type: (List[str]) -> str
    return subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE).communicate()[0].decode("utf-8", "replace")


def is_booting():
    # type: () -> bool
    """The same test as in `first_boot` of begin.sh. With a full disk, cloud-init cannot write its result."""
    if not os.path.exists("/run/cloud-init/enabled") or os.path.exists("/run/cloud-init/result.json"):
        return False
    return printed_by(["systemctl", "is-active", "cloud-final.service"]).strip() != "failed"


def reported_failure():
    # type: () -> Optional[str]
    """A full disk stops cloud-init's log, and the journal can drop messages."""
    lines = re.findall(FAILURE_LINE, boot_file(BOOT_LOG))
    lines = lines or re.findall(FAILURE_LINE, printed_by(["journalctl", "-u", "cloud-*", "-o", "cat"]))
    return lines[-1] if lines else None


def interruption(cloud_config):
    # type: (str) -> Optional[str]
    """The boot masks its services at the start, and unmasks those in `units` at the end. It prints nothing if it is killed."""
    units = " ".join(re.findall(r"(?m)^- units='(.*)'$", cloud_config)).split()
    states = [printed_by(["systemctl", "is-enabled", unit]).strip() for unit in units]
    return "it was interrupted before it started the services" if set(states) == {"masked"} else None


def boot_failure():
    # type: () -> Optional[str]
    """One line with the step and the cause. None while the machine boots, and after a deployment has finished its setup."""
    cloud_config = boot_file(STORED_USER_DATA) or boot_file(USER_DATA)
    if os.path.exists(FINISHED_UPDATE) or "mesos-constructs: stopped while" not in cloud_config or is_booting():
        return None
    failure = boot_file(LAST_FAILURE).strip() or reported_failure() or interruption(cloud_config)
    if failure is None:
        return None
    without_logins = re.sub(r"//[^/\s]*@", "//", " ".join(failure.split()))
    line = re.sub("[^ -~]", "?", without_logins).rstrip(".")[:2000]
    return "%s. %s" % (line, SECRETS_ADVICE) if "write-secrets: " in line and SECRETS_ADVICE not in line else line


if __name__ == "__main__":
    sys.stdout.write(boot_failure() or "")
