import { Command, Option } from "commander";
import { Failure } from "../../failure";
import { ownLibrary } from "../../scaffold/library-archive";
import { writeFiles } from "../../scaffold/write-files";
import { print } from "../../terminal/output";
import { checkChoices, Choices } from "./choices";
import { checkFolder, missingArchive } from "./folder";
import { install } from "./install";
import { nextSteps } from "./next-steps";
import { projectFiles } from "./project";

export function initCommand(): Command {
  return new Command("init")
    .summary("write a project for a new cluster, or for a team, into this folder")
    .description(
      "Writes a stack with a cluster and an application, a snapshot test, and a copy of this library. Then installs the packages with npm, " +
        "and saves the first snapshot. It overwrites nothing, and does not connect to AWS.",
    )
    .option(
      "--name <name>",
      "the name of the cluster and its stack, which starts each host name and must be unique in the account and region",
      "my-cluster",
    )
    .option("--region <region>", "the AWS region", "eu-west-1")
    .option("--trial", "start with a small, cheap cluster, which can grow to the production size later")
    .addOption(
      new Option(
        "--team <name>",
        "write a team's project, which releases to an existing cluster; requires that cluster's --name and --region",
      ).conflicts("trial"),
    )
    .action((choices: Choices, command: Command) => {
      refuseGlobalOptions(command);
      requireCluster(choices, command);
      return init(process.cwd(), choices);
    });
}

/** They select synthesized stacks. A user could take `--output` for the project's folder. */
function refuseGlobalOptions({ parent }: Command): void {
  const given = parent?.options.find((option) => parent.getOptionValueSource(option.attributeName()) === "cli");
  if (given !== undefined) {
    throw new Failure(`${given.long} does not apply to init`, "remove it, and run the command in the new project's folder");
  }
}

/** The defaults would name a cluster that the team does not have. */
function requireCluster({ team }: Choices, command: Command): void {
  const missing = ["name", "region"].filter((option) => command.getOptionValueSource(option) === "default");
  if (team !== undefined && missing.length > 0) {
    throw new Failure(
      `--team requires the cluster's ${missing.map((option) => `--${option}`).join(" and ")}`,
      "ask the platform, and write it like init --team search --name prod --region eu-west-1",
    );
  }
}

async function init(folder: string, choices: Choices): Promise<void> {
  checkChoices(choices);

  const library = ownLibrary();
  const texts = projectFiles(choices, library);
  checkFolder(folder, Object.keys(texts));
  const files = { ...texts, ...(await missingArchive(folder, library)) };

  writeFiles(folder, Object.entries(files));
  print(`Wrote ${Object.keys(files).length} files. Your stack is in main.ts.`);

  await install(folder);
  print(nextSteps(choices));
}
