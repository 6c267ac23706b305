import { Command, InvalidArgumentError, Option } from "commander";
import { Failure } from "../../failure";
import { chosenCluster, ClusterOptions, SESSION_NEEDS, STACK_OPTION } from "../../tasks/cluster-option";
import { Mesos } from "../../tasks/mesos";
import { Relays } from "../../tasks/relays";
import { isService, printServiceLogs, ServiceLogOptions } from "./service-logs";
import { followLogs, printLogs, printPrevious } from "./task-logs";

interface LogsOptions extends ClusterOptions, ServiceLogOptions {
  readonly previous?: boolean;
}

export function logsCommand(): Command {
  return new Command("logs")
    .summary("print the output of an application or a job, or the log of a service")
    .description(
      "Prints the standard output and the standard error of all running tasks, each line with its task. If none runs, it takes the task that " +
        "ended last. For a service, each line has its machine. Control characters appear as text. Exits with 1 if it cannot read a log. " +
        SESSION_NEEDS,
    )
    .argument("<name>", "an application or a pod such as /web, a job such as nightly, or a service such as mesos-master")
    .option("-f, --follow", "print new lines until Ctrl-C, also those of new tasks")
    .option("-n, --tail <lines>", 'the number of existing lines from each file, or "all"', lineCount, 100)
    .addOption(new Option("--previous", "show the task that crashed last, and why it ended").conflicts("follow"))
    .option("--machine <name>", "read the log of a service only on this machine")
    .option(...STACK_OPTION)
    .action((name: string, _, command: Command) => logs(name, command.optsWithGlobals<LogsOptions>()));
}

function lineCount(text: string): number {
  if (!/^(\d{1,9}|all)$/.test(text)) {
    throw new InvalidArgumentError('Use a number, such as 20, or "all".');
  }
  return text === "all" ? Infinity : Number(text);
}

async function logs(name: string, options: LogsOptions): Promise<void> {
  const { previous, follow, machine, tail } = options;
  const cluster = await chosenCluster(options);
  const ofService = isService(cluster, name);
  if (ofService && previous) {
    throw new Failure(`--previous needs an application or a job, got the service ${name}`, "raise --tail instead");
  }
  if (!ofService && machine !== undefined) {
    throw new Failure(`--machine needs a service of the cluster, got ${name}`, "omit it for an application or a job");
  }
  // Exit quietly when the pipe closes.
  process.stdout.on("error", ({ code }: NodeJS.ErrnoException) => process.exit(code === "EPIPE" ? 0 : 1));
  const printTasks = previous ? printPrevious : follow ? followLogs : printLogs;
  await Relays.during((relays) =>
    ofService ? printServiceLogs(cluster, relays, name, options) : printTasks(new Mesos(cluster, relays), name, tail),
  );
}
