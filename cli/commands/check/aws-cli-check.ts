import { LOCAL_SECONDS, tryProcess } from "../../subprocess/subprocess";
import { failed, ok, Verdict, verdictOf, warning } from "./findings";

/** A release for each major version. */
type Releases = Readonly<Partial<Record<string, string>>>;

/** The oldest release of each major version that knows all calls of the steps and commands. The newest field is `SkipMatching` of Auto Scaling. */
const OLDEST: Releases = { 1: "1.20.15", 2: "2.3.0" };

export const INSTALL_AWS_CLI = "install the current version 2 of the AWS CLI";

/** Compares the version of the AWS CLI with the oldest one that works. */
export function checkAwsCli(): Promise<Verdict> {
  return verdictOf(async () => {
    const version = await awsCliVersion();
    if (version === undefined) {
      return warning("`aws --version` prints no version", INSTALL_AWS_CLI);
    }
    const oldest = laterRelease(version, OLDEST);
    return oldest === undefined ? ok(version) : failed(`must be ${oldest} or later, got ${version}`, INSTALL_AWS_CLI);
  });
}

export async function awsCliVersion(): Promise<string | undefined> {
  // With Python 2, the version is on standard error.
  const { stdout, stderr } = await tryProcess("aws", () => ["--version"], { seconds: LOCAL_SECONDS });
  return /aws-cli\/(\d+\.\d+\.\d+)/.exec(`${stdout} ${stderr}`)?.[1];
}

/** The release of the same major version, if it is later than this version. */
export function laterRelease(version: string, releases: Releases): string | undefined {
  const release = releases[version.split(".")[0]] ?? version;
  return version.localeCompare(release, "en", { numeric: true }) < 0 ? release : undefined;
}
