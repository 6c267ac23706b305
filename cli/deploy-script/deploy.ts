import type { Cdk } from "../../lib/core/project-scripts";
import { print, printError } from "../terminal/output";
import { withApprovals } from "./cdktf-approvals";
import { CdktnOutput } from "./cdktn-output";
import { checkChoice, chosenStacks } from "./chosen-stacks";
import { Deployment, Outcome } from "./deployment";
import { Options, parseOptions } from "./options";
import { notApproved, notStarted, synthesisErrors } from "./result";
import { Steps } from "./steps";
import { SynthesisLog } from "./synthesis-log";
import { withoutUnchangedInit } from "./unchanged-init";

/** Returns the exit status of the step that failed. If no step failed, but a stack was not deployed, it returns 1. */
export async function deploy(cdk: Cdk, args: readonly string[]): Promise<number> {
  const [status, result] = await (cdk === "cdktf" ? withCdktf : withCdktn)(new Steps(), parseOptions(args));
  if (result.length > 0) {
    (status === 0 ? print : printError)(["", ...result].join("\n"));
  }
  return status;
}

/** Each start of cdktn takes seconds, so one command synthesizes and deploys. */
async function withCdktn(steps: Steps, options: Options): Promise<Outcome> {
  const output = new CdktnOutput(steps, options);
  const status = await withoutUnchangedInit(options.output, (env) =>
    steps.run("cdktn", ["deploy", ...options.args], output, env),
  );
  const [synthesis, deployment] = [output.synthesis, output.deployment()];
  if (deployment !== undefined) {
    return deployment.finish(status);
  }

  if (status !== 0 && synthesis.refusal === undefined) {
    return [status, notStarted(steps.isInterrupted, synthesisErrors(synthesis.lines))];
  }
  checkChoice(options);
  return synthesis.refusal === undefined ? new Deployment(steps, options).finish(status) : [status, [synthesis.refusal]];
}

/** cdktf repaints the screen while it deploys, so only the output of a separate synthesis can be read. */
async function withCdktf(steps: Steps, options: Options): Promise<Outcome> {
  const synthesis = new SynthesisLog();
  const synthesized = await steps.run("cdktf", ["synth", ...options.appArgs], synthesis);
  if (synthesized !== 0) {
    return [synthesized, notStarted(steps.isInterrupted, synthesisErrors(synthesis.lines))];
  }

  checkChoice(options);
  const run = (env: Record<string, string>) => steps.run("cdktf", ["deploy", "--skip-synth", ...options.args], undefined, env);
  const { status, unapproved } = await withApprovals(options, chosenStacks(options), run);
  return [unapproved.length === 0 ? status : 1, unapproved.map(notApproved)];
}
