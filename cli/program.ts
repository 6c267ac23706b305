import { Command } from "commander";
import { VERSION } from "../lib/contracts/stack/version";
import { isForeignOutput } from "../lib/core/rehearsal";
import { adoptCommand } from "./commands/adopt/command";
import { checkCommand } from "./commands/check/command";
import { costCommand } from "./commands/cost/command";
import { createSecretsCommand } from "./commands/create-secrets/command";
import { drainCommand } from "./commands/drain/command";
import { driftCommand } from "./commands/drift/command";
import { initCommand } from "./commands/init/command";
import { listSecretsCommand } from "./commands/list-secrets/command";
import { localCommand } from "./commands/local/command";
import { lockPluginsCommand } from "./commands/lock-plugins/command";
import { logsCommand } from "./commands/logs/command";
import { mirrorCommand } from "./commands/mirror/command";
import { rebootCommand } from "./commands/reboot/command";
import { reconfigureCommand } from "./commands/reconfigure/command";
import { replaceCommand } from "./commands/replace/command";
import { restartCommand } from "./commands/restart/command";
import { restoreCommand } from "./commands/restore/command";
import { reviewCommand } from "./commands/review/command";
import { rotateCommand } from "./commands/rotate/command";
import { runCommand } from "./commands/run/command";
import { shellCommand } from "./commands/shell/command";
import { statusCommand } from "./commands/status/command";
import { uiCommand } from "./commands/ui/command";
import { addHelp } from "./help";
import { DEFAULT_OUTPUT, foreignOutput } from "./stacks/stacks";

/** The commands by their purpose, in the order of the help. Neighbors that look alike go from the mildest to the strongest. */
const GROUPS = {
  "Look at a running cluster:": [statusCommand, logsCommand, uiCommand, shellCommand, driftCommand],
  "Change a running cluster:": [
    runCommand,
    drainCommand,
    restartCommand,
    rebootCommand,
    replaceCommand,
    reconfigureCommand,
    rotateCommand,
  ],
  "Recover lost data:": [restoreCommand],
  "Prepare a deployment:": [
    checkCommand,
    costCommand,
    reviewCommand,
    createSecretsCommand,
    listSecretsCommand,
    lockPluginsCommand,
    mirrorCommand,
  ],
  "Get started:": [initCommand, localCommand, adoptCommand],
};

/** The command `mesos-constructs` with all its subcommands. */
export function createProgram(): Command {
  const program = new Command("mesos-constructs")
    .description(
      "Prepares and operates the clusters of synthesized stacks. Synthesize your app first. " +
        "The region and the profile are those of the AWS provider, or else AWS_REGION and AWS_PROFILE.",
    )
    .version(VERSION, "--version", "print the version of the library")
    .option("--output <folder>", "the folder of the synthesized stacks", DEFAULT_OUTPUT)
    .option("--provider <name>", "only the machines of this AWS provider, such as aws or aws.production")
    .option("--account <id>", "the AWS account of the stacks, if their provider does not show it")
    .configureHelp({ showGlobalOptions: true })
    .configureOutput({ outputError: (text, write) => write(text.replace(/^error/, "mesos-constructs")) })
    .showHelpAfterError()
    .hook("preAction", (root) => {
      const { output } = root.opts<{ output: string }>();
      if (root.getOptionValueSource("output") === "cli" && isForeignOutput(output)) {
        throw foreignOutput(output);
      }
    });

  for (const [heading, commands] of Object.entries(GROUPS)) {
    program.commandsGroup(heading);
    commands.forEach((command) => program.addCommand(command().copyInheritedSettings(program)));
  }
  program.helpCommand("help [command]", "show the options and examples of a command");
  addHelp(program);
  return program;
}
