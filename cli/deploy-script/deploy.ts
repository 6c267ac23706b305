import type { Cdk } from "../../lib/core/project-scripts";
import { printColored } from "../terminal/dialog";
import { print, printError } from "../terminal/output";
import { withApprovals } from "./cdktf-approvals";
import { chosenStacks, isOfTeam, missingDependencies } from "./chosen-stacks";
import { DeploymentLog } from "./deployment-log";
import { parseOptions } from "./options";
import { deploymentResult, notApproved, notStarted, synthesisErrors } from "./result";
import { Steps } from "./steps";

/** Returns the exit status of the step that failed. If no step failed, but a stack was not deployed, it returns 1. */
export async function deploy(cdk: Cdk, args: readonly string[]): Promise<number> {
  const options = parseOptions(args);
  const steps = new Steps();
  const end = (status: number, result: readonly string[]) => {
    (status === 0 ? print : printError)(["", ...result].join("\n"));
    return status;
  };

  const synthesis: string[] = [];
  const onLine = (line: string) => {
    synthesis.push(line);
    printColored(line);
  };
  const synthesized = await steps.run(cdk, ["synth", ...options.appArgs], { stdout: onLine, stderr: onLine });
  if (synthesized !== 0) {
    return end(synthesized, notStarted(steps.isInterrupted, synthesisErrors(synthesis)));
  }

  const chosen = chosenStacks(options);
  const added = missingDependencies(options, chosen);
  if (added.length > 0) {
    print(`The deployment includes these dependencies: ${added.join(", ")}`);
  }

  const stacks = [...added, ...chosen];
  const deployment = ["deploy", "--skip-synth", ...added];
  if (cdk === "cdktf") {
    const run = (more: readonly string[]) => steps.run(cdk, [...deployment, ...more, ...args]);
    const { status, unapproved } = await withApprovals(options, stacks, run);
    return unapproved.length === 0 ? status : end(1, unapproved.map(notApproved));
  }

  const log = new DeploymentLog(stacks, printColored, printError);
  const status = await steps.run(cdk, [...deployment, ...args], log);
  const isTeam = chosen.every((name) => isOfTeam(options, name));
  const result = deploymentResult(log, { status, isInterrupted: steps.isInterrupted, isTeam, options });
  // cdktn also exits with 0 if it has applied nothing.
  return end(status === 0 && !log.isComplete ? 1 : status, result);
}
