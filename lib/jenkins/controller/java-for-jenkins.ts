import { ConfigurationError } from "../../core/errors";
import { OperatingSystem } from "../../machine/operating-system";
import { JavaRuntime } from "../../packages/java-runtime";
import { isAtLeast } from "../plugins/jenkins-plugins";

/** Java versions that Jenkins and its agents support, by the first version of Jenkins. The preferred one comes first. */
const SUPPORTED_JAVA: ReadonlyArray<readonly [string, readonly number[]]> = [
  ["2.555.0", [21, 25]],
  ["2.463.0", [21, 17]],
  ["2.419.0", [17, 21, 11]],
  ["2.357.0", [17, 11]],
  ["2.164.0", [8, 11]],
  ["2.0.0", [8]],
];

/** Returns the user's Java, or a supported version from the distribution. */
export function javaForJenkins(
  path: string,
  property: string,
  jenkins: string,
  os: OperatingSystem,
  java: JavaRuntime | undefined,
): JavaRuntime {
  const supported = SUPPORTED_JAVA.find(([first]) => isAtLeast(jenkins, first))?.[1] ?? [];
  const version = java?.version ?? supported.find((one) => os._facts.javaVersions.includes(one));
  if (version === undefined) {
    throw new ConfigurationError(path, {
      what: `Jenkins ${jenkins} requires Java ${supported.join(" or ")}, which the operating system lacks`,
      got: os.toString(),
      fix: `set ${property} to JavaRuntime.archive(), or use a different operating system or an older Jenkins`,
    });
  }
  if (!supported.includes(version)) {
    throw new ConfigurationError(path, {
      what: `${property} must be a version that Jenkins ${jenkins} supports`,
      got: version,
      fix: `use Java ${supported.join(" or ")}`,
    });
  }
  return java ?? JavaRuntime.distribution(version);
}
