"""Repairs moto's Auto Scaling for groups with a mixed instances policy, and adds instance refreshes and scaling activities.

Emulated instances do not boot. They are in service at once, without lifecycle hooks, and a refresh replaces all of them in one batch. A launch
fails only if the KMS key of its disk is disabled, or if the group has suspended its launches.
"""

import uuid
from typing import Any

from addresses import last_free_address
from moto.autoscaling.exceptions import AutoscalingClientError
from moto.autoscaling.models import (
    ASG_NAME_TAG,
    AutoScalingBackend,
    FakeAutoScalingGroup,
    InstanceState,
)
from moto.autoscaling.responses import AutoScalingResponse
from moto.core.responses import ActionResult
from moto.core.utils import utcnow
from moto.ec2.models.instances import Instance
from moto.ec2.models.launch_templates import LaunchTemplate, LaunchTemplateVersion
from moto.ec2.utils import parse_user_data
from moto.iam.models import iam_backends
from moto.kms.models import kms_backends
from repairs import Function, repair

Record = dict[str, Any]

# moto forgets these settings of a group.
SETTINGS = {
    "CapacityRebalance": "capacity_rebalance",
    "DefaultInstanceWarmup": "default_instance_warmup",
    "InstanceMaintenancePolicy": "instance_maintenance_policy",
}
KMS_ERROR = "Instance became unhealthy while waiting for instance to be in InService state. Termination Reason: Client.InvalidKMSKey.InvalidState"
# AWS repeats a failed launch every few minutes.
ATTEMPTS = 3


def group_of(request: AutoScalingResponse) -> FakeAutoScalingGroup:
    name = request.params["AutoScalingGroupName"]
    if name not in request.autoscaling_backend.autoscaling_groups:
        raise AutoscalingClientError("ValidationError", f"AutoScalingGroup name not found - {name}")
    return request.autoscaling_backend.autoscaling_groups[name]


def history(group: FakeAutoScalingGroup, kind: str) -> list[Record]:
    """The activities or the refreshes of a group, latest first."""
    return vars(group).setdefault(f"history_of_{kind}", [])


def check_base(request: AutoScalingResponse) -> None:
    """AWS is known to refuse this at creation. The emulator assumes that it also refuses every such update."""
    group = request.autoscaling_backend.autoscaling_groups.get(request.params["AutoScalingGroupName"])
    policy = merged_policy(group and group.mixed_instances_policy, request.params.get("MixedInstancesPolicy"))
    base = int(policy["InstancesDistribution"].get("OnDemandBaseCapacity", 0))
    maximum = int(request.params.get("MaxSize", group and group.max_size))
    if maximum < base:
        raise AutoscalingClientError("ValidationError", f"Max bound, {maximum}, must be greater than or equal to OnDemandBaseCapacity, {base}.")


def merged_policy(old: Record | None, new: Record | None) -> Record:
    """An update keeps the parts of a mixed instances policy that it omits."""
    old, new = old or {}, new or {}
    return {**old, **new, "InstancesDistribution": {**old.get("InstancesDistribution", {}), **new.get("InstancesDistribution", {})}}


@repair(AutoScalingResponse, "create_auto_scaling_group")
@repair(AutoScalingResponse, "update_auto_scaling_group")
def group_keeps_its_settings(change: Function, self: AutoScalingResponse) -> ActionResult:
    check_base(self)
    result = change(self)
    vars(group_of(self)).update({attribute: self.params[name] for name, attribute in SETTINGS.items() if name in self.params})
    return result


@repair(FakeAutoScalingGroup, "update")
def update_keeps_the_policy(update: Function, self: FakeAutoScalingGroup, **settings: Any) -> None:
    """moto erases whatever an update omits of the mixed instances policy."""
    if self.mixed_instances_policy:
        # moto rejects a template with both an ID and a name. It adds the name back itself.
        del self.mixed_instances_policy["LaunchTemplate"]["LaunchTemplateSpecification"]["LaunchTemplateName"]
        settings["mixed_instances_policy"] = merged_policy(self.mixed_instances_policy, settings["mixed_instances_policy"])
    update(self, **settings)


