import lt from "semver/functions/lt";
import { LOCAL_SECONDS, tryProcess } from "../../subprocess/subprocess";
import { failed, ok, Verdict, verdictOf, warning } from "./findings";

/**
 * The oldest release of each major version that knows all calls of the steps and commands. The newest field is `ServiceManaged` of
 * EC2's addresses, without which those of load balancers would count against the quota.
 */
const OLDEST: Readonly<Partial<Record<string, string>>> = { 1: "1.39.0", 2: "2.25.0" };

const INSTALL = "install the current version 2 of the AWS CLI";

/** Compares the version of the AWS CLI with the oldest one that works. */
export function checkAwsCli(): Promise<Verdict> {
  return verdictOf(async () => {
    // With Python 2, the version is on standard error.
    const { stdout, stderr } = await tryProcess("aws", () => ["--version"], { seconds: LOCAL_SECONDS });
    const [, version, major] = /aws-cli\/((\d+)\.\d+\.\d+)/.exec(`${stdout} ${stderr}`) ?? [];
    if (version === undefined) {
      return warning("`aws --version` prints no version", INSTALL);
    }
    const oldest = OLDEST[major] ?? version;
    return lt(version, oldest) ? failed(`must be ${oldest} or later, got ${version}`, INSTALL) : ok(version);
  });
}
