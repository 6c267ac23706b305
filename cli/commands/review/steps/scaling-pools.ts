import { schedulesIn } from "../../../../lib/contracts/manifests/scaling-group";
import { DESCRIPTION_KEY } from "../../../../lib/contracts/stack/description-key";
import { capitalized } from "../../../terminal/formats";
import { unjudgedPaths } from "../judgements/judgements";
import { contentDifferences, Difference, fieldDifferences, listDifference } from "../reading/differences";
import { PlannedStack, Resource } from "../reading/planned-stack";
import { changedKeys, changedPaths, isChanged, keysOf, partOf, Value, Versions } from "../reading/values";
import { drainedAgents } from "./instances";
import { FIRST, say, Step } from "./step";

/** The sentence of `nodes/auto-scaling/replacement-step.ts` whose value changes with each version of the launch template. */
const REPLACES_ALL = /^IMPACT: replaces all running machines of the pool /;

/** The triggers whose change the step of a pool judges. */
const JUDGED =
  /^(TYPES|MIN|MAX|BASE|SCHEDULES|TIME_ZONE|TEMPLATE|VERSION|GROUP|RECORD|IMPACT: replaces (all running |the )?machines of the pool .*)$/;

/** Attributes of a launch template that change without a new version. */
const NOT_VERSIONED = /^(tags|tags_all|latest_version)$/;

/** What happens to the machines of pools with `scaling`. */
export function scalingSteps(stack: PlannedStack): Step[] {
  const groups = stack.ofType("aws_autoscaling_group");
  const isDrained = drainedAgents(stack);
  const steps = stack.resources.filter((each) => each.isStepNamed("replacement") && keysOf(each.triggers).includes("TYPES"));
  return steps.flatMap((step): Step[] => {
    const arn = step.triggers.before.get("GROUP").text;
    const used = stack.usedBy(step);
    const group = groups.find((each) => used.includes(each) || (arn !== "" && each.before.get("arn").text === arn));
    if (group === undefined) {
      // Somebody has deleted the group, or has removed it from the state.
      return [];
    }
    const template = used.find(({ type }) => type === "aws_launch_template");
    const configuration = template && stack.usedBy(template).find((each) => each.isStepNamed("configuration"));
    const name = nameOf(group, step);
    stack.explain(step, configuration, template);
    // The library replaces its scheduled actions only together with the step.
    const actions = step.action === "keep" ? [] : scheduledActionsOf(stack, group);
    if (group.isDestroyed || group.isCreated) {
      stack.explain(group, ...actions);
      return [{ ...lifeStep(group, name, isDrained(name)), subject: "pool" }];
    }
    if (!step.after.exists) {
      // A `removed` block keeps the group, which appears among the other resources.
      return [];
    }
    stack.explain(group, ...actions);
    const contents = configuration === undefined ? [] : configurationDifferences(configuration.triggers);
    const change = changeOf(stack, step, group, name, contents, template);
    return change === undefined ? [] : [{ ...change, subject: "pool", position: stack.positionOf(step) }];
  });
}

/** The library's scheduled actions of a group, also those that leave the stack. */
function scheduledActionsOf(stack: PlannedStack, group: Resource): Resource[] {
  const name = group.before.get("name").text;
  return stack
    .ofType("aws_autoscaling_schedule")
    .filter(({ address }) => /_schedule-\d+_[\dA-F]{8}$/.test(address))
    .filter(
      (each) => stack.usedBy(each).includes(group) || (name !== "" && each.before.get("autoscaling_group_name").text === name),
    );
}

/** Whether the pool can have fewer machines at some time than with the old schedules. */
function canShrinkSooner(triggers: Versions): boolean {
  const text = partOf(triggers, "SCHEDULES");
  const [before, after] = [text.before, text.after].map((side) => schedulesIn(side.text));
  const onlyRaises = after.every(({ cron, min, max, desired }, index) => {
    const old = before[index];
    return cron === old?.cron && min >= old.min && max >= old.max && (desired ?? Infinity) >= (old.desired ?? Infinity);
  });
  // Without its `desiredCapacity`, a schedule can also stop waking the pool.
  const keepsWaking = before.every(({ desired }, index) => desired === undefined || after[index]?.desired !== undefined);
  return before.length !== after.length || !onlyRaises || !keepsWaking || isChanged(partOf(triggers, "TIME_ZONE"));
}

function nameOf(group: Resource, { triggers }: Resource): string {
  const sentence = keysOf(triggers).find((key) => REPLACES_ALL.test(key));
  return sentence?.replace(REPLACES_ALL, "").split(",")[0] ?? group.before.get("name").publicText?.split(".")[0] ?? group.address;
}

function lifeStep({ action }: Resource, name: string, isDrained: boolean): Step {
  if (action === "create") {
    return { action, text: say`Create the pool ${name}.`, position: FIRST.newMachines };
  }
  const verb = `${isDrained ? "Drain and " : ""}${action}`;
  return {
    action: action === "replace" ? action : "delete",
    text: say`${[capitalized(verb)]} the pool ${name} with all its machines. The tasks there end.`,
    risks: ["ends tasks"],
    position: FIRST.removedMachines,
  };
}

function configurationDifferences(triggers: Versions): Difference[] {
  const machine = partOf(triggers, "machine");
  const files = machine.before.isOpaque || machine.after.isOpaque ? [] : contentDifferences(machine, changedKeys(machine));
  return [...fieldDifferences(triggers, isChanged(partOf(triggers, "image")) ? ["image"] : []), ...files];
}

