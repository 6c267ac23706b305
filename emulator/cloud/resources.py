"""Reads instances, load balancers, security groups, and DNS records from the emulated AWS.

The caller must hold the lock of its requests.
"""

import functools
import re
from collections.abc import Iterator
from typing import Any

from addresses import last_free_address
from model import Interface, Machine, Record, Rule, Vpc, ec2_hostname
from moto.ec2.models import ec2_backends
from moto.elbv2.models import elbv2_backends
from moto.route53.models import route53_backends
from project import ACCOUNT, GATEWAY, OPERATOR, Json, needs
from throwaway import OVERLAY, SSH_KEY

Instance = Any

# Every machine is in this group. It admits the user, whose bastion or VPN does not exist here.
EVERY_MACHINE = "every-machine"


def regions() -> list[Any]:
    """EC2 in each region that has had a request."""
    return list(dict.values(ec2_backends[ACCOUNT]))


def instances() -> Iterator[tuple[Instance, Json]]:
    """The library's instances, each with its item in the needs."""
    for ec2 in regions():
        for instance in ec2.all_instances():
            name = group_of(instance) or tags_of(instance).get("Name", "")
            kind = next((each for each in needs["machines"] if re.fullmatch(each["pattern"], name)), None)
            if kind is not None and instance.state != "terminated":
                yield instance, kind


def tags_of(instance: Instance) -> dict[str, str]:
    return instance.ec2_backend.tags[instance.id]


def group_of(instance: Instance) -> str | None:
    return tags_of(instance).get("aws:autoscaling:groupName")


def ec2_name(instance: Instance) -> str:
    region = instance.ec2_backend.region_name
    return f"{ec2_hostname(instance.private_ip)}.{'ec2' if region == 'us-east-1' else region + '.compute'}.internal"


def fqdn_of(instance: Instance) -> str:
    return ec2_name(instance) if group_of(instance) else tags_of(instance)["Name"]


def machine_of(instance: Instance, kind: Json) -> Machine:
    interface = instance.nics[0]
    vpc = instance.ec2_backend.get_vpc(interface.subnet.vpc_id)
    [domain] = (vpc.dhcp_options and vpc.dhcp_options._options["domain-name"]) or [ec2_name(instance).partition(".")[2]]
    attached = [
        each for each in instance.ec2_backend.volumes.values() if each.attachment and each.attachment.instance is instance
    ]
    return {
        "name": instance.id,
        "instanceId": instance.id,
        "privateIp": instance.private_ip,
        "subnet": interface.subnet.cidr_block,
        "zone": interface.subnet.availability_zone,
        "securityGroups": [EVERY_MACHINE, *sorted(group.id for group in interface.group_set)],
        "volumes": [
            {"id": each.id, "sizeMiB": int(each.size) * 1024, "snapshotId": each.snapshot_id}
            for each in attached
            if each.attachment.device not in ("/dev/sda1", "/dev/xvda")
        ],
        "image": f"{OVERLAY}:{kind['root']}",
        "userData": instance.user_data.as_bytes().decode() if instance.user_data else "",
        "login": kind["login"],
        "publicKey": SSH_KEY.with_suffix(".pub").read_text().strip(),
        "vpcBlock": vpc.cidr_block,
        "domainName": domain,
    }


def load_balancers() -> Iterator[tuple[Any, Any]]:
    """Each load balancer, after the backend of its region."""
    for backend in dict.values(elbv2_backends[ACCOUNT]):
        for balancer in backend.load_balancers.values():
            yield backend, balancer


@functools.cache
def address_of(balancer: Any) -> str:
    """A load balancer has one address here, in its first subnet."""
    subnet = balancer.subnets[0]
    address = last_free_address(subnet)
    subnet.request_ip(address, balancer)
    return address


def interface_of(balancer: Any) -> Interface:
    return {"privateIp": address_of(balancer), "securityGroups": sorted(balancer.security_groups or [])}


def balancer_records() -> Iterator[Record]:
    """Only Network Load Balancers listen in the VPC."""
    for _, balancer in load_balancers():
        if balancer.type == "network":
            yield {"name": balancer.dns_name.lower(), "type": "A", "values": [address_of(balancer)]}


def subnets() -> list[str]:
    """The blocks of all subnets with a network interface."""
    return sorted({interface.subnet.cidr_block for ec2 in regions() for interface in ec2.enis.values()})


def vpc_with(machines: list[Machine], cut_off: list[str]) -> Vpc:
    """All VPCs of the account become one."""
    zones = [zone for partition in dict.values(route53_backends[ACCOUNT]) for zone in partition.zones.values()]
    operator: Rule = {"direction": "ingress", "securityGroup": EVERY_MACHINE, "peer": f"{OPERATOR}/32", "protocol": "-1"}
    of_zones = [record for zone in zones for record in records_of(zone)]
    # The gateway must not answer for the short name of a machine.
    short = [fqdn_of(instance).split(".")[0] for instance, _ in instances()]
    taken = {record["name"] for record in of_zones}
    return {
        "machines": machines,
        "loadBalancers": [interface_of(balancer) for _, balancer in load_balancers()],
        "rules": [operator, *rules()],
        "zones": [*(zone.name.rstrip(".") for zone in zones if zone.private_zone), "compute.internal", "ec2.internal", *short],
        "records": [*of_zones, *balancer_records(), *(record for record in ec2_records() if record["name"] not in taken)],
        "internet": [OPERATOR, GATEWAY],
        "defaultAddress": GATEWAY,
        "cutOff": cut_off,
    }


def records_of(zone: Any) -> Iterator[Record]:
    for record in zone.rrsets:
        name = record.name.rstrip(".").replace("\\052", "*")
        values = values_of(record)
        if record.type in ("A", "PTR", "SRV") and values and re.fullmatch(r"[\w*.-]+", name):
            yield {"name": name, "type": record.type, "values": values}


def values_of(record: Any) -> list[str]:
    if not record.alias_target:
        return list(record.records or [])

    target = record.alias_target["DNSName"].rstrip(".").lower()
    return next((each["values"] for each in balancer_records() if each["name"] == target), [])


def ec2_records() -> Iterator[Record]:
    for instance, _ in instances():
        yield {"name": ec2_name(instance), "type": "A", "values": [instance.private_ip]}


def rules() -> Iterator[Rule]:
    for group in (group for ec2 in regions() for of_vpc in ec2.groups.values() for group in of_vpc.values()):
        for direction, listed in (("ingress", group.ingress_rules), ("egress", group.egress_rules)):
            for rule in listed:
                peer = (
                    rule.source_group.get("GroupId") or rule.ip_range.get("CidrIp") or (rule.prefix_list_id and f"{GATEWAY}/32")
                )
                if peer:
                    yield {
                        "direction": direction,
                        "securityGroup": group.id,
                        "peer": peer,
                        "protocol": rule.ip_protocol,
                        "fromPort": rule.from_port,
                        "toPort": rule.to_port,
                    }
