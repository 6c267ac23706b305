import { describeChange, failedChecks, PlanJson, planOf } from "../../../../cli/cluster/plan";
import { getOrCreate } from "../../../../cli/collections";
import { asText } from "../../../../cli/commands/review/output/formats";
import { layoutOf } from "../../../../cli/commands/review/output/layout";
import { reviewOf, risksOf } from "../../../../cli/commands/review/review";
import { isOfRecord } from "../../../../lib/contracts/stack/record-name";
import { accepting } from "../../../support/steps/consent";
import { CONSENT, consentsIn, FORMER_PATH, formerPathsIn, remediesFor, Remedy } from "./advice";
import { Deployment } from "./deployment";
import { riskyDifference } from "./difference";
import { Edit } from "./edits";
import { harmsOf } from "./harms";
import { abandonedWorkloads, outagesOf } from "./outages";
import { Variant } from "./program";
import { digestOf, LeanStack, synthesize } from "./synthesis";

export interface Verdict {
  /**
   * - `invalid`: synthesis rejects every value.
   * - `no effect`: the stack stays the same.
   * - `skipped`: the difference needs no plan.
   * - `emptied`: no resource is left that could refuse the plan.
   * - `passed`, `refused`: by the plan's conditions.
   * - `failed`: the provider rejects a sample value, or finds nothing with it.
   */
  readonly outcome: "invalid" | "no effect" | "skipped" | "emptied" | "passed" | "refused" | "failed";
  /** The error of the synthesis or the plan. */
  readonly error?: string;
  /** What a refused plan does with consent. */
  readonly prevented?: readonly string[];
  /** The code of the refusal, which the test has applied. */
  readonly followed?: readonly string[];
  /** The earlier edit with the same difference, whose plan also stands for this one. */
  readonly sameAs?: string;
  /** The faults of the library and of `review`. */
  readonly findings: readonly string[];
}

/** Tries edits against one deployment. */
export class Judge {
  /** By the digest of the difference. */
  private readonly verdicts = new Map<string, Verdict>();
  private readonly remedies = new Map<string, Promise<string[]>>();

  public constructor(private readonly deployment: Deployment) {}

  public async verdictOn(edit: Edit): Promise<Verdict> {
    const verdict = await this.ofFirstChange(edit);
    const [{ paths }] = edit.variants;
    const isRefactoring = paths !== undefined && verdict.outcome !== "invalid";
    return isRefactoring
      ? { ...verdict, findings: [...verdict.findings, ...(await this.ofFormerPaths(paths, verdict))] }
      : verdict;
  }

  private async ofFirstChange({ label, variants }: Edit): Promise<Verdict> {
    let verdict: Verdict = { outcome: "invalid", findings: [] };
    for (const variant of variants) {
      const stack = this.attempt(variant);
      if (typeof stack === "string") {
        verdict = { error: stack, ...verdict };
      } else if (this.isDeployed(stack)) {
        verdict = { outcome: "no effect", findings: [] };
      } else {
        return this.ofDifference(label, variant, stack);
      }
    }
    return verdict;
  }

  /** Returns the error's text if synthesis fails. */
  private attempt(variant: Variant): LeanStack | string {
    try {
      return synthesize(this.deployment.program, variant);
    } catch (error) {
      return String(error);
    }
  }

  private isDeployed(stack: LeanStack): boolean {
    const [before, after] = [this.deployment.stack, stack].map(({ blocks, omitted, platforms }) =>
      digestOf([[...blocks], omitted, [...platforms]]),
    );
    return before === after;
  }

  private async ofDifference(label: string, variant: Variant, stack: LeanStack): Promise<Verdict> {
    if (stack.json.resource === undefined) {
      return { outcome: "emptied", findings: [] };
    }
    const difference = riskyDifference(this.deployment.stack, stack);
    if (difference.length === 0) {
      return { outcome: "skipped", findings: [] };
    }

    const key = digestOf(difference);
    const verdict = this.verdicts.get(key) ?? (await this.ofPlan(variant, stack));
    this.verdicts.set(key, { sameAs: label, ...verdict });
    return verdict;
  }

  private async ofPlan(variant: Variant, stack: LeanStack): Promise<Verdict> {
    const { plan, errors } = await this.deployment.plan(stack);
    if (plan.errored !== true) {
      return { outcome: "passed", findings: [...this.damageOf(plan, stack), ...faultsOfReview(plan, stack)] };
    }

    const refusals = failedChecks(plan, "refusals");
    if (refusals.length === 0) {
      // Terraform names the resource like this in the errors of providers. Its other errors are faults of the stack's expressions.
      const isOfSample = variant.props !== undefined && /^ +with (data\.)?aws_/m.test(errors);
      return { outcome: "failed", error: errors, findings: isOfSample ? [] : [`the plan fails without a refusal: ${errors}`] };
    }

    const { prevented, findings } = await this.ofConsent(variant, refusals);
    const faults = [...findings, ...faultsOfReview(plan, stack)];
    const remedies = remediesFor(this.deployment.program, variant, plan);
    for (const remedy of remedies) {
      faults.push(...(await this.ofRemedy(remedy)).map((fault) => `with the printed code ${remedy.code.trim()}, ${fault}`));
    }
    return {
      outcome: "refused",
      error: refusals.join("\n"),
      prevented,
      followed: remedies.map(({ code }) => code),
      findings: faults,
    };
  }

