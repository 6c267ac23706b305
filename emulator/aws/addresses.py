"""The private addresses of a subnet, which interfaces, the machines of groups, and load balancers share."""

from moto.ec2.models.instances import Instance
from moto.ec2.models.subnets import Subnet


def used_addresses(subnet: Subnet) -> set[str]:
    """The addresses that a new interface cannot have. A load balancer has no interface here, so only its subnet knows its address."""
    interfaces = [interface for interface in subnet.ec2_backend.enis.values() if interface.subnet is subnet]
    of_interfaces = {address["PrivateIpAddress"] for interface in interfaces for address in interface.private_ip_addresses}
    of_balancers = {address for address, owner in subnet._subnet_ips.items() if not isinstance(owner, Instance)}
    return of_interfaces | of_balancers


def last_free_address(subnet: Subnet) -> str:
    """Counts from the end of the subnet, because named machines can have fixed addresses at its start."""
    # A terminated instance can still be shutting down.
    of_instances = {instance.private_ip for instance in subnet.ec2_backend.all_instances()}
    taken = {*used_addresses(subnet), *of_instances, *subnet._subnet_ips}
    from_the_end = (str(subnet.cidr[-offset]) for offset in range(2, subnet.cidr.num_addresses))
    return next(address for address in from_the_end if address not in taken)
