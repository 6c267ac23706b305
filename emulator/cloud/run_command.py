"""Run Command of Systems Manager, which runs scripts on the machines."""

import json
import threading
import time
import traceback
import uuid
from collections import defaultdict

import fleet
from documents import SsmError, shell_parameters
from instance import LocalInstance, text_of
from project import Json
from werkzeug.wrappers import Request, Response

# By command and instance.
invocations: dict[tuple[str, str], dict[str, Json]] = {}
# The agent runs five commands at once.
workers: dict[str, threading.Semaphore] = defaultdict(lambda: threading.Semaphore(5))


def answer(request: Request) -> Response | None:
    """None for all other calls of AWS."""
    operation = OPERATIONS.get(request.headers.get("X-Amz-Target", ""))
    if operation is None:
        return None
    try:
        return Response(json.dumps(operation(json.loads(request.get_data()))))
    except SsmError as error:
        return Response(json.dumps({"__type": error.args[0], "message": error.args[1]}), 400)


def send_command(call: Json) -> Json:
    if not call.get("InstanceIds"):
        raise SsmError("InvalidDocument", "The emulated AWS runs commands only on instances that you name by their IDs")
    if any(each not in fleet.machines or fleet.machines[each].instance.state != "running" for each in call["InstanceIds"]):
        raise SsmError("InvalidInstanceId", "Instances not in a valid state for account")
    parameters = shell_parameters(call, fleet.machines[call["InstanceIds"][0]].instance.ec2_backend.region_name)
    command = str(uuid.uuid4())
    for each in call["InstanceIds"]:
        invocations[command, each] = {"Status": "Pending", "StandardOutputContent": "", "StandardErrorContent": ""}
        threading.Thread(target=run_or_fail, args=(command, fleet.machines[each], parameters), daemon=True).start()
    return {"Command": {"CommandId": command}}


def run_or_fail(command: str, machine: LocalInstance, parameters: Json) -> None:
    """Without a final status, the caller would wait for the command's whole timeout."""
    try:
        run(command, machine, parameters)
    except Exception as error:
        traceback.print_exc()
        failure = {"Status": "Failed", "ResponseCode": -1, "StandardErrorContent": f"the emulator failed: {error!r}"}
        invocations[command, machine.id].update(failure)


def run(command: str, machine: LocalInstance, parameters: Json) -> None:
    invocation = invocations[command, machine.id]
    # Like other services, the agent starts after the first stages of cloud-init.
    while not (fleet.is_reachable(machine) and machine.run("systemctl is-active dbus").returncode == 0):
        if invocation["Status"] != "Pending" or machine.is_gone:
            invocation["Status"] = "Cancelled"
            return
        time.sleep(1)
    if invocation["Status"] == "Pending":
        invocation["Status"] = "InProgress"
    with workers[machine.id]:
        result = execute(command, machine, parameters) if invocation["Status"] == "InProgress" else {}
    while machine.has_power and not fleet.is_reachable(machine):
        time.sleep(1)
    invocation.update(result | ({"Status": "Cancelled"} if invocation["Status"] == "Cancelling" else {}))


def execute(command: str, machine: LocalInstance, parameters: Json) -> dict[str, Json]:
    """The script runs in a unit of the machine. Its files are on the root disk, where they outlast a reboot that it starts."""
    folder = f"/var/lib/amazon/ssm/{command}"
    files = machine.folder / "files/root" / folder.lstrip("/")
    # systemd counts SIGTERM as a success, so only the script's own status decides.
    wrapper = f"sh {folder}/script > {folder}/stdout 2> {folder}/stderr\necho $? > {folder}/status\n"
    unit = f"--unit=ssm-{command} --property=KillMode=process --property=IgnoreSIGPIPE=no --setenv=LANG=C.UTF-8"
    seconds = int(parameters.get("executionTimeout", [3600])[0])
    try:
        files.mkdir(0o700, parents=True)
        (files / "script").write_text("\n".join(parameters["commands"]) + "\n")
        # The wrapper is a file, because systemd corrupts `;` and `$` in an argument if it reloads before the unit starts.
        (files / "wrapper").write_text(wrapper)
    except OSError as error:
        return {"Status": "Failed", "StandardErrorContent": str(error)}
    begun = time.monotonic()
    machine.run(f"systemd-run --quiet --wait --collect {unit} sh {folder}/wrapper", seconds)
    status = int(text_of(files / "status") or -1)
    is_late = status == -1 and time.monotonic() - begun >= seconds
    if is_late:
        stop(command, machine)
    failure = "" if status == 0 else f"failed to run commands: exit status {status}"
    return {
        "Status": "Success" if status == 0 else "TimedOut" if is_late else "Failed",
        "ResponseCode": status,
        "StandardOutputContent": text_of(files / "stdout")[:24000],
        "StandardErrorContent": (text_of(files / "stderr") + failure)[:8000],
    }


def stop(command: str, machine: LocalInstance) -> None:
    machine.run(f"systemctl kill ssm-{command}")


def get_command_invocation(call: Json) -> Json:
    invocation = invocations.get((call["CommandId"], call["InstanceId"]))
    if invocation is None:
        raise SsmError("InvocationDoesNotExist", "")
    return call | invocation


def cancel_command(call: Json) -> Json:
    for (command, instance), invocation in list(invocations.items()):
        if command == call["CommandId"] and invocation["Status"] in ("Pending", "InProgress"):
            invocation["Status"] = "Cancelling"
            stop(command, fleet.machines[instance])
    return {}


OPERATIONS = {
    "AmazonSSM.SendCommand": send_command,
    "AmazonSSM.GetCommandInvocation": get_command_invocation,
    "AmazonSSM.CancelCommand": cancel_command,
}
