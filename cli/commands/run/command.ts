import { Command } from "commander";
import { Failure } from "../../failure";
import { stackReader } from "../../stacks/stacks";
import { chosenCluster, ClusterOptions, SESSION_NEEDS, STACK_OPTION } from "../../tasks/cluster-option";
import { Mesos } from "../../tasks/mesos";
import { Relays } from "../../tasks/relays";
import { checkId, isApplication } from "../../tasks/task";
import { Team } from "../../teams/team";
import { printError } from "../../terminal/output";
import { jobRun, oneOff } from "./find";
import { EXIT, RunFailure } from "./result";
import { runForTeam } from "./team-run";
import { watchToEnd } from "./watch";

export function runCommand(): Command {
  return new Command("run")
    .summary("run a job now, or a command once with the image and variables of an application")
    .description(
      "Prints the task's output, and exits with its status. A command gets the deployed application's image, variables, secrets, and resources, " +
        "but no ports and no traffic. It never runs twice. Ctrl-C stops the task. After a lost connection, the command reconnects. " +
        `Redirected output stays unchanged, but lacks the routine messages of Mesos' executor. Exits with ${EXIT.unknown} if the result is unknown, and with ${EXIT.incomplete} after a success ` +
        `whose output or removal is incomplete. A task's own status ${EXIT.incomplete} becomes 1. ` +
        SESSION_NEEDS +
        " A team's project needs only the AWS CLI. There, the output follows at the end, and Ctrl-C does not stop the task.",
    )
    .argument("<name>", "a job such as nightly, or an application such as /web")
    .argument("[command...]", "for an application: the program and its arguments, after --")
    .option(...STACK_OPTION)
    .action((name: string, words: string[], _, command: Command) => run(name, words, command.optsWithGlobals<ClusterOptions>()));
}

async function run(name: string, words: readonly string[], options: ClusterOptions): Promise<void> {
  checkId(name);
  if (isApplication(name) && words.length === 0) {
    throw new Failure(`the application ${name} needs a command`, `write it like run ${name} -- ./migrate`);
  }
  if (!isApplication(name) && words.length > 0) {
    throw new Failure(`the job ${name} has its own command`, "omit yours, or name an application, whose ID starts with a slash");
  }

  const read = stackReader(options);
  const team = await Team.find(read, options.stack, name);
  if (team !== undefined) {
    process.exitCode = await runForTeam(team, name, words).catch(report);
    return;
  }

  const cluster = await chosenCluster(options, read);
  await Relays.during(async (relays) => {
    const mesos = new Mesos(cluster, relays);
    const found = await (isApplication(name) ? oneOff(cluster, relays, name, words) : jobRun(cluster, relays, name));
    const status = await watchToEnd(found, mesos).catch(report);
    // A signal while the connections close would otherwise exit with 1.
    process.once("exit", () => (process.exitCode = status));
  });
}

/** Prints a failure that has its own exit status, and returns that status. */
function report(error: Error): number {
  if (!(error instanceof RunFailure)) {
    throw error;
  }
  printError(`mesos-constructs: ${error.message}`);
  return error.status;
}
