"""Creates the networks, zones, keys, and images that stacks expect to find in the account."""

from typing import Any
from unittest.mock import patch

from moto.ec2.models import EC2Backend, ec2_backends
from moto.ec2.models.amis import Ami
from moto.ec2.utils import random_ami_id
from moto.kms.models import kms_backends
from moto.route53.models import route53_backends
from project import ACCOUNT, Json
from repairs import Function, repair


def create(wanted: Json) -> None:
    """Idempotent."""
    for network in wanted["networks"]:
        create_network(ec2_backends[ACCOUNT][network["region"]], network)
    route53 = route53_backends[ACCOUNT]["aws"]
    for zone_id, name in wanted["zones"].items():
        if zone_id not in route53.zones:
            with patch("moto.route53.models.create_route53_zone_id", return_value=zone_id):
                route53.create_hosted_zone(f"{name}.", private_zone=False, caller_reference=zone_id)
    for alias in wanted["keyAliases"]:
        kms = kms_backends[ACCOUNT][alias["region"]]
        if not kms.alias_exists(alias["name"]):
            kms.create_alias(kms.create_key(None, "ENCRYPT_DECRYPT", "SYMMETRIC_DEFAULT", "", None).id, alias["name"])


def create_network(ec2: EC2Backend, network: Json) -> None:
    first, *others = network["blocks"]
    if network["vpcId"] not in ec2.vpcs:
        with patch("moto.ec2.models.vpcs.random_vpc_id", return_value=network["vpcId"]):
            vpc = ec2.create_vpc(first)
        for block in others:
            vpc.associate_vpc_cidr_block(block)
    for subnet in network["subnets"]:
        if subnet["id"] not in ec2.subnets[subnet["zone"]]:
            with patch("moto.ec2.models.subnets.random_subnet_id", return_value=subnet["id"]):
                ec2.create_subnet(network["vpcId"], subnet["block"], availability_zone=subnet["zone"])
    for group in network["securityGroups"]:
        if ec2.get_security_group_from_id(group) is None:
            with patch("moto.ec2.models.security_groups.random_security_group_id", return_value=group):
                ec2.create_security_group(group, "stand-in", network["vpcId"])


@repair(EC2Backend, "describe_images")
def each_lookup_finds_an_image(describe: Function, self: EC2Backend, *args: Any, **query: Any) -> Any:
    found, filters = describe(self, *args, **query), query.get("filters") or {}
    if found or "name" not in filters:
        return found
    owner = next((each for each in query.get("owners") or [] if each.isdigit()), ACCOUNT)
    kind = {"architecture": filters.get("architecture", ["x86_64"])[0], "virtualization_type": "hvm", "root_device_type": "ebs"}
    image = Ami(
        self, random_ami_id(), name=filters["name"][0].replace("*", "0"), owner_id=owner, root_device_name="/dev/sda1", **kind
    )
    self.amis[image.id] = image
    return [image]
