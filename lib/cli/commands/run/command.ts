import { Command } from "commander";
import { Cluster } from "../../cluster/cluster";
import { Failure } from "../../failure";
import { StackOptions } from "../../stacks/stacks";
import { Mesos, STACK_OPTION } from "../../tasks/mesos";
import { Relays } from "../../tasks/relays";
import { checkId, isApplication } from "../../tasks/task";
import { jobRun, oneOff } from "./find";
import { complete } from "./watch";

interface RunOptions extends StackOptions {
  readonly stack?: string;
}

export function runCommand(): Command {
  return new Command("run")
    .summary("run a job now, or a command once with the image and variables of an application")
    .description(
      "Prints the task's output, and exits with its status. A command gets the deployed application's image, variables, secrets, and resources, " +
        "but no ports and no traffic. It never runs twice. Ctrl-C or a lost connection stops the task, and removes what is left of it. " +
        "Needs Terraform and the machines' access, and for Systems Manager the AWS CLI with its Session Manager plugin.",
    )
    .argument("<name>", "a job such as nightly, or an application such as /web")
    .argument("[command...]", "for an application: the program and its arguments, after --")
    .option(...STACK_OPTION)
    .action((name: string, words: string[], _, command: Command) => run(name, words, command.optsWithGlobals<RunOptions>()));
}

async function run(name: string, words: readonly string[], { stack, ...options }: RunOptions): Promise<void> {
  checkId(name);
  if (isApplication(name) && words.length === 0) {
    throw new Failure(`the application ${name} needs a command`, `write it like run ${name} -- ./migrate`);
  }
  if (!isApplication(name) && words.length > 0) {
    throw new Failure(`the job ${name} has its own command`, "omit yours, or name an application, whose ID starts with a slash");
  }
  const cluster = await Cluster.find(options, stack === undefined ? [] : [stack]);
  // A reader such as head must not end a migration.
  [process.stdout, process.stderr].forEach((stream) => stream.on("error", () => undefined));
  process.exitCode = await Relays.during(async (relays) => {
    const mesos = new Mesos(cluster, relays);
    return complete(await (isApplication(name) ? oneOff(cluster, relays, name, words) : jobRun(cluster, relays, name)), mesos);
  });
}
