import { PLAIN_COMMAND } from "../../lib/core/command";
import type { Cdk } from "../../lib/core/project-scripts";
import { printColored } from "../terminal/dialog";
import { print, printError } from "../terminal/output";
import { chosenStacksWithSecrets } from "./chosen-stacks";
import { DeploymentLog } from "./deployment-log";
import { deploymentResult, notStarted, synthesisErrors } from "./result";
import { Steps } from "./steps";

/** Returns the exit status of the last step that ran. */
export async function deploy(cdk: Cdk, args: readonly string[]): Promise<number> {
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
  const synthesized = await steps.run(cdk, ["synth"], { stdout: onLine, stderr: onLine });
  if (synthesized !== 0) {
    return end(synthesized, notStarted("the synthesis", steps.isInterrupted, synthesisErrors(synthesis)));
  }

  const stacks = chosenStacksWithSecrets(args);
  const created = stacks.length === 0 ? 0 : await steps.run(PLAIN_COMMAND, ["create-secrets", ...stacks]);
  if (created !== 0) {
    return end(created, notStarted("create-secrets", steps.isInterrupted));
  }

  const deployment = ["deploy", "--skip-synth", ...args];
  if (cdk === "cdktf") {
    // cdktf repaints the screen, so its output cannot be shortened.
    return steps.run(cdk, deployment);
  }

  const log = new DeploymentLog(printColored, printError);
  const status = await steps.run(cdk, deployment, log);
  return end(status, deploymentResult(log, { status, isInterrupted: steps.isInterrupted }));
}
