"""The operating system and the network of a machine."""

import os
import re
import socket
import struct
from typing import Any, Dict, List, Optional

from programs.cli.adopt.host import Host  # noqa: F401
from programs.cli.adopt.units import init_system


def machine_system(host):
    # type: (Host) -> Dict[str, Any]
    release = dict(re.findall(r"""(?m)^(\w+)=["']?([^"'\n]*)""", host.text("/etc/os-release")))
    return {
        "id": release.get("ID", ""),
        "version": release.get("VERSION_ID", ""),
        "architecture": os.uname()[4],
        "init": init_system(host),
        "cgroupVersion": 2 if host.is_file("/sys/fs/cgroup/cgroup.controllers") else 1,
    }


def own_addresses(host):
    # type: (Host) -> List[str]
    local = re.findall(r"([\d.]+)\n\s+/32 host LOCAL", host.text("/proc/net/fib_trie"))
    return sorted(set(address for address in local if not address.startswith("127.")))


def public_host_keys(host):
    # type: (Host) -> List[str]
    paths = [path for path in host.files("/etc/ssh", "_key.pub") if "/ssh_host_" in path]
    return [key for path in paths for key in re.findall(r"^(?:ssh-(?:rsa|ed25519)|ecdsa-\S+) \S+", host.text(path))]


def listening_address(host, port):
    # type: (Host, int) -> Optional[str]
    """The address at which this machine reaches its own server on a port. Java listens on IPv4 addresses with sockets of IPv6."""
    table = host.text("/proc/net/tcp") + host.text("/proc/net/tcp6")
    for address in re.findall(r": (?:0{24}|0{16}FFFF0000)?([0-9A-F]{8}):%04X [0-9A-F:]+ 0A " % port, table):
        return socket.inet_ntoa(struct.pack("=I", int(address, 16))) if int(address, 16) else "127.0.0.1"
    return None
