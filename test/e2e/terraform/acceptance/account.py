"""account.py populate|list: creates a stranger's resources, or prints every resource of the emulated account, whatever its tags are."""

import json
import sys

import boto3

LISTINGS = {
    "ec2": "describe_instances describe_volumes describe_snapshots describe_network_interfaces describe_nat_gateways describe_addresses "
    "describe_vpc_endpoints describe_launch_templates describe_security_groups describe_route_tables describe_internet_gateways "
    "describe_subnets describe_vpcs describe_dhcp_options",
    "autoscaling": "describe_auto_scaling_groups",
    "cloudwatch": "describe_alarms list_dashboards",
    "dlm": "get_lifecycle_policies",
    "ecr": "describe_repositories",
    "elbv2": "describe_load_balancers describe_target_groups",
    "events": "list_rules",
    "fis": "list_experiment_templates",
    "iam": "list_roles list_instance_profiles",
    "logs": "describe_log_groups",
    "route53": "list_hosted_zones",
    "s3": "list_buckets",
    "ssm": "describe_parameters",
}


def populate():
    """They have no tag, but look like those of a run."""
    ec2 = boto3.client("ec2")
    vpc = ec2.create_vpc(CidrBlock="10.20.0.0/16")["Vpc"]["VpcId"]
    subnet = ec2.create_subnet(VpcId=vpc, CidrBlock="10.20.0.0/24", AvailabilityZone="eu-west-1a")["Subnet"]["SubnetId"]
    ec2.create_network_interface(SubnetId=subnet)
    ec2.allocate_address(Domain="vpc")
    ec2.create_snapshot(VolumeId=ec2.create_volume(AvailabilityZone="eu-west-1a", Size=1)["VolumeId"])
    boto3.client("route53").create_hosted_zone(Name="20.10.in-addr.arpa", CallerReference="stranger")
    boto3.client("s3").create_bucket(Bucket="mesos-files-20260101", CreateBucketConfiguration={"LocationConstraint": "eu-west-1"})
    boto3.client("events").put_rule(Name="mesos-alarm-20260101", EventPattern='{"source": ["aws.health"]}')
    for name in ("/mesos/prod/notes", "/mesos-constructs/Z1/production-Masters/members"):
        boto3.client("ssm").put_parameter(Name=name, Value="-", Type="String")


def is_gone(item):
    instances = item.get("Instances") if "ReservationId" in item else None
    return item.get("State") == "deleted" or (instances and all(each["State"]["Name"] == "terminated" for each in instances))


def list_all():
    for service, operations in LISTINGS.items():
        client = boto3.client(service)
        for operation in operations.split():
            pages = client.get_paginator(operation).paginate() if client.can_paginate(operation) else [getattr(client, operation)()]
            for item in (item for page in pages for value in page.values() if isinstance(value, list) for item in value):
                if not is_gone(item):
                    print(operation, json.dumps(item, default=lambda _: "a time", sort_keys=True))


{"populate": populate, "list": list_all}[sys.argv[1]]()
