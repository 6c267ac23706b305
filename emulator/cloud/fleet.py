"""Boots a machine for each instance of the emulated EC2, and keeps their network up to date."""

import base64
import threading
import time
import traceback
from typing import Any

import load_balancers
import resources
import volumes
import vpc
from instance import LocalInstance
from moto.autoscaling.responses import AutoScalingResponse
from moto.core.responses import ActionResult
from moto.ec2.models import EC2Backend
from moto.ec2.models.instances import Instance
from moto.ec2.responses import EC2Response
from project import GATEWAY, Json, Refusal
from repairs import Function, repair
from server import turn

# By instance ID.
machines: dict[str, LocalInstance] = {}
cut_off: set[str] = set()

updating = threading.Lock()
applied: object = None


def follow() -> None:
    while True:
        try:
            update()
        except Exception:
            # A report repeats the update, and fails with the same error.
            traceback.print_exc()
            time.sleep(5)
        time.sleep(0.5)


def update() -> None:
    global applied
    with updating:
        with turn:
            known = [each for each in machines.values() if not each.is_gone]
            for each in known:
                # A machine that shuts down keeps its last security groups.
                if each.instance.state != "terminated":
                    each.machine = resources.machine_of(each.instance, each.kind)
            # A replacement waits until the old machine has released their address.
            taken = {each.address for each in known}
            new = {
                each.private_ip: LocalInstance(each, kind) for each, kind in resources.instances() if each.private_ip not in taken
            }
            wanted = resources.vpc_with([each.machine for each in [*known, *new.values()]], sorted(cut_off))
            subnets = resources.subnets()
        if (wanted, subnets) != applied:
            vpc.apply(wanted)
            vpc.ip("router", [*(f"route replace {each} dev void" for each in subnets), f"route replace default via {GATEWAY}"])
            applied = wanted, subnets
        for each in new.values():
            machines[each.id] = each
            threading.Thread(target=each.follow, daemon=True).start()
        with turn:
            load_balancers.update({each["privateIp"] for each in wanted["loadBalancers"]})


def existing() -> list[LocalInstance]:
    return sorted((each for each in list(machines.values()) if not each.is_gone), key=lambda each: each.fqdn)


def find(name: str) -> LocalInstance:
    """The machine with this instance ID, address, or host name."""
    found = [each for each in existing() if name in (each.id, each.address, each.hostname, each.fqdn)]
    if len(found) > 1:
        raise Refusal(f"several machines have the name {name}; use one of {', '.join(each.fqdn for each in found)}")
    if not found:
        raise Refusal(f"there is no machine {name}; use one of {', '.join(each.hostname for each in existing())}")
    return found[0]


def is_reachable(machine: LocalInstance) -> bool:
    return machine.has_power and machine.machine["zone"] not in cut_off


def report() -> list[Json]:
    update()
    with turn:
        for instance, _ in resources.instances():
            if any(
                each.address == instance.private_ip and each.id != instance.id and each.instance.state != "terminated"
                for each in existing()
            ):
                raise Refusal(
                    f"two machines have the address {instance.private_ip}, and all VPCs are one here; use up --no-deploy, and deploy one cluster"
                )
    return [{**each.report(), "isCutOff": each.machine["zone"] in cut_off} for each in existing()]


def set_power(names: list[str], on: bool) -> None:
    for machine in [find(name) for name in names]:
        with machine.switch:
            if not on:
                machine.cut_power()
            elif machine.instance.state == "stopped":
                machine.instance.start()
                machine.step()
            elif machine.instance.state != "running":
                raise Refusal(f"{machine.hostname} is shutting down; wait until it has stopped")


def set_connected(names: list[str], on: bool) -> None:
    zones = cut_off | {each.machine["zone"] for each in existing()}
    if unknown := set(names) - zones:
        raise Refusal(f"no machine is in the zone {min(unknown)}; use one of {', '.join(sorted(zones))}")
    (cut_off.difference_update if on else cut_off.update)(names)
    update()
    for machine in existing():
        if not is_reachable(machine):
            machine.end_sessions()


@repair(Instance, "stop")
def instance_stops_with_its_machine(stop: Function, self: Instance) -> Any:
    """Clients wait for the state `stopped` before they copy or detach a volume."""
    previous = stop(self)
    if self.id in machines:
        self._state.name, self._state.code = "stopping", 64
    return previous


@repair(Instance, "reboot")
def machine_reboots(_: Function, self: Instance) -> None:
    if self.id in machines:
        machines[self.id].run("systemctl reboot")


@repair(EC2Backend, "create_snapshot")
def snapshot_has_content(create: Function, *args: Any, **kwargs: Any) -> Any:
    snapshot = create(*args, **kwargs)
    volumes.snapshot(snapshot.volume.id, snapshot.id)
    return snapshot


@repair(EC2Response, "get_console_output")
def console_is_that_of_the_machine(_: Function, self: EC2Response) -> ActionResult:
    machine = machines.get(self.params["InstanceId"])
    text = machine.console()[-65536:] if machine else ""
    return ActionResult({"InstanceId": self.params["InstanceId"], "Output": base64.b64encode(text.encode()).decode()})


def complete_lifecycle_action(self: AutoScalingResponse) -> ActionResult:
    machine = machines[self.params["InstanceId"]]
    machine.hooks[machine.target_state()] = self.params["LifecycleActionResult"]
    return ActionResult({})


AutoScalingResponse.complete_lifecycle_action = complete_lifecycle_action
AutoScalingResponse.record_lifecycle_action_heartbeat = lambda _: ActionResult({})