  private async ofRemedy({ variant, replaced }: Remedy): Promise<string[]> {
    const stack = variant === undefined ? "the test can do nothing; add its form to advice.ts" : this.attempt(variant);
    if (typeof stack === "string") {
      return [stack];
    }
    if (replaced !== undefined) {
      const errors = await this.deployment.errorsOfReplacing(stack, replaced);
      return errors === "" ? [] : [`the plan fails: ${errors}`];
    }

    const difference = riskyDifference(this.deployment.stack, stack);
    if (difference.length === 0) {
      return [];
    }
    return getOrCreate(this.remedies, digestOf(difference), async () => {
      const { plan, errors } = await this.deployment.plan(stack);
      return plan.errored === true ? [`the plan fails: ${errors}`] : this.damageOf(plan, stack);
    });
  }

  private damageOf(plan: PlanJson, stack: LeanStack): string[] {
    const harms = harmsOf(plan).flatMap(({ text, isChecked }) => (isChecked === true ? [] : text));
    return [...harms, ...outagesOf({ plan, before: this.deployment.stack, after: stack })].map((text) => `the plan ${text}`);
  }

  /** Only the plan with consent shows whether the refusal had a reason. Some refusals, such as of new voters, have no consent. */
  private async ofConsent(variant: Variant, refusals: readonly string[]): Promise<Pick<Verdict, "prevented" | "findings">> {
    if (!refusals.every((refusal) => CONSENT.test(refusal))) {
      return { findings: [] };
    }

    const names = consentsIn(refusals);
    const stack = accepting([...names], () => synthesize(this.deployment.program, variant));
    const { plan, errors } = await this.deployment.plan(stack);
    if (plan.errored === true) {
      // Terraform skips what depends on a refused resource. So the next plan can find more losses, and adds them to the consent.
      const next = failedChecks(plan, "refusals");
      const addsNames = (refusal: string) => {
        const printed = consentsIn([refusal]);
        return printed.size > names.size && [...names].every((name) => printed.has(name));
      };
      return next.length > 0 && next.every(addsNames)
        ? this.ofConsent(variant, next)
        : { findings: [`the plan fails with the printed consent: ${errors}`] };
    }

    const transition = { plan, before: this.deployment.stack, after: stack };
    const prevented = [...harmsOf(plan).map(({ text }) => text), ...outagesOf(transition), ...abandonedWorkloads(transition)];
    return { prevented, findings: prevented.length > 0 ? faultsOfReview(plan, stack) : ["the plan refuses a harmless edit"] };
  }

  /** With the line that the refusal prints, or with the line of the manual, nothing may change. */
  private async ofFormerPaths(paths: NonNullable<Variant["paths"]>, { outcome, error = "" }: Verdict): Promise<string[]> {
    const { program } = this.deployment;
    const scopeOf = (id: string) => ["test", program.parts[id].addedBy?.part ?? []].flat().join("/");
    const formerPaths =
      outcome === "refused"
        ? formerPathsIn(error)
        : Object.entries(paths).map(([id, path]) => [`${scopeOf(id)}/${path}`, `${scopeOf(id)}/${id}`] as const);
    if (formerPaths.length !== 1) {
      return [`the edit needs one line with a former path, and gets ${formerPaths.length}`];
    }

    const stack = synthesize(program, { paths, formerPaths });
    if (this.isDeployed(stack)) {
      return [];
    }

    const { plan, errors } = await this.deployment.plan(stack);
    const faults = [
      ...(plan.errored === true ? [`fail: ${errors}`] : planOf(plan).changes.map(describeChange)),
      ...(stack.omitted === this.deployment.stack.omitted ? [] : ["change a rule, a policy, or a stored file"]),
    ];
    return faults.map((fault) => `with the former path, the plan would ${fault}`);
  }
}

function faultsOfReview(plan: PlanJson, { json }: LeanStack): string[] {
  const review = reviewOf("platform", plan, json);
  if (plan.errored === true) {
    const summary = asText(layoutOf(review, false));
    const fixes = failedChecks(plan, "refusals").flatMap((text) => [
      ...(text.match(FORMER_PATH) ?? []),
      CONSENT.exec(text)?.[0] ?? "",
    ]);
    return ["ERROR", ...fixes].flatMap((text) => (summary.includes(text) ? [] : `review does not print ${text}`));
  }

  const risks = risksOf(review);
  const missed = harmsOf(plan).filter(
    ({ deletesData }) => !risks.includes("loses data") && (deletesData === true || !risks.includes("unknown")),
  );
  const unknown = review.resources.filter(({ address, isUnknown }) => isUnknown && isOfRecord(address));
  return [
    ...missed.map(({ text }) => `review has no label for a plan that ${text}`),
    ...unknown.map(({ address }) => `review cannot judge ${address}`),
  ];
}
