import { readFileSync, statSync } from "node:fs";
import { basename, resolve } from "node:path";
import { decodeText } from "../../../lib/core/decode-text";
import { parseJson } from "../../../lib/core/parse-json";
import { PlanJson } from "../../cluster/plan";
import { MAX_ERROR_LENGTH, Terraform } from "../../cluster/terraform";
import { Failure } from "../../failure";
import { cdkCommand, terraformFor } from "../../launcher";
import { readStacks, StackJson, StackOptions } from "../../stacks/stacks";
import { printError } from "../../terminal/output";
import { withReminders } from "../../terminal/progress";
import { changedOutputs, failedReview, Review, reviewOf } from "./review";

interface SynthesizedStack {
  readonly name: string;
  readonly json: StackJson;
  readonly terraform: Terraform;
  readonly outputs: readonly string[];
  /** The outputs of other stacks that it refers to. */
  readonly reads: readonly string[];
}

/** A stack with several providers has a part for each, but one plan. */
function synthesizedStacks({ output }: StackOptions, names: readonly string[]): SynthesizedStack[] {
  const parts = new Map(readStacks({ output }, names).map(({ directory, json }) => [directory, json]));
  if (parts.size === 0) {
    throw new Failure(`${output} has no stacks`, `add one to the app, and run ${cdkCommand("synth")} again`);
  }
  return [...parts].map(([directory, json]) => {
    if (directory === undefined) {
      throw new Failure("the last synthesis failed", `correct its errors, and run ${cdkCommand("synth")} again`);
    }
    const references = JSON.stringify(json).matchAll(/\bdata\.terraform_remote_state\.[\w-]+\.outputs\.([\w-]+)/g);
    const reads = [...new Set([...references].map(([, name]) => name))];
    return {
      name: basename(directory),
      json,
      terraform: new Terraform(directory),
      outputs: Object.keys(json.output ?? {}),
      reads,
    };
  });
}

/** Plans each stack, in the order of a deployment. A stack that cannot be planned does not hide the others. */
export async function reviewStacks(options: StackOptions, names: readonly string[]): Promise<Review[]> {
  const reviews: Review[] = [];
  /** The stack of each output that will change. */
  const changing = new Map<string, string>();
  /** The outputs that the deployed stacks can lack. */
  const added = new Set<string>();
  for (const { name, json, terraform, outputs, reads } of inOrder(synthesizedStacks(options, names))) {
    const gaps = [...new Set(reads.flatMap((output) => changing.get(output) ?? []))].map(
      (other) => `This plan uses outputs of ${other} that will change. Deploy ${other} first, and review this stack again.`,
    );
    try {
      const plan = checked(await withReminders(`planning ${name}`, () => terraform.wholePlan()), `the plan of ${name}`);
      const review = reviewOf(name, plan, json);
      reviews.push({ ...review, gaps: [...review.gaps, ...gaps] });
      changedOutputs(plan).forEach((output) => changing.set(output, name));
      outputs.filter((output) => plan.output_changes?.[output]?.actions[0] === "create").forEach((output) => added.add(output));
    } catch (error) {
      if (!(error instanceof Failure)) {
        throw error;
      }
      // Terraform's errors quote lines of the stack, which must not reach a pull request.
      printError(`mesos-constructs: ${error.message}`);
      const missing = reads.filter((output) => added.has(output));
      if (lacksOnly(missing, error)) {
        const gap =
          "Terraform cannot plan this stack yet, because it reads outputs that are not deployed. Any change is possible.";
        reviews.push({ ...failedReview(name, []), hasChanges: true, gaps: [gap, ...gaps] });
        outputs.forEach((output) => changing.set(output, name));
        outputs.forEach((output) => added.add(output));
      } else {
        reviews.push({ ...failedReview(name, ["The plan has failed. The command's error output has the reason."]), gaps });
      }
    }
  }
  return reviews;
}

/** Whether all errors of a plan are about these outputs, or about the state of a stack that was never deployed. */
function lacksOnly(outputs: readonly string[], { what }: Failure): boolean {
  const errors = what.split("Error: ").slice(1);
  const isExpected = (error: string, index: number) => {
    const attribute = /attribute named "([^"]+)"/.exec(error)?.[1];
    if (attribute !== undefined) {
      return outputs.includes(attribute);
    }
    // A long message ends in the middle of its last error.
    const isCut = index === errors.length - 1 && what.length > MAX_ERROR_LENGTH;
    const titles = ["Unable to find remote state", ...(isCut ? ["Unsupported attribute"] : [])];
    return titles.some((title) => error.startsWith(title) || (isCut && title.startsWith(error)));
  };
  return outputs.length > 0 && errors.length > 0 && errors.every(isExpected);
}

/** Each stack comes after those whose outputs it reads. */
function inOrder(stacks: readonly SynthesizedStack[]): SynthesizedStack[] {
  const [started, ordered] = [new Set<SynthesizedStack>(), new Set<SynthesizedStack>()];
  const add = (stack: SynthesizedStack) => {
    if (!started.has(stack)) {
      started.add(stack);
      stacks.filter(({ outputs }) => stack.reads.some((output) => outputs.includes(output))).forEach(add);
      ordered.add(stack);
    }
  };
  stacks.forEach(add);
  return [...ordered];
}

/** @param file a plan of Terraform, or its JSON */
export async function reviewFile(file: string, options: StackOptions, names: readonly string[]): Promise<Review> {
  if (statSync(file, { throwIfNoEntry: false })?.isDirectory() !== false) {
    throw new Failure(`--plan must name a file, got ${file}`, `save one with ${terraformFor("STACK")} plan -out=FILE`);
  }
  const content = readFileSync(file);
  // Terraform's own format is a ZIP archive.
  if (content.toString("latin1", 0, 2) !== "PK") {
    return reviewOf(names[0] ?? basename(file), checked(parseJson(decodeText(content)), file), onlyStack(options, names));
  }
  const stacks = synthesizedStacks(options, names);
  if (stacks.length > 1) {
    const all = stacks.map(({ name }) => name).join(", ");
    throw new Failure(`Terraform can read ${file} only in the folder of its stack`, `name one of ${all}`);
  }
  return reviewOf(stacks[0].name, checked(await stacks[0].terraform.savedPlan(resolve(file)), file), stacks[0].json);
}

/** The JSON of a plan needs no project, but a review without its stack can prove less. */
function onlyStack(options: StackOptions, names: readonly string[]): StackJson | undefined {
  try {
    const stacks = synthesizedStacks(options, names);
    return stacks.length === 1 ? stacks[0].json : undefined;
  } catch (error) {
    if (error instanceof Failure) {
      return undefined;
    }
    throw error;
  }
}

/** Any other JSON, such as that of a state, would look like a plan without changes. */
function checked(json: PlanJson | null | undefined, source: string): PlanJson {
  if (json?.planned_values === undefined || typeof json.format_version !== "string") {
    throw new Failure(
      `${source} is not a plan`,
      `pass the file of ${terraformFor("STACK")} plan -out=FILE, or the output of ${terraformFor("STACK")} show -json FILE`,
    );
  }
  if (!json.format_version.startsWith("1.")) {
    throw new Failure(`the format of ${source} must be 1.x, got ${json.format_version}`, "upgrade mesos-constructs");
  }
  return json;
}
