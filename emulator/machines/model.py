"""The description of a VPC with its machines. The emulated AWS derives it from its resources, and the machine suites from a plan."""

from pathlib import Path
from typing import NotRequired, TypedDict

# Everything in this folder disappears with the container.
STATE = Path("/var/lib/emulator")

# These addresses are the same in every VPC.
RESOLVER = "169.254.169.253"
METADATA = "169.254.169.254"


class Volume(TypedDict):
    id: str
    sizeMiB: int
    snapshotId: NotRequired[str | None]


class Interface(TypedDict):
    privateIp: str
    securityGroups: list[str]


class Machine(Interface):
    # The scripts in this folder take it as their first argument.
    name: str
    instanceId: str
    subnet: str
    zone: NotRequired[str]
    volumes: list[Volume]
    # The folders of its root file system, from top to bottom, separated by colons.
    image: str
    # In base64.
    userData: str
    login: str
    publicKey: NotRequired[str]
    vpcBlock: str
    # The domain in which it looks up short names.
    domainName: NotRequired[str]
    # Keeps the root disk in memory, with a size such as 300m or 50%.
    rootSize: NotRequired[str]
    # The default is the computer's version. The other one has no controllers.
    cgroupVersion: NotRequired[int]


class Record(TypedDict):
    name: str
    type: str
    values: list[str]


class Rule(TypedDict):
    # ingress or egress
    direction: str
    securityGroup: str
    # A security group, or a CIDR block.
    peer: str
    # -1 stands for all protocols.
    protocol: str
    fromPort: NotRequired[int]
    toPort: NotRequired[int]


class Vpc(TypedDict):
    machines: list[Machine]
    # The addresses of the namespace `balancers`. They are in no availability zone.
    loadBalancers: NotRequired[list[Interface]]
    rules: list[Rule]
    # The names of the private DNS zones.
    zones: list[str]
    records: list[Record]
    # The addresses of the namespace `internet`. Connections from there come from the first one.
    internet: list[str]
    # The address for all names outside the zones. Without it, they do not exist.
    defaultAddress: NotRequired[str]
    # Availability zones whose machines reach only each other.
    cutOff: NotRequired[list[str]]


def ec2_hostname(address: str) -> str:
    return "ip-" + address.replace(".", "-")