# moto also describes the policy's template as that of the group, and gives every instance the default version.
plain_template = FakeAutoScalingGroup.launch_template.fget
FakeAutoScalingGroup.launch_template = property(lambda self: None if self.mixed_instances_policy else plain_template(self))
InstanceState.launch_template = property(lambda self: vars(self).get("launched_from"))
# moto would keep returning a template's initial tags.
LaunchTemplate.tags = property(LaunchTemplate.get_tags, lambda *_: None)


@repair(LaunchTemplate, "create_version")
def version_has_only_its_own_data(create: Function, self: LaunchTemplate, data: Record, description: str) -> LaunchTemplateVersion:
    """moto adds the template's own tags to the first version, and cannot launch the user data of later ones."""
    tags = [each for each in data.get("TagSpecifications", []) if each["ResourceType"] != "launch-template"]
    text = data.get("UserData")
    return create(self, {**data, "TagSpecifications": tags, "UserData": parse_user_data(text) if isinstance(text, str) else text}, description)


@repair(AutoScalingBackend, "put_scaling_policy")
def policies_belong_to_their_group(put: Function, self: AutoScalingBackend, **settings: Any) -> Any:
    """moto overwrites a policy with the same name in another group, omits that it is enabled, and adds an empty forecast."""
    policy = put(self, **settings)
    policy.enabled = True
    policy.predictive_scaling_configuration = policy.predictive_scaling_configuration or None
    self.policies[f"{policy.auto_scaling_group_name}/{policy.name}"] = self.policies.pop(policy.name)
    return policy


@repair(AutoScalingResponse, "delete_policy")
def deletion_finds_the_policy(delete: Function, self: AutoScalingResponse) -> ActionResult:
    self.params["PolicyName"] = f"{self.params['AutoScalingGroupName']}/{self.params['PolicyName']}"
    return delete(self)


def instance_types(group: FakeAutoScalingGroup) -> list[str]:
    return [each["InstanceType"] for each in group.mixed_instances_policy["LaunchTemplate"]["Overrides"]]


def specification(group: FakeAutoScalingGroup) -> Record:
    return dict(group.mixed_instances_policy["LaunchTemplate"]["LaunchTemplateSpecification"])


def record_launch(group: FakeAutoScalingGroup, description: str, **outcome: str) -> None:
    activity = {"ActivityId": str(uuid.uuid4()), "AutoScalingGroupName": group.name, "Cause": "", "StartTime": utcnow()}
    history(group, "activities").insert(0, {**activity, "Description": f"Launching a new EC2 instance{description}", **outcome})


@repair(FakeAutoScalingGroup, "replace_autoscaling_group_instances")
def launch(original: Function, self: FakeAutoScalingGroup, count: int, tags: dict[str, str]) -> None:
    """moto ignores the policy's types, the template's version and interface, and all subnets but the first."""
    if not self.mixed_instances_policy:
        original(self, count, tags)
        return
    if any(process["ProcessName"] == "Launch" for process in self.suspended_processes):
        return
    data = self.ec2_launch_template.get_version(self.launch_template_version).data
    disabled = {key.arn for key in kms_backends[self.account_id][self.region].keys.values() if not key.enabled}
    if any(device["Ebs"].get("KmsKeyId") in disabled for device in data["BlockDeviceMappings"]):
        for _ in range(ATTEMPTS):
            record_launch(self, f".  Status Reason: {KMS_ERROR}", StatusCode="Failed", StatusMessage=KMS_ERROR)
        return
    for _ in range(count):
        instance = run_instance(self, data, tags)
        state = InstanceState(instance, autoscaling_group=self)
        state.launched_from = specification(self)
        self.instance_states.append(state)
        record_launch(self, f": {instance.id}", StatusCode="Successful")


