import { ScalingGroup, scheduleText } from "../contracts/manifests/scaling-group";
import { cloudConfigOf } from "./from-text/user-data";
import { naturalCompare } from "./names";
import { groupName } from "./network";
import { argumentLines } from "./printing/argument-lines";
import { SynthesizedNodes, SynthesizedResource, SynthesizedStacks } from "./stacks";
import { FoundMachine } from "./synthesized-machine";

interface MixedInstancesPolicy {
  readonly launch_template: {
    readonly launch_template_specification: { readonly launch_template_id: string };
    readonly override: ReadonlyArray<{ readonly instance_type: string }>;
  };
  readonly instances_distribution: object;
}

interface TemplateArguments {
  readonly name_prefix: string;
  readonly network_interfaces: ReadonlyArray<{ readonly security_groups: string[] }>;
}

interface TargetTracking {
  readonly target_value: number;
  readonly customized_metric_specification?: { readonly metric_name?: string };
}

/** Arguments that do not describe the machines, or that other lines show. */
const LEFT_OUT = [
  "//",
  "depends_on",
  "dynamic",
  "lifecycle",
  "mixed_instances_policy",
  "name_prefix",
  "tag_specifications",
  "timeouts",
  "user_data",
];

/** Any machine of an Auto Scaling group. Undefined for other kinds of nodes. */
export function scalingGroupIn(stacks: SynthesizedStacks, { scaling, resources }: SynthesizedNodes): FoundMachine | undefined {
  const group = resources.find(({ type }) => type === "aws_autoscaling_group");
  if (scaling === undefined || group === undefined) {
    return undefined;
  }
  const { launch_template: launch, instances_distribution: distribution } = group.args
    .mixed_instances_policy as MixedInstancesPolicy;
  const template = stacks.referredTo(launch.launch_template_specification.launch_template_id);
  const contents = template && stacks.contentsOf(template);
  if (template === undefined || contents === undefined) {
    return undefined;
  }
  const { name_prefix: namePrefix, network_interfaces: interfaces } = template.args as unknown as TemplateArguments;
  const policies = stacks
    .ofType("aws_autoscaling_policy")
    .filter(({ args }) => args.autoscaling_group_name === `\${${group.label}.name}`);
  // A group with an on-demand base is created empty, and a step sets these values.
  const record = stacks.ofType("terraform_data").find(({ args }) => args.triggers_replace === `\${${group.label}.arn}`);
  const base = Number((record?.args.input as { BASE: string } | undefined)?.BASE ?? 0);
  const lines = [
    ...[{ ...group, args: { ...group.args, min_size: scaling.min } }, template].flatMap(linesOf),
    ...argumentLines("group", {
      ...distribution,
      on_demand_base_capacity: base,
      instance_types: launch.override.map((each) => each.instance_type),
    }),
    ...scheduleLines(scaling),
    ...policies.flatMap(({ args }) => targetLine(args.target_tracking_configuration as TargetTracking | undefined)),
  ];
  return {
    contents,
    cloudConfig: () => cloudConfigOf(template),
    privateIp: "${private_ip}",
    scaling: { ...scaling, prefix: namePrefix.split(".")[0], name: namePrefix.replace(/-$/, "") },
    resources: lines.map((line) => withKeptValues(stacks, line)).sort(naturalCompare),
    securityGroups: interfaces.flatMap(({ security_groups: ids }) => ids).map((id) => groupName(stacks, id)),
  };
}

function scheduleLines({ timetable }: ScalingGroup): string[] {
  const { timeZone, schedules = [] } = timetable ?? {};
  return schedules.map((schedule) => `group.schedule in ${timeZone}: ${scheduleText({ schedules: [schedule] })}`);
}

function targetLine(tracking: TargetTracking | undefined): string[] {
  const metric = tracking?.customized_metric_specification?.metric_name;
  return metric === undefined ? [] : [`group.target of ${metric}: ${String(tracking?.target_value)}`];
}

function linesOf({ label, args }: SynthesizedResource): string[] {
  const shown = Object.entries(args).filter(([name]) => !LEFT_OUT.includes(name));
  return argumentLines(label.split("/").pop() as string, Object.fromEntries(shown));
}

/** The template reads its image through a `terraform_data`, whose name says nothing about the image. */
function withKeptValues(stacks: SynthesizedStacks, line: string): string {
  return line.replace(/\$\{([^{}]+)\.output\.(\w+)\}$/, (reference, label: string, key: string) => {
    const input = stacks.referredTo(`\${${label}}`)?.args.input as Record<string, string> | undefined;
    return input?.[key] ?? reference;
  });
}
