"""The machine behind an instance of the emulated EC2."""

import contextlib
import json
import socket
import subprocess
import threading
import time
from pathlib import Path

import resources
from model import STATE
from project import Json

SCRIPTS = Path(__file__).parent.parent / "machines"

# After this time, a machine that has not shut down loses its power, or one of a group is terminated without its hook.
PATIENCE_SECONDS = 180


class LocalInstance:
    def __init__(self, instance: resources.Instance, kind: Json) -> None:
        self.instance, self.kind = instance, kind
        self.id: str = instance.id
        self.address: str = instance.private_ip
        self.fqdn = resources.fqdn_of(instance)
        self.hostname = self.fqdn.split(".")[0]
        self.machine = resources.machine_of(instance, kind)
        self.folder = STATE / "machines" / self.id
        self.has_power = self.is_gone = False
        self.error: str | None = None
        # The result of its lifecycle hooks, by the state that each leads to.
        self.hooks: dict[str, str] = {}
        self.sessions: set[socket.socket] = set()
        self.switch = threading.RLock()

    def follow(self) -> None:
        """Makes the machine follow the state of its instance, until that is terminated."""
        while not self.is_gone:
            try:
                self.step()
            except (subprocess.SubprocessError, OSError) as error:
                self.error = getattr(error, "stderr", None) or str(error)
                self.is_gone = self.instance.state == "terminated"
                time.sleep(5)
            time.sleep(0.2)

    def step(self) -> None:
        with self.switch:
            state = self.instance.state
            if state == "running" and not self.has_power:
                self.has_power, self.error = True, None
                self.script("power-on")
            elif state == "running" and not self.is_running():
                self.cut_power()
        if state in ("stopping", "terminated"):
            self.shut_down()
        if state == "terminated":
            self.script("discard")
            self.is_gone = True

    def shut_down(self) -> None:
        end = time.monotonic() + PATIENCE_SECONDS
        while self.hooks and self.target_state() not in self.hooks and self.is_running() and time.monotonic() < end:
            time.sleep(0.5)
        # Early in a boot, systemd does not answer yet.
        if self.is_running() and self.run("systemctl poweroff").returncode != 1:
            end = time.monotonic() + PATIENCE_SECONDS
            while self.is_running() and time.monotonic() < end:
                time.sleep(0.2)
        self.cut_power()

    def cut_power(self) -> None:
        with self.switch:
            self.script("power-off")
            self.has_power = False
            self.end_sessions()
            if self.instance.state != "terminated":
                self.instance._state.name, self.instance._state.code = "stopped", 80

    def end_sessions(self) -> None:
        for session in list(self.sessions):
            with contextlib.suppress(OSError):
                session.shutdown(socket.SHUT_RDWR)

    def target_state(self) -> str:
        return "Terminated" if self.instance.state == "terminated" else "InService"

    def is_running(self) -> bool:
        """Also true during a reboot."""
        process = text_of(self.folder / "power").strip()
        return process != "" and Path("/proc", process).exists()

    def path(self, path: str) -> Path:
        """A file as the running machine sees it. While the machine is down, the result does not exist."""
        nspawn = text_of(self.folder / "nspawn").strip()
        children = text_of(Path(f"/proc/{nspawn}/task/{nspawn}/children")).split()
        return Path("/proc", children[-1] if children else "down", "root", path.lstrip("/"))

    def run(self, script: str, seconds: int = 30) -> subprocess.CompletedProcess[bytes]:
        return subprocess.run(["bash", SCRIPTS / "run.sh", self.id, str(seconds)], input=script.encode(), capture_output=True)

    def script(self, name: str) -> None:
        subprocess.run(["bash", SCRIPTS / f"{name}.sh", self.id], check=True, capture_output=True, text=True, timeout=300)

    def console(self) -> str:
        return text_of(self.folder / "console")

    def report(self) -> dict[str, Json]:
        state, problem = self.instance.state, self.error
        if state == "running" and problem is None:
            result = text_of(self.path("/var/lib/cloud/data/result.json"))
            if not result or not self.path("/run/cloud-init/result.json").is_symlink():
                state = "booting"
            # A deployment can have finished the setup since.
            elif json.loads(result)["v1"]["errors"] and not self.path("/var/lib/mesos-constructs/health.json").exists():
                lines = text_of(self.path("/var/log/cloud-init-output.log")).splitlines()
                last = max((index for index, line in enumerate(lines) if "mesos-constructs: stopped" in line), default=len(lines))
                problem = "\n".join(lines[: last + 1][-8:])
        where = {"id": self.id, "hostname": self.hostname, "address": self.address, "zone": self.machine["zone"]}
        return {**where, "state": state if problem is None else "failed", "problem": problem}


def text_of(file: Path) -> str:
    """Empty if the file, or its process, does not exist."""
    try:
        return file.read_text(errors="replace")
    except OSError:
        return ""
