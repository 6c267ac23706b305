"""EC2's vCPU quotas. An account has plenty until it requests a value, which it gets at once, also if it is lower."""

import json
import re
from collections.abc import Callable
from typing import Any

from moto.ec2.exceptions import EC2ClientError
from moto.ec2.models.instance_types import INSTANCE_TYPES
from moto.ec2.responses import EC2Response
from moto.servicequotas.exceptions import NoSuchResource
from moto.servicequotas.responses import ServiceQuotasResponse
from repairs import repair

DEFAULT = 100_000.0
STANDARD_ON_DEMAND = "L-1216C47A"

# Keyed by account, region, and quota code.
applied: dict[tuple[str, str, str], float] = {}


def key_of(response: ServiceQuotasResponse) -> tuple[str, str, str]:
    return response.current_account, response.region, json.loads(response.body)["QuotaCode"]


def get_service_quota(self: ServiceQuotasResponse) -> str:
    if key_of(self) not in applied:
        raise NoSuchResource
    return json.dumps({"Quota": {"Value": applied[key_of(self)]}})


def get_aws_default_service_quota(_: ServiceQuotasResponse) -> str:
    return json.dumps({"Quota": {"Value": DEFAULT}})


def request_service_quota_increase(self: ServiceQuotasResponse) -> str:
    applied[key_of(self)] = json.loads(self.body)["DesiredValue"]
    return json.dumps({"RequestedQuota": {"Status": "APPROVED"}})


def standard_cpus(instance_type: str) -> int:
    is_standard = instance_type in INSTANCE_TYPES and re.match(r"([acdhimrtz]|im|is)\d", instance_type)
    return INSTANCE_TYPES[instance_type]["VCpuInfo"]["DefaultVCpus"] if is_standard else 0


def instances_fit_the_quota(run: Callable[..., Any], self: EC2Response) -> Any:
    """moto starts any number of instances. This enforces only the quota of standard on-demand instances."""
    limit = applied.get((self.current_account, self.region, STANDARD_ON_DEMAND))
    if limit is not None and "InstanceMarketOptions" not in self.params:
        running = [each for each in self.ec2_backend.all_instances() if each.state == "running" and each.lifecycle != "spot"]
        wanted = standard_cpus(self.params.get("InstanceType", "")) * int(self.params["MinCount"])
        if wanted > 0 and wanted + sum(standard_cpus(each.instance_type) for each in running) > limit:
            raise EC2ClientError("VcpuLimitExceeded", f"The request exceeds your current vCPU limit of {limit:g}.")
    return run(self)


def install() -> None:
    for operation in (get_service_quota, get_aws_default_service_quota, request_service_quota_increase):
        setattr(ServiceQuotasResponse, operation.__name__, operation)
    repair(EC2Response, "run_instances")(instances_fit_the_quota)