def run_instance(group: FakeAutoScalingGroup, data: Record, tags: dict[str, str]) -> Instance:
    ec2 = group.ec2_backend
    taken = [state.instance.subnet_id for state in group.instance_states]
    subnet = ec2.get_subnet(min(group.vpc_zone_identifier.split(","), key=taken.count))
    reservation = ec2.run_instances(
        data["ImageId"],
        1,
        data["UserData"],
        [],
        instance_type=instance_types(group)[0],
        is_instance_type_default=False,
        region_name=group.region,
        launch_template=specification(group),
        security_group_ids=data["NetworkInterfaces"][0]["Groups"],
        block_device_mappings=data["BlockDeviceMappings"],
        subnet_id=subnet.id,
        private_ip=last_free_address(subnet),
        tags={"instance": {**tags, ASG_NAME_TAG: group.name}},
    )
    instance = reservation.instances[0]
    # moto ignores the template's profile. A group's launch must not fail here for a profile that only the real account has.
    wanted = data.get("IamInstanceProfile", {})
    for profile in iam_backends[group.account_id][ec2.partition].instance_profiles.values():
        if profile.name == wanted.get("Name") or profile.arn == wanted.get("Arn"):
            ec2.associate_iam_instance_profile(instance.id, profile.name)
    return instance


@repair(AutoScalingResponse, "describe_scaling_activities")
def launches_are_listed(_: Function, self: AutoScalingResponse) -> ActionResult:
    return ActionResult({"Activities": history(group_of(self), "activities")})


def running_refresh(group: FakeAutoScalingGroup) -> Record | None:
    return next((refresh for refresh in history(group, "refreshes") if refresh["Status"] == "InProgress"), None)


def start_instance_refresh(self: AutoScalingResponse) -> ActionResult:
    """The refresh stays in progress if its launches fail."""
    group = group_of(self)
    if running_refresh(group) is not None:
        raise AutoscalingClientError("InstanceRefreshInProgress", "An Instance Refresh is already in progress.")
    preferences = self.params.get("Preferences", {})
    before = list(group.instance_states)
    matching = [state for state in before if state.launch_template == specification(group) and state.instance_type in instance_types(group)]
    old = [state for state in before if not (preferences.get("SkipMatching") and state in matching)]
    if preferences.get("ScaleInProtectedInstances") == "Ignore":
        old = [state for state in old if not state.protected_from_scale_in]
    group.replace_autoscaling_group_instances(len(old), group.get_propagated_tags())
    is_done = len(group.instance_states) == len(before) + len(old)
    if is_done:
        for state in old:
            group.instance_states.remove(state)
            state.instance.terminate()
    refresh = {
        "InstanceRefreshId": str(uuid.uuid4()),
        "AutoScalingGroupName": group.name,
        "StartTime": utcnow(),
        "Preferences": preferences,
        "Status": "Successful" if is_done else "InProgress",
        "PercentageComplete": 100 if is_done else 0,
        "InstancesToUpdate": 0 if is_done else len(old),
    }
    history(group, "refreshes").insert(0, refresh)
    return ActionResult(refresh)


def cancel_instance_refresh(self: AutoScalingResponse) -> ActionResult:
    refresh = running_refresh(group_of(self))
    if refresh is None:
        raise AutoscalingClientError("ActiveInstanceRefreshNotFound", "No in progress or pending Instance Refresh found.")
    refresh["Status"] = "Cancelled"
    return ActionResult(refresh)


def describe_instance_refreshes(self: AutoScalingResponse) -> ActionResult:
    return ActionResult({"InstanceRefreshes": history(group_of(self), "refreshes")[: int(self.params.get("MaxRecords", 50))]})


def install() -> None:
    """Adds the operations that moto lacks."""
    for operation in (start_instance_refresh, cancel_instance_refresh, describe_instance_refreshes):
        setattr(AutoScalingResponse, operation.__name__, operation)
