import { randomBytes } from "crypto";
import { mkdirSync, statSync } from "fs";
import { resolve } from "path";
import { Command, InvalidArgumentError, Option } from "commander";
import { accountOfRole } from "../../cli/aws/aws-cli";
import { Failure } from "../../cli/failure";
import { YES_OPTION } from "../../cli/terminal/confirm";
import { printError } from "../../cli/terminal/output";
import { CHECKS } from "./checks";
import { Options, resultFolder } from "./options";
import { removeCrashedRun, runAcceptance } from "./run";
import { explanationOf } from "./shell";

const EMULATED_ACCOUNT = "123456789012";
const DEFAULT_REGION = "eu-west-1";

type Flags = Omit<Options, "run" | "account" | "isLocal" | "region"> & { readonly region?: string; readonly cleanUp?: string };

function matching(pattern: RegExp, advice: string): (text: string) => string {
  return (text) => {
    if (!pattern.test(text)) {
      throw new InvalidArgumentError(advice);
    }
    return text;
  };
}

function existingFolder(path: string): string {
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory() !== true) {
    throw new InvalidArgumentError("Use an existing folder.");
  }
  return resolve(path);
}

export function acceptanceCommand(): Command {
  const account = matching(/^(\d{12}|local)$/, 'Use the 12 digits of your AWS account, or "local".');
  const region = matching(/^(?!cn-)[a-z]{2}-[a-z]+-\d$/, "Use a region outside of China and GovCloud, such as eu-west-1.");
  const role = matching(/^arn:aws:iam::\d{12}:role\/\S+$/, "Use an ARN such as arn:aws:iam::123456789012:role/mesos-acceptance.");
  const run = matching(/^run-[0-9a-f]{10}$/, "Use the ID that the run has printed, such as run-0123456789.");
  const minutes = matching(/^[1-9]\d{0,2}$/, "Use a whole number from 1 to 999.");
  const names = CHECKS.map(({ name }) => name);
  return new Command("scripts/acceptance")
    .description("Deploys a throwaway platform, uses it as the manual says, and destroys it. See docs/acceptance.md.")
    .argument("<account>", 'the ID of your AWS account, or "local" for the emulated one', account)
    .option("--region <name>", `the region (default: ${DEFAULT_REGION}; required with --clean-up)`, region)
    .option("--role <arn>", "deploy and operate as this role, which has only the manual's policies", role)
    .addOption(
      new Option("--only <checks...>", "run only these checks (separated by spaces), and those that they need").choices(names),
    )
    .option("--time-limit <minutes>", "stop the checks after this time, and clean up", (text) => Number(minutes(text)), 240)
    .option("--packages <folder>", 'with "local", take packages and downloads from this folder', existingFolder)
    .option("--debian", 'with "local", boot Debian 12 instead of Ubuntu')
    .option("--clean-up <run>", "only remove the remains of this run", run)
    .option(...YES_OPTION)
    .showHelpAfterError("For all options, run scripts/acceptance --help.");
}

export function optionsOf(account: string, { cleanUp, region, ...flags }: Flags): Options {
  const isLocal = account === "local";
  if (isLocal && flags.role !== undefined) {
    throw new Failure('--role needs a real account, got "local"', "omit it");
  }
  if (!isLocal && (flags.packages !== undefined || flags.debian)) {
    throw new Failure(`--packages and --debian need the account "local", got ${account}`, "omit them");
  }
  if (flags.role !== undefined && accountOfRole(flags.role) !== account) {
    throw new Failure(`--role must be in the account ${account}, got ${flags.role}`, "create the role there");
  }
  if (cleanUp !== undefined && region === undefined) {
    throw new Failure("--clean-up needs --region, because it looks in only one region", "add the region of the run");
  }
  const run = cleanUp ?? `run-${randomBytes(5).toString("hex")}`;
  return { ...flags, run, isLocal, account: isLocal ? EMULATED_ACCOUNT : account, region: region ?? DEFAULT_REGION };
}

export async function main(argv: readonly string[]): Promise<void> {
  // A closed terminal or pipe must not end the process before its clean-up.
  [process.stdout, process.stderr].forEach((stream) => stream.on("error", () => undefined));
  const command = acceptanceCommand().parse(argv);
  const flags = command.opts<Flags>();
  process.exitCode = 1;
  try {
    const options = optionsOf(command.args[0], flags);
    mkdirSync(resultFolder(options), { recursive: true });
    if (await (flags.cleanUp === undefined ? runAcceptance(options) : removeCrashedRun(options))) {
      process.exitCode = 0;
    }
  } catch (error) {
    printError(`scripts/acceptance: ${explanationOf(error)}`);
  }
}
