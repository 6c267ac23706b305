import { contentDifferences, Difference, fieldDifferences, listDifference } from "../reading/differences";
import { PlannedStack, Resource } from "../reading/planned-stack";
import { changedArguments, changedKeys, isChanged, keysOf, partOf, Versions } from "../reading/values";
import { drainedAgents } from "./instances";
import { FIRST, say, Step } from "./step";

/** The sentence of `nodes/auto-scaling/replacement-step.ts` whose value changes with each version of the launch template. */
const REPLACES_ALL = /^IMPACT: replaces all running machines of the pool /;

/** Arguments of a group that end no machine, or whose effect the step of its pool shows. */
const JUDGED = new Set(["min_size", "max_size", "mixed_instances_policy", "capacity_rebalance", "tag", "timeouts"]);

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
    if (group.isDestroyed || group.isCreated) {
      stack.explain(group);
      return [lifeStep(group, name, isDrained(name))];
    }
    if (!step.after.exists) {
      // A `removed` block keeps the group, which appears among the other resources.
      return [];
    }
    if (changedArguments(group).every((key) => JUDGED.has(key))) {
      stack.explain(group);
    }
    const contents = configuration === undefined ? [] : configurationDifferences(configuration.triggers);
    const change = changeOf(step, group, name, contents, template);
    return change === undefined ? [] : [{ ...change, position: stack.positionOf(step) }];
  });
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
    text: say`${[verb[0].toUpperCase() + verb.slice(1)]} the pool ${name} with all its machines. The tasks there end.`,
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
  const differences = [
    ...listDifference("instance types", types),
    ...Object.entries({ minimum: min, maximum: max, "on-demand base": partOf(triggers, "BASE") }).flatMap(([what, number]) =>
      listDifference(what, number),
    ),
    ...contents,
  ];
  const ends = (text: Step["text"]) => ({ action: "replace", text, risks: ["ends tasks"], differences }) as const;
  if (hasNewTemplate(triggers)) {
    const settings =
      template === undefined || contents.length > 0 ? [] : changedArguments(template).filter((key) => key !== "latest_version");
    const others = settings.map((key): Difference => ({ name: `${key} of the launch template`, change: "changed", lines: [] }));
    const text = say`Replace all machines of the pool ${name}, a tenth at a time. The tasks there end.`;
    return { ...ends(text), differences: [...differences, ...others] };
  }
  if (types.after.isUnknown || max.after.isUnknown) {
    return {
      action: "update",
      text: say`Update the pool ${name} with values that are known after apply.`,
      risks: ["unknown"],
      differences,
    };
  }
  if (types.before.text.split(" ").some((type) => !types.after.text.split(" ").includes(type))) {
    return ends(say`Replace the machines of the pool ${name} that have a removed instance type. The tasks there end.`);
  }
  if (Number(max.after.raw) < Number(max.before.raw)) {
    return {
      ...ends(say`Delete the machines of the pool ${name} that exceed its new maximum. The tasks there end.`),
      action: "delete",
    };
  }
  const isQuiet = differences.length === 0 && group.action === "keep" && template?.action !== "update";
  return isQuiet ? undefined : { action: "update", text: say`Update the pool ${name}. Its machines keep running.`, differences };
}

/** A plan cannot know the next version if the template's tags change, although they create none. So the digest decides, if the state has it. */
function hasNewTemplate(triggers: Versions): boolean {
  const digest = partOf(triggers, triggers.after.keys.find((key) => REPLACES_ALL.test(key)) ?? "");
  const version = partOf(triggers, "VERSION");
  const hasNewVersion = digest.before.exists && version.after.isUnknown ? isChanged(digest) : isChanged(version);
  return hasNewVersion || isChanged(partOf(triggers, "TEMPLATE"));
}
