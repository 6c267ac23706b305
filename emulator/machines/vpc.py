"""Makes the router, the resolver, and the volumes match the description of a VPC, and prepares its machines for power-on.sh.

As a program, it reads the description as JSON from standard input.
"""

import base64
import json
import os
import shlex
import signal
import subprocess
import sys
from ipaddress import IPv4Address, IPv4Network
from pathlib import Path

import volumes
from firewall import nftables
from model import METADATA, RESOLVER, STATE, Machine, Vpc, ec2_hostname
from resolver import PID_FILE, unbound

CGROUP_VERSION = 2 if Path("/sys/fs/cgroup/cgroup.controllers").exists() else 1


def apply(vpc: Vpc) -> None:
    """Idempotent. Running machines and their connections stay."""
    own = {RESOLVER, METADATA, *map(gateway_of, vpc["machines"]), *map(resolver_of, vpc["machines"])}
    ip(
        "router",
        [*(f"addr replace {each} dev lo" for each in own), *(f"route replace {each} dev internet" for each in vpc["internet"])],
    )
    ip(
        "internet",
        [
            *(f"addr replace {each} dev eth0" for each in vpc["internet"]),
            f"route replace default dev eth0 src {vpc['internet'][0]}",
        ],
    )
    for balancer in vpc.get("loadBalancers", []):
        ip("router", [f"route replace {balancer['privateIp']} dev balancers"])
        ip("balancers", [f"addr replace {balancer['privateIp']} dev eth0", "route replace default dev eth0"])
    run_in("router", ["nft", "-f", "-"], nftables(vpc))
    for machine in vpc["machines"]:
        prepare(machine)
        volumes.attach(machine)
    serve_names(unbound(vpc))


def run_in(namespace: str, command: list[str], text: str = "") -> None:
    done = subprocess.run(["nsenter", f"--net=/run/netns/{namespace}", *command], input=text, text=True, capture_output=True)
    if done.returncode != 0:
        raise RuntimeError(f"{command[0]} failed: {done.stderr.strip()}")


def ip(namespace: str, commands: list[str]) -> None:
    run_in(namespace, ["ip", "-batch", "-"], "".join(f"{each}\n" for each in commands))


def serve_names(configuration: str) -> None:
    # The computer's AppArmor can have a profile for unbound, which allows only this folder.
    file = Path("/etc/unbound/unbound.conf")
    if not os.path.exists(PID_FILE):
        write(file, configuration)
        run_in("router", ["unbound"])
    elif file.read_text() != configuration:
        write(file, configuration)
        # A reload with an invalid record would stop the resolver.
        run_in("router", ["unbound-checkconf"])
        os.kill(int(Path(PID_FILE).read_text()), signal.SIGHUP)


def gateway_of(machine: Machine) -> str:
    return str(IPv4Network(machine["subnet"])[1])


def resolver_of(machine: Machine) -> str:
    return str(IPv4Network(machine["vpcBlock"])[2])


def prepare(machine: Machine) -> None:
    folder = STATE / "machines" / machine["name"]
    settings = {
        "IMAGE": machine["image"],
        "WIRE": f"wire{int(IPv4Address(machine['privateIp']))}",
        "ADDRESS": machine["privateIp"],
        "PREFIX": machine["subnet"].split("/")[1],
        "GATEWAY": gateway_of(machine),
        "CGROUP_VERSION": str(machine.get("cgroupVersion", CGROUP_VERSION)),
        "ROOT_SIZE": machine.get("rootSize", ""),
    }
    write(folder / "settings", "".join(f"{name}={shlex.quote(value)}\n" for name, value in settings.items()))
    for path, content in first_files(machine).items():
        write(folder / "seed" / path, content)


def first_files(machine: Machine) -> dict[str, str | bytes]:
    """What a new instance on EC2 would get from its image, from DHCP, and from the metadata service."""
    metadata = {
        "instance-id": machine["instanceId"],
        "local-hostname": ec2_hostname(machine["privateIp"]),
        "local-ipv4": machine["privateIp"],
        "placement": {"availability-zone": machine.get("zone")},
        "public-keys": [machine["publicKey"]] if "publicKey" in machine else [],
    }
    user = {"name": machine["login"], "lock_passwd": True, "sudo": ["ALL=(ALL) NOPASSWD:ALL"], "shell": "/bin/bash"}
    search = f"search {machine['domainName']}\n" if "domainName" in machine else ""
    files: dict[str, str | bytes] = {
        "var/lib/cloud/seed/nocloud/user-data": base64.b64decode(machine["userData"]),
        "var/lib/cloud/seed/nocloud/meta-data": json.dumps(metadata),
        "var/lib/cloud/seed/nocloud/network-config": "",
        "etc/cloud/cloud.cfg.d/99-login.cfg": json.dumps({"system_info": {"default_user": user}}),
        "etc/resolv.conf": f"nameserver {resolver_of(machine)}\n{search}",
        "etc/hosts": "127.0.0.1 localhost\n",
        "etc/hostname": "localhost\n",
    }
    if CGROUP_VERSION == 1:
        # There, systemd in a container sometimes misses that a service has stopped, and waits for it. cloud-init's units would wait forever.
        files["usr/lib/systemd/system.conf.d/stop.conf"] = "[Manager]\nDefaultTimeoutStopSec=30\n"
        files["usr/lib/systemd/system/cloud-.service.d/stop.conf"] = "[Service]\nTimeoutStopSec=10\n"
        # A login would wait two minutes for the user manager of the previous one. An empty file masks the unit.
        files["etc/systemd/system/user@.service"] = ""
    return files


def write(file: Path, content: str | bytes) -> None:
    """Scripts can read the file at any time, so it changes in one step."""
    data = content.encode() if isinstance(content, str) else content
    if not file.exists() or file.read_bytes() != data:
        file.parent.mkdir(parents=True, exist_ok=True)
        draft = file.with_name(f"{file.name}.new")
        draft.write_bytes(data)
        draft.replace(file)


if __name__ == "__main__":
    apply(json.load(sys.stdin))