function changeOf(
  stack: PlannedStack,
  step: Resource,
  group: Resource,
  name: string,
  contents: readonly Difference[],
  template: Resource | undefined,
): Omit<Step, "position"> | undefined {
  const { triggers } = step;
  if (step.isCreated && (step.hasFailed || !triggers.before.exists || triggers.after.isOpaque)) {
    const text = say`Replace the outdated machines of the pool ${name}. The state does not say which these are, as after a failed apply.`;
    return { action: "replace", text, risks: ["unknown"], differences: contents };
  }

  const types = partOf(triggers, "TYPES");
  // With an on-demand base, the step sets the size.
  const limit = (trigger: string, argument: string) => {
    const pick = (side: "before" | "after") =>
      triggers[side].get(trigger).exists ? triggers[side].get(trigger) : group[side].get(argument);
    return { before: pick("before"), after: pick("after") };
  };
  const [min, max] = [limit("MIN", "min_size"), limit("MAX", "max_size")];
  const shares = shareDifferences(triggers, group);
  const differences = [
    ...listDifference("instance types", types),
    ...listDifference("minimum", min),
    ...listDifference("maximum", max),
    ...fieldDifferences(
      triggers,
      ["SCHEDULES", "TIME_ZONE"].filter((key) => isChanged(partOf(triggers, key))),
    ),
    ...shares,
    ...contents,
  ];

  const ends = (text: Step["text"]) => ({ action: "replace", text, risks: ["ends tasks"], differences }) as const;
  // Terraform also makes a new version to revert a manual change, and the digest stays then.
  const settings = template?.action === "update" ? changedPaths(template).filter((path) => !NOT_VERSIONED.test(path)) : [];
  if (hasNewTemplate(triggers) || settings.length > 0) {
    const others = (contents.length > 0 ? [] : settings).map((path): Difference => ({
      name: `${path} of the launch template`,
      change: "changed",
      lines: [],
    }));
    const text = say`Replace all machines of the pool ${name}, a tenth at a time. The tasks there end.`;
    return { ...ends(text), differences: [...differences, ...others] };
  }

  const maximums = [max, partOf(group, "max_size")];
  const minimums = [min, partOf(group, "min_size")];
  const falls = ({ before, after }: Versions) => Number(after.raw) < Number(before.raw);
  if (types.after.isUnknown || [...minimums, ...maximums].some(({ after }) => after.isUnknown)) {
    const text = say`Update the pool ${name} with values that are known after apply.`;
    return { action: "update", text, risks: ["unknown"], differences };
  }

  const hasRemovedType = types.before.text.split(" ").some((type) => !types.after.text.split(" ").includes(type));
  if (shares.length > 0) {
    const others = hasRemovedType ? ", and those that have a removed instance type" : "";
    return ends(
      say`Replace machines of the pool ${name} until they match its new share of spot machines${[others]}. The tasks there end.`,
    );
  }
  if (hasRemovedType) {
    return ends(say`Replace the machines of the pool ${name} that have a removed instance type. The tasks there end.`);
  }

  if (maximums.some(falls)) {
    return {
      ...ends(say`Delete the machines of the pool ${name} that exceed its new maximum. The tasks there end.`),
      action: "delete",
    };
  }
  if (canShrinkSooner(triggers)) {
    const text = say`Change the schedules of the pool ${name}. AWS can then delete machines, now or at the new times, and their tasks end.`;
    return { ...ends(text), action: "delete" };
  }
  if (minimums.some(falls)) {
    return {
      ...ends(
        say`Lower the minimum of the pool ${name}. AWS can then delete the machines that only the minimum has kept, and their tasks end.`,
      ),
      action: "delete",
    };
  }

  const unjudged = changedKeys(triggers).filter((key) => key !== DESCRIPTION_KEY && !JUDGED.test(key));
  if (unjudged.length > 0) {
    const text = say`Update the pool ${name}. This version cannot judge ${unjudged.join(", ")}.`;
    return { action: "update", text, risks: ["unknown"], differences };
  }
  if (group.action === "update" && unjudgedPaths(group, stack).length > 0) {
    // The group appears among the unknown resources.
    return differences.length === 0 ? undefined : { action: "update", text: say`Update the pool ${name}.`, differences };
  }
  const isQuiet = differences.length === 0 && group.action === "keep" && template?.action !== "update";
  return isQuiet ? undefined : { action: "update", text: say`Update the pool ${name}. Its machines keep running.`, differences };
}

/** AWS replaces running machines to match a new base or percentage. With a base, Terraform ignores both, and the step sets them. */
function shareDifferences(triggers: Versions, group: Resource): Difference[] {
  const distribution = ["mixed_instances_policy", 0, "instances_distribution", 0].reduce<Versions>(partOf, group);
  const orZero = (base: Value) => (base.exists ? base : base.as("0"));
  const ofStep = listDifference("on-demand base", {
    before: orZero(triggers.before.get("BASE")),
    after: orZero(triggers.after.get("BASE")),
  });
  return [
    ...(ofStep.length > 0 ? ofStep : listDifference("on-demand base", partOf(distribution, "on_demand_base_capacity"))),
    ...listDifference("on-demand percentage above the base", partOf(distribution, "on_demand_percentage_above_base_capacity")),
  ];
}

/** A plan cannot know the next version if the template's tags change, although they create none. So the digest decides, if the state has it. */
function hasNewTemplate(triggers: Versions): boolean {
  const digest = partOf(triggers, triggers.after.keys.find((key) => REPLACES_ALL.test(key)) ?? "");
  const version = partOf(triggers, "VERSION");
  const hasNewVersion = digest.before.exists && version.after.isUnknown ? isChanged(digest) : isChanged(version);
  return hasNewVersion || isChanged(partOf(triggers, "TEMPLATE"));
}
