import valid from "semver/functions/valid";
import { ConfigurationError } from "../core/errors";
import { isInstalled } from "../machine/adoption";
import { MachineFragment } from "../machine/machine-fragment";
import { OperatingSystem } from "../machine/operating-system";
import { HIDDEN_BY_SANDBOX } from "../machine/services/sandbox";
import { isInS3 } from "../machine/software/s3-downloads";
import { isUnresolved } from "../machine/unresolved";
import { checkValue } from "../settings/check-value";
import { HTTP_URL, literal, SHA256, text } from "../settings/value-types";

/** What brings a program to a machine: packages with their repositories, or an archive. */
export type Software = Required<Pick<MachineFragment, "repositories" | "packages" | "downloads">>;

/** Packages from the distribution's own repositories. */
export function distributionPackages(...names: readonly string[]): Software {
  return { repositories: [], packages: names.map((name) => ({ name })), downloads: [] };
}

/** An archive that the machine unpacks to a directory. */
export function unpackedArchive(archive: CheckedDownload, directory: string): Software {
  return { repositories: [], packages: [], downloads: [{ ...archive, path: directory, kind: "archive" }] };
}

/**
 * Throws an error if packages do not exist for an operating system.
 *
 * @param packages as users write them, such as `MesosPackages.clusterd()`
 */
export function checkPackagesExist(
  path: string,
  packages: string,
  os: OperatingSystem,
  exist: { readonly on: (facts: OperatingSystem["_facts"]) => boolean; readonly instead: string },
): void {
  if (!exist.on(os._facts)) {
    throw new ConfigurationError(path, {
      what: `${packages} requires one of these operating systems: ${OperatingSystem._namesWith(exist.on)}`,
      got: os.toString(),
      fix: `use ${exist.instead}`,
    });
  }
}

/** The program's version in that of its package: `1.4.13` in `1.4.13-1.0.685`. `null` if the text is neither. */
export function upstreamVersion(packageVersion: string): string | null {
  return /^\d[\w.+~-]*$/.test(packageVersion) ? valid(packageVersion.split("-")[0]) : null;
}

/** The pattern for all packages whose version starts like this. */
export function anyBuildOf(version: string): string {
  return version.includes("-") ? `${version}*` : `${version}-*`;
}

/** A file and its checksum, as users specify them. */
export interface CheckedDownload {
  readonly url: string;
  readonly sha256: string;
}

/** Other characters, such as `*`, have a meaning in IAM policies. */
const S3_URL = text(
  /^s3:\/\/[a-z0-9.-]{3,63}(\/[\w.+=@:,-]+)+$/,
  "an s3 URL with a bucket and a key of letters, digits, and _.+=@:,-/",
  "s3://example-builds/file.tar.gz",
);

/**
 * Checks a download, and returns its checksum in lower case, as `sha256sum` prints it.
 *
 * @param what for errors, such as `the archive of Marathon`
 */
export function checkDownload(path: string, what: string, { url = "", sha256 = "" }: Partial<CheckedDownload>): CheckedDownload {
  checkDownloadUrl(path, `the URL of ${what}`, url);
  checkValue(path, { [`the SHA-256 of ${what}`]: sha256 }, SHA256);
  return { url, sha256: isUnresolved(sha256) ? sha256 : sha256.toLowerCase() };
}

const DIRECTORY_URL = literal(
  text(/^file:\/\/(\/\w[\w.+-]*)+$/, "a file URL with the absolute path of a directory", "file:///opt/marathon"),
);

/** Like `checkDownload()`. Also accepts a directory of adopted hosts that already has the archive's content. */
export function checkArchive(path: string, what: string, archive: Partial<CheckedDownload>): CheckedDownload {
  const { url = "", sha256 } = archive;
  if (!isInstalled({ url })) {
    return checkDownload(path, what, archive);
  }
  checkValue(path, { [`the URL of ${what}`]: url }, DIRECTORY_URL);
  if (sha256 !== undefined || HIDDEN_BY_SANDBOX.test(new URL(url).pathname)) {
    throw new ConfigurationError(path, {
      what: `a directory for ${what} has no sha256, and must be outside of /home, /root, and /tmp, which services cannot see`,
      got: url,
      fix: "remove sha256, and keep the software in a directory under /opt",
    });
  }
  return { url, sha256: "" };
}

/** Checks the URL of a download. */
export function checkDownloadUrl(path: string, property: string, url: string): string {
  checkValue(path, { [property]: url }, isInS3({ url }) ? S3_URL : HTTP_URL);
  return url;
}
