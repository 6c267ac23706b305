"""The private addresses of a subnet, which interfaces, the machines of groups, and load balancers share."""

from moto.ec2.exceptions import EC2ClientError
from moto.ec2.models.subnets import Subnet
from moto.elbv2.models import elbv2_backends


def usable_addresses(subnet: Subnet) -> list[str]:
    """AWS reserves the first four addresses and the last."""
    return [str(address) for address in subnet.cidr][4:-1]


def used_addresses(subnet: Subnet) -> set[str]:
    """The addresses that a new interface cannot have. A load balancer has no interface here, so only its subnet knows its address."""
    ec2 = subnet.ec2_backend
    interfaces = [interface for interface in ec2.enis.values() if interface.subnet is subnet]
    balancers = elbv2_backends[ec2.account_id][ec2.region_name].load_balancers.values()

    of_interfaces = {address["PrivateIpAddress"] for interface in interfaces for address in interface.private_ip_addresses}
    of_balancers = {address for address, owner in subnet._subnet_ips.items() if owner in balancers}
    return of_interfaces | of_balancers


def last_free_address(subnet: Subnet) -> str:
    """Counts from the end of the subnet, because named machines can have fixed addresses at its start."""
    # The VPCs of a local cluster share one network, so the whole region counts.
    ec2 = subnet.ec2_backend
    taken = {interface.private_ip_address for interface in ec2.enis.values()}
    # A terminated instance can still be shutting down.
    taken |= {instance.private_ip for instance in ec2.all_instances()}
    # Subnets keep the addresses of deleted load balancers too, and moto refuses to assign those again.
    taken |= {address for each in ec2.describe_subnets() for address in each._subnet_ips}

    for address in reversed(usable_addresses(subnet)):
        if address not in taken:
            return address
    raise EC2ClientError("InsufficientFreeAddressesInSubnet", f"The subnet {subnet.id} has no free address.")
