"""gateway-client.py FOLDER: prints what boto3 on a machine gets from the gateway of a local cluster. The gateway is its proxy, on loopback."""

import server  # noqa: F401

# isort: split
import base64
import json
import logging
import sys
import threading
from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import boto3
import conditions
import fleet
import gateway
import registry
import requests
import throwaway
from botocore.config import Config
from botocore.exceptions import ClientError, ReadTimeoutError
from moto.ec2.models import ec2_backends
from project import ACCESS_KEY, ACCOUNT
from werkzeug.serving import make_server

FOLDER = Path(sys.argv[1])
MACHINE_KEYS = {"AccessKeyId": ACCESS_KEY, "SecretAccessKey": "-", "SessionToken": "-"}
MACHINE = SimpleNamespace(instance=None)


def start_gateway() -> dict[str, str]:
    for name in ("KEY", "AUTHORITY", "SSH_KEY", "OVERLAY"):
        setattr(throwaway, name, FOLDER / name)
    throwaway.create()
    registry.LAYOUT = FOLDER
    fleet.find = lambda _: MACHINE
    # No request may leave this process.
    del gateway.downloads.ask_server

    logging.getLogger("werkzeug").setLevel(logging.ERROR)
    http = make_server("127.0.0.1", 0, gateway.application, threaded=True, request_handler=gateway.Handler)
    threading.Thread(target=http.serve_forever, daemon=True).start()
    return {"https": f"http://127.0.0.1:{http.port}"}


PROXIES = start_gateway()


def client(service: str, keys: dict[str, str] = MACHINE_KEYS, timeout: float = 60) -> Any:
    return boto3.client(
        service,
        "eu-west-1",
        verify=str(throwaway.AUTHORITY),
        aws_access_key_id=keys["AccessKeyId"],
        aws_secret_access_key=keys["SecretAccessKey"],
        aws_session_token=keys["SessionToken"],
        config=Config(proxies=PROXIES, retries={"total_max_attempts": 1}, read_timeout=timeout),
    )


def outcome(call: Callable[[], object]) -> str:
    try:
        call()
    except ClientError as error:
        return error.response["Error"]["Code"]
    except ReadTimeoutError:
        return "no answer"
    return "ok"


def create_roles() -> None:
    allow = {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"AWS": [arn_of("pool")]}}
    policies = {
        "pool": [{**allow, "Principal": {"Service": "ec2.amazonaws.com"}}],
        "shop": [{**allow, "Condition": {"StringLike": {"sts:ExternalId": ["marathon:sho?"]}}}],
        "elsewhere": [{**allow, "Principal": {"AWS": arn_of("other-pool")}}],
        "denied": [allow, {**allow, "Effect": "Deny"}],
        "undecided": [{**allow, "Condition": {"Bool": {"aws:MultiFactorAuthPresent": "true"}}}],
    }
    iam = client("iam")
    for name, statements in policies.items():
        iam.create_role(RoleName=name, Path="/tasks/", AssumeRolePolicyDocument=json.dumps({"Statement": statements}))
    iam.create_instance_profile(InstanceProfileName="pool")
    iam.add_role_to_instance_profile(InstanceProfileName="pool", RoleName="pool")


def launch_instance() -> Any:
    """An instance of an Auto Scaling group, whose profile is only in its template."""
    ec2 = ec2_backends[ACCOUNT]["eu-west-1"]
    data = {
        "ImageId": next(iter(ec2.amis)),
        "UserData": "IyEK",
        "IamInstanceProfile": {"Name": "pool"},
        "NetworkInterfaces": [{"Groups": [ec2.describe_security_groups()[0].id]}],
        "BlockDeviceMappings": [{"DeviceName": "/dev/sda1", "Ebs": {"VolumeSize": 20}}],
    }
    template = client("ec2").create_launch_template(LaunchTemplateName="pool", LaunchTemplateData=data)["LaunchTemplate"]
    version = {"LaunchTemplateId": template["LaunchTemplateId"], "Version": "1"}
    client("autoscaling").create_auto_scaling_group(
        AutoScalingGroupName="pool",
        MinSize=1,
        MaxSize=1,
        VPCZoneIdentifier=ec2.describe_subnets()[0].id,
        MixedInstancesPolicy={"LaunchTemplate": {"LaunchTemplateSpecification": version, "Overrides": [{"InstanceType": "t3.small"}]}},
    )
    return ec2.all_instances()[0]


def arn_of(role: str) -> str:
    return f"arn:aws:iam::{ACCOUNT}:role/tasks/{role}"


def assume(role: str = "shop", keys: dict[str, str] = MACHINE_KEYS, **parameters: object) -> dict[str, str]:
    parameters = {"RoleArn": arn_of(role), "RoleSessionName": "i-1", "ExternalId": "marathon:shop", **parameters}
    return client("sts", keys).assume_role(**parameters)["Credentials"]


def refusals() -> dict[str, str]:
    return {
        "a different external ID": outcome(lambda: assume(ExternalId="marathon:shops")),
        "no external ID": outcome(lambda: client("sts").assume_role(RoleArn=arn_of("shop"), RoleSessionName="i-1")),
        "a different pool": outcome(lambda: assume("elsewhere")),
        "a Deny": outcome(lambda: assume("denied")),
        "an unknown condition": outcome(lambda: assume("undecided")),
        "a missing role": outcome(lambda: assume("missing")),
        "the credentials of a task": outcome(lambda: assume(keys=assume())),
    }


def session() -> dict[str, str]:
    keys = assume()
    s3 = client("s3", keys)
    s3.create_bucket(Bucket="files", CreateBucketConfiguration={"LocationConstraint": "eu-west-1"})
    s3.put_object(Bucket="files", Key="greeting", Body=b"hello")
    return {
        "arn": client("sts", keys).get_caller_identity()["Arn"],
        "object": s3.get_object(Bucket="files", Key="greeting")["Body"].read().decode(),
        "twoHours": outcome(lambda: assume(DurationSeconds=7200)),
        "foreignKey": outcome(client("s3", {**keys, "AccessKeyId": f"ASIA1111{ACCOUNT}"}).list_buckets),
    }


def expiry() -> list[str]:
    conditions.replace(seconds=0)
    keys = assume()
    # A later session must not revive this one.
    conditions.replace()
    assume()
    calls = [client("sts", keys).get_caller_identity, client("s3", keys).list_buckets, client("logs", keys).describe_log_groups]
    return [outcome(call) for call in calls]


def outage(down: dict[str, str], timeout: float = 60) -> str:
    conditions.replace(down=down)
    return outcome(client("logs", timeout=timeout).describe_log_groups)


def pulls() -> list[object]:
    [login] = client("ecr").get_authorization_token()["authorizationData"]
    token = tuple(base64.b64decode(login["authorizationToken"]).decode().split(":"))

    def get(tag: str, auth: Any) -> requests.Response:
        url = f"{login['proxyEndpoint']}/v2/team/shop/manifests/{tag}"
        return requests.get(url, auth=auth, proxies=PROXIES, verify=str(throwaway.AUTHORITY))

    return [get("1.4", None).status_code, get("1.4", token).headers["Content-Type"], get("1.5", token).status_code]


create_roles()
MACHINE.instance = launch_instance()
result = {
    "refusals": refusals(),
    "session": session(),
    "expiry": expiry(),
    "outages": [outage({"logs": "errors"}), outage({"logs": "silence"}, timeout=0.5), outage({"sts": "errors"})],
    "pulls": pulls(),
}
print(json.dumps(result))
