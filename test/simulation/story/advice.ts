// Finds the commands in what a run has printed, as a user would copy them.
import { MOVE_RECOVERY_GUIDE } from "../../../cli/cluster/stage-records";
import type { Status } from "../../../cli/commands/status/status";
import { DEPLOY, Run } from "./run";

const ARGUMENT = String.raw`(?:--[a-z-]+|[a-z-]+-\d+(?:\.\.[a-z-]+\d+)?|/[a-z]+|mesos-master|mesos-agent|mesos|zookeeper|marathon|traefik)`;
const COMMAND = new RegExp(String.raw`(?<=--no-install mesos-constructs )[a-z]+(?: ${ARGUMENT}(?![\w-]))*`, "g");
const OTHER_COMMAND =
  /aws ec2 [\w -]+? --instance-ids( i-\w+)+|(?<=cdktn )deploy|(?<=; |\. |^)deploy(?= the stack| mesos)|ssh \w+@[\d.]+\d/g;

export const SYNTHESIZE = "cdktn synth";

/** The advice that needs an editor. */
export const RESTORE_MOVE = "put the ClusterMove back";
export const RESTORE_VOTERS = "put the new voters back";
export const REVERT = "revert the code";
export const DEPLOY_REVERTED = "first deploy the reverted code";

/** The simulated operator also reverts a change that needs a newer ZooKeeper. */
const REASON_TO_REVERT = /revert the code|revert that change|upgrade the ensemble/;

/** The command lines in a text. Those of this project come first, without the program's name. */
export function commandsIn(text: string): string[] {
  const own = text.match(COMMAND) ?? [];
  return [
    ...[RESTORE_MOVE, RESTORE_VOTERS, DEPLOY_REVERTED, MOVE_RECOVERY_GUIDE].filter((advice) => text.includes(advice)),
    ...own,
    ...(REASON_TO_REVERT.test(text) ? [REVERT] : []),
    ...(text.match(OTHER_COMMAND) ?? []),
    ...(text.includes("by adding --give-up") ? [`${own.at(-1)} --give-up`] : []),
  ];
}

/** The commands in the error of a run. */
export function adviceOf({ output, kind, line }: Run): string[] {
  const error = output.slice(Math.max(0, output.lastIndexOf("\nmesos-constructs: ")));
  const options = kind === "command" ? (error.match(/--accept-loss [\w/-]+|(?<=add )--give-up/g) ?? []) : [];
  return [...commandsIn(error), ...options.map((option) => `${line.replace(" --yes", "")} ${option}`)];
}

/** The commands that `status --json` suggests, in its order, without those that only read. */
export function adviceOfStatus(run: Run): string[] {
  if (!run.process.stdout.startsWith("{")) {
    return adviceOf(run);
  }
  const { recovery, problems = [], move }: Partial<Status> & { move?: object } = JSON.parse(run.process.stdout);
  const steps = (recovery?.steps ?? []).map(({ what, command, choices }) => command ?? choices?.[0].command ?? what);
  const texts = [...steps, ...problems.map(({ next }) => next)];
  // A machine without `access` gets its new instance from Terraform.
  const deployments = texts.some((text) => text.startsWith("terraform ")) ? [DEPLOY] : [];
  const syntheses = texts.filter((text) => text === SYNTHESIZE);
  return [...syntheses, ...texts.flatMap(commandsIn), ...deployments, ...(move === undefined ? [] : ["reconfigure"])].filter(
    (line) => !/^(status|logs)/.test(line),
  );
}
