import { FORMAT, VERSION, VERSION_OUTPUT, VersionRecord } from "../../../lib/contracts/stack/version";
import { failedChecks, PlanJson } from "../../cluster/plan";
import { Failure } from "../../failure";
import { cdkCommand } from "../../launcher";
import { StackJson } from "../../stacks/stacks";
import { Machines } from "./reading/machines";
import { unjudgedParts } from "./reading/plan-format";
import { PlannedStack } from "./reading/planned-stack";
import { electionsOf, PlannedElections } from "./steps/elections";
import { instanceSteps, otherDrains } from "./steps/instances";
import { OtherResource, otherResources } from "./steps/other-resources";
import { scalingSteps } from "./steps/scaling-pools";
import { settingSteps } from "./steps/settings";
import { Phrase, Risk, RISKS, Step } from "./steps/step";
import { updateSteps } from "./steps/updates";

/** What the plan of one stack does. */
export interface Review {
  readonly name: string;
  /** Why Terraform cannot apply it. It then has no steps. */
  readonly errors: readonly string[];
  /** Whether the apply changes anything, even if only in the state. */
  readonly hasChanges: boolean;
  /** In the order of the apply. */
  readonly steps: readonly Step[];
  readonly elections: readonly PlannedElections[];
  readonly resources: readonly OtherResource[];
  /** The messages of failed checks, such as settings that need a new instance. */
  readonly warnings: readonly string[];
  /** Why the apply can do more than the steps and resources say. */
  readonly gaps: readonly string[];
}

export function failedReview(name: string, errors: readonly string[]): Review {
  return { name, errors, hasChanges: false, steps: [], elections: [], resources: [], warnings: [], gaps: [] };
}

/** A summary cuts the middle out of a long text, which in a whole refusal is the fix. A paragraph goes on after a colon. */
const PARAGRAPH_END = /(?<!:)\n\n/;

const UNSEEN_BLOCKS = `A plan does not show the provisioners of removed blocks. Run the command in the project, after ${cdkCommand("synth")}, and name the plan's stack.`;

/**
 * Each change is unknown, unless a step or a judgement says what it does.
 *
 * @param synthesized the stack that Terraform has planned, if it is at hand
 */
export function reviewOf(name: string, plan: PlanJson, synthesized: StackJson | undefined): Review {
  const { before, after } = plan.output_changes?.[VERSION_OUTPUT] ?? {};
  const newer = ([before, after] as Array<VersionRecord | null | undefined>).find((record) => (record?.format ?? 0) > FORMAT);
  if (newer) {
    throw new Failure(
      `${name} has format ${newer.format} of mesos-constructs ${newer.version}, and version ${VERSION} reads only formats up to ${FORMAT}`,
      `install version ${newer.version} or later, and plan again`,
    );
  }
  const stack = new PlannedStack(plan, synthesized);
  const { hide } = stack.otherStacks;
  if (plan.errored === true) {
    const refusals = failedChecks(plan, "refusals", PARAGRAPH_END).map(hide);
    return failedReview(
      name,
      refusals.length > 0 ? refusals : ["Terraform could not finish this plan; read its error, and plan again"],
    );
  }
  const machines = new Machines(stack);
  const described = [
    ...instanceSteps(stack, machines),
    ...updateSteps(stack, machines),
    ...scalingSteps(stack),
    ...settingSteps(stack, synthesized),
  ];
  const steps = [...described, ...otherDrains(stack, described)].sort((a, b) => a.position - b.position);
  const resources = otherResources(stack, synthesized);
  const hasUnseenBlocks = synthesized === undefined && stack.resources.some(({ isDestroyed, block }) => isDestroyed && !block);
  const gaps = [...unjudgedParts(plan), ...(hasUnseenBlocks ? [UNSEEN_BLOCKS] : [])];
  const changes = resources.length + gaps.length + changedOutputs(plan).length;
  const hasChanges = changes > 0 || stack.resources.some(({ action }) => action !== "keep");
  const warnings = failedChecks(plan, "warnings");
  return hiddenIn(
    { name, errors: [], hasChanges, steps, elections: electionsOf(machines, steps), resources, warnings, gaps },
    hide,
  );
}

/** Applies `hide` to every text that comes from the stack. */
function hiddenIn(review: Review, hide: (text: string) => string): Review {
  const phrase = (text: Phrase) => text.map((part, index) => (index % 2 === 0 ? part : hide(part)));
  const line = (text: string) => text.slice(0, 2) + hide(text.slice(2));
  return {
    ...review,
    steps: review.steps.map((step) => ({
      ...step,
      text: phrase(step.text),
      machines: step.machines?.map(hide),
      differences: step.differences?.map((each) => ({ ...each, name: hide(each.name), lines: each.lines.map(line) })),
    })),
    elections: review.elections.map((each) => ({ ...each, text: phrase(each.text) })),
    resources: review.resources.map((each) => ({ ...each, address: hide(each.address), arguments: each.arguments.map(hide) })),
    warnings: review.warnings.map(hide),
  };
}

export function changedOutputs({ output_changes: outputs = {} }: PlanJson): string[] {
  return Object.keys(outputs).filter((name) => outputs[name].actions[0] !== "no-op");
}

/** Everything in a review that fails `--fail-on-loss`. */
export function risksOf({ errors, steps, resources, gaps }: Review): Risk[] {
  const isUnknown = errors.length + gaps.length > 0 || resources.some((resource) => resource.isUnknown);
  return RISKS.filter((risk) => (risk === "unknown" && isUnknown) || steps.some(({ risks = [] }) => risks.includes(risk)));
}
