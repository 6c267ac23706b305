"""Prints the addresses that a load balancer, the machines of a group, and an interface get in one subnet of a local cluster."""

import server  # noqa: F401

# isort: split
import json

import boto3
import resources
from botocore.exceptions import ClientError
from moto import mock_aws
from moto.ec2.exceptions import EC2ClientError
from project import ACCESS_KEY


def client_of(service: str):
    return boto3.client(service, "eu-west-1", aws_access_key_id=ACCESS_KEY, aws_secret_access_key="-")


def add_balancer(name: str, subnet: str) -> str:
    client_of("elbv2").create_load_balancer(Name=name, Subnets=[subnet], Type="network")
    return next(resources.address_of(balancer) for _, balancer in resources.load_balancers() if balancer.name == name)


def add_group(subnet: str) -> list[str]:
    ec2 = client_of("ec2")
    data = {
        "ImageId": ec2.describe_images()["Images"][0]["ImageId"],
        "UserData": "dGV4dA==",
        "NetworkInterfaces": [{"DeviceIndex": 0, "Groups": [ec2.describe_security_groups()["SecurityGroups"][0]["GroupId"]]}],
        "BlockDeviceMappings": [{"DeviceName": "/dev/sda1", "Ebs": {"VolumeSize": 20}}],
    }
    ec2.create_launch_template(LaunchTemplateName="pool", LaunchTemplateData=data)
    template = {"LaunchTemplateSpecification": {"LaunchTemplateName": "pool", "Version": "1"}, "Overrides": [{"InstanceType": "m6i.large"}]}
    client_of("autoscaling").create_auto_scaling_group(
        AutoScalingGroupName="pool", MinSize=2, MaxSize=2, VPCZoneIdentifier=subnet, MixedInstancesPolicy={"LaunchTemplate": template}
    )
    return [instance["PrivateIpAddress"] for each in ec2.describe_instances()["Reservations"] for instance in each["Instances"]]


def add_interface(subnet: str, address: str) -> str:
    try:
        client_of("ec2").create_network_interface(SubnetId=subnet, PrivateIpAddresses=[{"PrivateIpAddress": address, "Primary": True}])
    except ClientError as error:
        return error.response["Error"]["Code"]
    return "created"


def add_subnet(block: str) -> str:
    ec2 = client_of("ec2")
    vpc = ec2.create_vpc(CidrBlock="10.20.0.0/16")["Vpc"]["VpcId"]
    return ec2.create_subnet(VpcId=vpc, CidrBlock=block)["Subnet"]["SubnetId"]


def delete_balancer(name: str) -> None:
    elb = client_of("elbv2")
    (balancer,) = elb.describe_load_balancers(Names=[name])["LoadBalancers"]
    elb.delete_load_balancer(LoadBalancerArn=balancer["LoadBalancerArn"])


def fill(subnet: str) -> list[str]:
    """The addresses of load balancers, and then the error of the first that gets none."""
    answers = []
    try:
        while True:
            answers.append(add_balancer(f"filler-{len(answers)}", subnet))
    except EC2ClientError as error:
        return [*answers, error.code]


with mock_aws():
    shared = add_subnet("10.20.0.0/24")
    seen = {"earlierBalancer": add_balancer("earlier", shared), "machines": add_group(shared), "laterBalancer": add_balancer("later", shared)}

    seen["interfaceAtBalancer"] = add_interface(shared, seen["earlierBalancer"])
    delete_balancer("earlier")
    seen["interfaceAtDeletedBalancer"] = add_interface(shared, seen["earlierBalancer"])

    add_interface(shared, "10.20.0.250")
    seen["inOtherVpc"] = add_balancer("other", add_subnet("10.20.0.0/24"))
    seen["inSmallSubnet"] = fill(add_subnet("10.20.1.0/28"))
    print(json.dumps(seen))
