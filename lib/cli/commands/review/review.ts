import { FORMAT, VERSION, VERSION_OUTPUT, VersionRecord } from "../../../core/version";
import { failedChecks, PlanJson } from "../../cluster/plan";
import { Failure } from "../../failure";
import { Machines } from "./reading/machines";
import { PlannedStack } from "./reading/planned-stack";
import { instanceSteps } from "./steps/instances";
import { OtherResource, otherResources } from "./steps/other-resources";
import { scalingSteps } from "./steps/scaling-pools";
import { settingSteps } from "./steps/settings";
import { Risk, RISKS, Step } from "./steps/step";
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
  readonly resources: readonly OtherResource[];
  /** The messages of failed checks, such as settings that need a new instance. */
  readonly warnings: readonly string[];
  /** Why the real plan can differ from this one. */
  readonly gaps: readonly string[];
}

export function failedReview(name: string, errors: readonly string[]): Review {
  return { name, errors, hasChanges: false, steps: [], resources: [], warnings: [], gaps: [] };
}

export function reviewOf(name: string, plan: PlanJson): Review {
  const { before, after } = plan.output_changes?.[VERSION_OUTPUT] ?? {};
  const newer = ([before, after] as Array<VersionRecord | null | undefined>).find((record) => (record?.format ?? 0) > FORMAT);
  if (newer) {
    throw new Failure(
      `${name} has format ${newer.format} of mesos-constructs ${newer.version}, and version ${VERSION} reads only formats up to ${FORMAT}`,
      `install version ${newer.version} or later, and plan again`,
    );
  }
  if (plan.errored === true) {
    const refusals = failedChecks(plan, "refusals");
    return failedReview(
      name,
      refusals.length > 0 ? refusals : ["Terraform could not finish this plan; read its error, and plan again"],
    );
  }
  const stack = new PlannedStack(plan);
  const machines = new Machines(stack);
  const steps = [
    ...instanceSteps(stack, machines),
    ...updateSteps(stack, machines),
    ...scalingSteps(stack),
    ...settingSteps(stack),
  ];
  const resources = otherResources(stack);
  return {
    name,
    errors: [],
    hasChanges: resources.length + changedOutputs(plan).length > 0 || stack.resources.some(({ action }) => action !== "keep"),
    steps: steps.sort((a, b) => a.position - b.position),
    resources,
    warnings: failedChecks(plan, "warnings"),
    gaps: [],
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
