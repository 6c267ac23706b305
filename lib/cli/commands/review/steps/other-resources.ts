import { Action, PlannedStack, Resource } from "../reading/planned-stack";
import { changedArguments, keysOf } from "../reading/values";

/** A changed resource that no step covers. It has no values, because a provider may not mark all secrets. */
export interface OtherResource {
  readonly address: string;
  readonly type: string;
  /** Terraform's words for an action that this version does not know. */
  readonly action: Exclude<Action, "keep"> | "import" | "move" | (string & {});
  /** Names of the arguments that an update changes. */
  readonly arguments: readonly string[];
  /** Whether it can end tasks or lose data. */
  readonly isUnknown: boolean;
}

/** Types that store no data and run nothing. A change of them can still cut a connection or a permission. */
const WITHOUT_CONTENT = new RegExp(
  `^aws_(${[
    "acm_certificate(_validation)?|autoscaling_policy|cloudwatch_metric_alarm|dlm_lifecycle_policy|launch_template",
    "iam_(instance_profile|policy|role|role_policy|role_policy_attachment)",
    "(default_)?security_group(_rule)?|vpc_security_group_(in|e)gress_rule",
    "eip|(internet|nat)_gateway|network_interface|route|route_table(_association)?|subnet",
    "vpc(_dhcp_options(_association)?|_endpoint|_ipv4_cidr_block_association)?",
    "lb(_listener|_target_group(_attachment)?)?|route53_(record|resolver_config|zone)",
    "s3_bucket_(policy|public_access_block)",
  ].join("|")})$`,
);

/** Arguments that AWS changes without a stop, and without a loss. */
const HARMLESS_ARGUMENTS: Readonly<Record<string, readonly string[]>> = {
  aws_instance: ["root_block_device", "metadata_options", "monitoring", "iam_instance_profile", "disable_api_termination"],
  aws_ebs_volume: ["size", "type", "iops", "throughput", "final_snapshot"],
};

/** The library's steps that only wait, check, build, or record, with a trigger or an input that they have. */
const QUIET_STEPS: ReadonlyArray<readonly [id: string, key: string]> = [
  ["leader", "rollout"],
  ["drain", "port"],
  ["active", "run"],
  ["ready", "machines"],
  ["setup", "fqdn"],
  ["membership_asked", "members"],
  ["booted-with", "instance"],
  ["size", "size"],
  ["agentremoval_drain", "agents"],
  ["on-demand-base", "GROUP"],
  ["build", "commands"],
  ["cancel", "REGION"],
];

function isQuietStep(resource: Resource): boolean {
  const keys = () => [...keysOf(resource.triggers), ...resource.before.get("input").keys, ...resource.after.get("input").keys];
  return (
    ["agentremoval_destroy", "voterplace"].some((id) => resource.isStepNamed(id)) ||
    QUIET_STEPS.some(([id, key]) => resource.isStepNamed(id) && keys().includes(key))
  );
}

/** Call it after all steps have explained their resources. */
export function otherResources(stack: PlannedStack): OtherResource[] {
  return stack.resources.flatMap((resource): OtherResource[] => {
    const { address, type, action, planned } = resource;
    if (action === "keep") {
      const how = planned.change.importing !== undefined ? "import" : planned.previous_address !== undefined ? "move" : undefined;
      return how === undefined ? [] : [{ address, type, action: how, arguments: [], isUnknown: false }];
    }
    if (stack.isExplained(resource) || (action !== undefined && isQuietStep(resource))) {
      return [];
    }
    const changed = action === "update" ? changedArguments(resource) : [];
    return [
      {
        address,
        type,
        action: action ?? planned.change.actions.join(" and "),
        arguments: changed,
        isUnknown: !isHarmless(resource, changed),
      },
    ];
  });
}

function isHarmless(resource: Resource, changed: readonly string[]): boolean {
  const { action, type, block, address, before } = resource;
  if (action === undefined) {
    return false;
  }
  // A provisioner can do anything, and the plan has those of modules elsewhere.
  const canRun = (block?.provisioners ?? []).length > 0 || (resource.isStep && address.startsWith("module."));
  if (canRun && (resource.isCreated || resource.isDestroyed)) {
    return false;
  }
  if (action === "create" || action === "forget" || resource.isStep || WITHOUT_CONTENT.test(type)) {
    return true;
  }
  const harmless = ["tags", "tags_all", "timeouts", ...(HARMLESS_ARGUMENTS[type] ?? [])];
  return (
    (action === "update" && changed.every((name) => harmless.includes(name))) ||
    // The library's attachments leave the volume attached, and it can write its files and its records again.
    (type === "aws_volume_attachment" && before.get("skip_destroy").raw === true) ||
    (type.startsWith("aws_s3_") && before.get("bucket").text.startsWith("mesos-files-")) ||
    (type === "aws_ssm_parameter" && before.get("name").text.startsWith("/mesos-constructs/"))
  );
}
