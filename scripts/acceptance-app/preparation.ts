/** What happens before the user's confirmation. It changes nothing in the account. */
import { Failure } from "../../cli/failure";
import { printError } from "../../cli/terminal/output";
import { version } from "../../package.json";
import { PROJECT } from "../embedded-aws/folders";
import { Tags, tagValue } from "./account";
import { findResources } from "./clean-up/clean-up";
import { Context } from "./context";
import { cleanUpCommand } from "./options";
import { RUN_TAG } from "./platform/settings";
import { resourceLines } from "./report";

const HOURS_PER_MONTH = 730;

/** Not every zone has this type, which the agent with Docker uses. Its zones also have the voters' m6i.large. */
const RAREST_TYPE = "m6id.large";

export async function checkAccount({ options, account }: Context): Promise<void> {
  const { Account: actual } = await account.call<{ Account: string }>("sts get-caller-identity");
  if (actual !== options.account) {
    throw new Failure(
      `your credentials belong to the account ${actual}, not to ${options.account}`,
      "correct the argument, or set AWS_PROFILE",
    );
  }
}

/** Sets up the project, and returns the text that the user must confirm. */
export async function prepare(context: Context): Promise<string> {
  const { options, project } = context;
  const { run, account, region, isLocal, timeLimit } = options;
  if (!isLocal) {
    await checkPrograms(context);
    await checkAccount(context);
    await checkListings(context);
    await warnAboutOtherRuns(context);
  }
  const zones = isLocal ? ["a", "b", "c"].map((letter) => region + letter) : await chooseZones(context);
  await project.create({ run, account, region, zones, roleArn: options.role, usesDebian: options.debian === true });
  // The cost and the quotas must cover the pools that join later.
  project.edit({ hasSpotPool: true, wakeTime: 0, hasFeatures: !isLocal, hasEarlyPool: !isLocal, hasLaterPool: !isLocal });
  if (isLocal) {
    return "This boots up to fourteen machines in a privileged container, so their software can become root on this computer.";
  }
  await project.run("cdktn", "synth");
  const { most }: { most: number } = JSON.parse(await project.run("mesos-constructs", "cost", "--json"));
  const perHour = most / HOURS_PER_MONTH;
  return [
    `This deploys a platform with its own VPC into the account ${account} in ${region}, and removes it again.`,
    `Its resources have the tag ${RUN_TAG}=${run}.`,
    `Its machines, volumes, NAT gateways, and load balancers cost up to ${perHour.toFixed(2)} US dollars an hour at Ireland's prices,`,
    `or ${((perHour * timeLimit) / 60).toFixed(2)} if the run reaches its limit of ${timeLimit} minutes.`,
    "Allow about 4 dollars more for downloads, snapshots, metrics, and one spot notice.",
  ].join("\n");
}

/** Without this, a missing program would show only after the deployment. */
async function checkPrograms({ shell }: Context): Promise<void> {
  for (const program of ["aws", "session-manager-plugin", "curl", "gpg", "openssl"]) {
    if ((await shell.attempt(["sh", "-c", `command -v ${program}`])).status !== 0) {
      throw new Failure(`${program} is not in the PATH`, "install the tools that docs/acceptance.md lists");
    }
  }
}

async function checkListings({ account }: Context): Promise<void> {
  const unknown = await findResources(account);
  if (unknown.length > 0) {
    throw new Error(
      `the clean-up could not list these resources; use an administrator's credentials, and a region with these services:\n${resourceLines(unknown)}`,
    );
  }
}

/** Nobody may have noticed that an earlier run was killed. */
async function warnAboutOtherRuns({ options, account }: Context): Promise<void> {
  const Filters = [{ Name: "tag-key", Values: [RUN_TAG] }];
  const resources = [
    ...(await account.list<{ Tags?: Tags }>("ec2 describe-vpcs", "Vpcs", { Filters })),
    ...(await account.list<{ Tags?: Tags }>("ec2 describe-snapshots", "Snapshots", { Filters, OwnerIds: ["self"] })),
  ];
  for (const run of new Set(resources.flatMap((resource) => tagValue(resource.Tags, RUN_TAG) ?? []))) {
    printError(
      `warning: ${run} has resources here. Unless it still runs, remove them with ${cleanUpCommand({ ...options, run })}`,
    );
  }
}

async function chooseZones({ account }: Context): Promise<string[]> {
  const offers = await account.list<{ Location: string }>("ec2 describe-instance-type-offerings", "InstanceTypeOfferings", {
    LocationType: "availability-zone",
    Filters: [{ Name: "instance-type", Values: [RAREST_TYPE] }],
  });
  // Local Zones have longer names.
  const zones = offers.map(({ Location }) => Location).filter((zone) => zone.length === account.region.length + 1);
  if (zones.length < 3) {
    throw new Failure(
      `--region needs three zones with ${RAREST_TYPE}, and ${account.region} has ${zones.length}`,
      "use eu-west-1",
    );
  }
  return zones.sort().slice(0, 3);
}

/** The first lines of the report. */
export async function headingOf({ options, shell, project }: Context): Promise<string> {
  const commit = await shell.attempt(["git", "describe", "--always", "--dirty"], { cwd: PROJECT });
  const remotePlace = process.env.AWS_ENDPOINT_URL ? "at the endpoint in AWS_ENDPOINT_URL" : "on AWS";
  const terraform = await project.runWithoutCluster("sh", "-c", '"$TERRAFORM_BINARY_NAME" version');
  // The role's name and the folder of the packages could identify the user.
  const flags = [
    `--time-limit ${options.timeLimit}`,
    options.role && "--role ARN",
    options.only && `--only ${options.only.join(" ")}`,
  ];
  return [
    `## Acceptance test ${options.run} ${options.isLocal ? "in the emulated AWS" : remotePlace}`,
    "",
    `- mesos-constructs ${version}, commit ${commit.stdout.trim() || "unknown"}, on ${new Date().toISOString().slice(0, 10)}`,
    `- ${options.debian ? "Debian" : "Ubuntu"} with ${options.packages ? "the files of --packages" : "the vendors' packages"}, in ${options.region}`,
    `- ${terraform.split("\n")[0]} and Node.js ${process.versions.node} on ${process.platform}`,
    `- started with ${flags.filter(Boolean).join(" ")}`,
  ].join("\n");
}
