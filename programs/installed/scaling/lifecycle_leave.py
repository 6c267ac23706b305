"""Ends the tasks after a notice or before a shutdown, and completes the termination hook. A restart can repeat every step."""

import json
import os
import re
import sys
import time
from typing import Any, Dict, Optional

from programs.installed.scaling.lifecycle_agent import probe_agent
from programs.installed.scaling.lifecycle_aws import AwsCalls, metadata_page
from programs.installed.scaling.lifecycle_machine import Conditions, log, run, unit_property


class Drain(object):
    """Ends the tasks of the machine's agent, one step at a time."""

    def __init__(self, settings):
        # type: (Dict[str, Any]) -> None
        self.settings = settings
        self.unit = settings["unit"]
        self.conditions = Conditions()
        self.sent_signal = None  # type: Optional[str]
        self.has_started_cleanup = False

    def advance(self):
        # type: () -> bool
        """Takes the next step, and returns whether all tasks have ended."""
        if self.sent_signal is None:
            self.write_drop_in()
            self.signal_agent()
        elif unit_property(self.unit, "ActiveState") in ("inactive", "failed"):
            if self.has_started_cleanup:
                return True
            # Executors without checkpoints end their tasks when they lose the agent. The next agent would kill them.
            if self.sent_signal != "KILL" or self.conditions.lasts("killed", 5):
                # With the drop-in, the agent ends the remaining tasks and exits. It needs no master for that.
                run("systemctl", "start", self.unit)
                self.has_started_cleanup = True
        return False

    def write_drop_in(self):
        # type: () -> None
        """The drop-in is in /run, so a reboot removes it. Its age is the time since the notice."""
        path = self.settings["leaving"]
        if not os.path.exists(path):
            if not os.path.isdir(os.path.dirname(path)):
                os.makedirs(os.path.dirname(path))
            with open(path, "w") as file:
                file.write("[Service]\nRestart=no\nEnvironment=MESOS_RECOVER=cleanup\n")
        run("systemctl", "daemon-reload")

    def signal_agent(self):
        # type: () -> None
        metrics, problem, is_denied = probe_agent(self.settings)
        is_silent = problem and not is_denied and unit_property(self.unit, "ActiveState") == "active"
        # A busy agent can miss one request.
        if is_silent and not self.conditions.lasts("silent", 10):
            return
        # SIGUSR1 makes the agent unregister and end its tasks. Without a leader, it would abort.
        name = "USR1" if is_denied or metrics.get("slave/registered") else "KILL"
        log("leaving; the agent gets SIG" + name)
        run("systemctl", "kill", "--kill-who=main", "-s", name, self.unit)
        self.sent_signal = name


class Leaver(object):
    def __init__(self, settings):
        # type: (Dict[str, Any]) -> None
        self.settings = settings
        self.aws = AwsCalls(settings)
        self.drain = Drain(settings)
        self.notices = {}  # type: Dict[str, str]
        self.is_stopping = False
        self.is_powering_off = False
        self.has_completed_hook = False

    def on_sigterm(self, *_):
        # type: (*Any) -> None
        self.is_stopping = True

    def notice(self, path):
        # type: (str) -> str
        """The last text of a page of the metadata."""
        try:
            self.notices[path] = metadata_page(path) or self.notices.get(path, "")
        except Exception as error:
            log("%s: %s" % (path, error))
        return self.notices.get(path, "")

    def leave(self):
        # type: () -> None
        if self.is_stopping and not self.is_powering_off:
            # Tasks of a rebooting machine end without this program, and its agent must keep its ID.
            if not re.search(r"(poweroff|halt)\.target +start", run("systemctl", "list-jobs")):
                sys.exit()
            self.is_powering_off = True
        is_terminated = self.notice("autoscaling/target-lifecycle-state") == "Terminated"
        spot = self.notice("spot/instance-action")
        drop_in = self.settings["leaving"]
        # A signal that arrives during the requests must not drain a machine that only reboots.
        if not (is_terminated or spot or self.is_powering_off or os.path.exists(drop_in)):
            return
        is_done = self.drain.advance() or time.time() > os.path.getmtime(drop_in) + self.settings["grace"]
        # No hook delays the end of a spot instance.
        if spot and time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + 15)) > json.loads(spot)["time"]:
            is_done = True
        if is_terminated and not self.has_completed_hook:
            self.has_completed_hook = self.aws.hook("termination", "CONTINUE" if is_done else None) and is_done
        if is_done and self.is_powering_off:
            sys.exit()
