import { mkdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { Command } from "commander";
import { DEFAULT_LOCK_FILE, LOCATION, Lock, readLock, requirementsOf } from "../../../lib/contracts/software/lock-file";
import { WORK_FOLDER } from "../../../lib/contracts/software/rejected-stacks";
import { awsOf, checkedAccount } from "../../aws/account";
import { Failure } from "../../failure";
import { AWS } from "../../launcher";
import { Bucket } from "../../software/mirror-bucket";
import { unlockedPlugins } from "../../software/unlocked-plugins";
import { lockFileOf, manifestsOf } from "../../stacks/manifests";
import { readStacks, Stack, StackOptions, STACKS_ARGUMENT } from "../../stacks/stacks";
import { print, printError } from "../../terminal/output";
import { withStateOnFailure } from "../../terminal/progress";
import { mirror, MirrorOptions } from "./mirror";
import { Staging } from "./staging";

export function mirrorCommand(): Command {
  return new Command("mirror")
    .summary("copy the vendors' software into your bucket")
    .description(
      "Copies all software that is not the distribution's into your bucket, and writes a lock file. " +
        "With a SoftwareMirror in the stack, machines then install from the bucket. Needs the AWS CLI, curl, and gpg.",
    )
    .argument("<location>", "an existing bucket and a prefix, such as s3://example-software/mesos")
    .argument(...STACKS_ARGUMENT)
    .option("--allow-expired-indexes", "accept a repository's index after its Valid-Until")
    .option("--update", "replace locked packages with the versions that the vendors have today")
    .action((location: string, names: string[], _, command: Command) =>
      mirrorStacks(location.replace(/\/+$/, ""), names, command.optsWithGlobals()),
    );
}

async function mirrorStacks(location: string, names: readonly string[], options: MirrorOptions & StackOptions): Promise<void> {
  if (!LOCATION.test(location)) {
    throw new Failure(
      `the location must be an s3 URL with a prefix of letters, digits, and _.-/, got ${location}`,
      "use a value such as s3://example-software/mesos",
    );
  }

  const stacks = readStacks(options, names);
  const [unlocked] = unlockedPlugins("mirror", stacks);
  if (unlocked !== undefined) {
    throw new Failure(`cannot copy the plugins of ${unlocked.path}, because ${unlocked.what}`, unlocked.fix);
  }
  const file = commonLockFile(stacks);
  const lock = lockFor(file, location);

  const manifests = stacks.flatMap(manifestsOf);
  const instances = manifests.filter(({ kind }) => kind !== "hosts");
  for (const { path } of manifests.filter((each) => each.kind === "hosts" && requirementsOf(each.software).length > 0)) {
    printError(`skipping ${path}, because existing hosts have no role to read the bucket`);
  }
  if (instances.length === 0) {
    throw new Failure(`found no instances in ${stacks.map(({ name }) => name).join(", ")}`, "name a stack with a cluster on AWS");
  }

  const first = stacks.find((stack) => manifestsOf(stack).some(({ kind }) => kind !== "hosts")) ?? stacks[0];
  // The bucket can belong to a different account than the stack and its role, so only --account restricts the credentials.
  const aws = awsOf(first, { assumesRole: false });
  print(`Using account ${await checkedAccount(aws, options.account === undefined ? undefined : [options.account])}.`);
  const bucket = new Bucket(aws, location);
  const staging = await Staging.open(bucket, join(options.output, WORK_FOLDER, "mirror"));

  mkdirSync(dirname(file), { recursive: true });
  const software = instances.map((manifest) => manifest.software);
  const problems = await withStateOnFailure(
    `${file} is unchanged, so machines install the same software as before. The next run continues with the remaining files.`,
    () => mirror(software, staging, { file, lock }, options),
  );

  print(`Copied ${staging.added} ${staging.added === 1 ? "file" : "files"} to ${location}.`);
  if (problems.length > 0) {
    throw new Error(`${problems.join("\n  ")}\n${file} has everything else, and its failed entries are unchanged.`);
  }
  print(`Keep ${file} in version control.`);
  if (stacks.every((stack) => lockFileOf(stack) === undefined)) {
    print('To install from the bucket, add `new SoftwareMirror(stack, "Mirror")` to the stack, and deploy it.');
  }
}

/** One lock file describes one location. */
function commonLockFile(stacks: readonly Stack[]): string {
  const [file = DEFAULT_LOCK_FILE, ...others] = new Set(stacks.flatMap((stack) => lockFileOf(stack) ?? []));
  if (others.length > 0) {
    throw new Failure(
      `the stacks have different lock files: ${[file, ...others].join(", ")}`,
      "name the stacks of one lock file",
    );
  }
  return file;
}

function lockFor(file: string, location: string): Lock {
  const lock = readLock("mirror", file) ?? { version: 1, location, entries: {} };
  if (lock.location !== location) {
    throw new Failure(
      `${file} describes ${lock.location}, got ${location}`,
      `use that location, or move the mirror with \`${AWS} s3 sync ${lock.location} ${location}\` and change \`location\` in the file`,
    );
  }
  return lock;
}
