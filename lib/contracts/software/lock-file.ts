import { existsSync } from "node:fs";
import { SHORT_COMMAND } from "../../core/command";
import { ConfigurationError } from "../../core/errors";
import { Package } from "../../machine/machine-fragment";
import { isInS3 } from "../../machine/software/s3-downloads";
import { parseJson, readTextFile } from "../../settings/user-file";
import {
  describePackage,
  describeRepository,
  ListedDownload,
  ListedRelease,
  PackageSource,
  SoftwareList,
  urlOf,
} from "./software-list";

export const DEFAULT_LOCK_FILE = "mesos-constructs.lock.json";

/** Other characters have a meaning in IAM policies or in a shell. */
export const LOCATION = /^s3:\/\/[a-z0-9][a-z0-9.-]{2,62}(\/[\w-][\w.-]*)*$/;

/** A file in the bucket. */
export interface LockedFile {
  /** Name of the package, or of the downloaded file. */
  readonly name: string;
  /** For a download, the version in its address, if there is one. */
  readonly version?: string;
  /** The address that the file came from. For a package of DC/OS, the installer. */
  readonly origin: string;
  readonly sha256: string;
  /** The last part of the object's key. */
  readonly file: string;
  /** Fingerprint of the key that signed a package, or its index. */
  readonly signedBy?: string;
}

/** What `mirror` has copied. Synthesis reads nothing else, so it needs no network. */
export interface Lock {
  readonly version: 1;
  /** The bucket and the prefix. */
  readonly location: string;
  /** Files by the requirement that they satisfy. A package is followed by its dependencies from the same repository. */
  readonly entries: Readonly<Record<string, readonly LockedFile[] | undefined>>;
  /** For each apt repository, the packages without `repository` that it lacks. The commands ask the vendor about each name only once. */
  readonly fromDistribution?: Readonly<Record<string, readonly string[] | undefined>>;
}

/** Something that needs an entry. A change of `key` invalidates users' lock files. */
export type Requirement = { readonly key: string; readonly title: string } & (
  | { readonly kind: "package"; readonly source: PackageSource; readonly wanted: Package }
  | { readonly kind: "download"; readonly download: ListedDownload | ListedRelease }
  | { readonly kind: "dcos"; readonly download: ListedDownload; readonly name: string }
);

/** What a machine would get from servers. Objects in S3 are already the user's, and apt's other methods read from the machine. */
export function requirementsOf({ sources, downloads }: Pick<SoftwareList, "sources" | "downloads">): Requirement[] {
  const packages = sources.filter(isMirrorable).flatMap((source) =>
    source.packages.map((wanted): Requirement => {
      return { kind: "package", key: packageKey(source, wanted), title: describePackage(wanted), source, wanted };
    }),
  );
  const files = downloads
    .filter((download) => !isInS3(download))
    .flatMap((download): Requirement[] => {
      if ("listUrl" in download) {
        return [{ kind: "download", key: releaseKey(download.url), title: fileNameOf(download.url), download }];
      }
      const { url, checksum, dcosPackages } = download;
      return (
        dcosPackages?.map((name) => ({
          kind: "dcos",
          key: dcosKey(name, checksum),
          title: `${name} of DC/OS`,
          download,
          name,
        })) ?? [{ kind: "download", key: downloadKey(checksum), title: fileNameOf(url), download }]
      );
    });
  return [...packages, ...files];
}

/** The packages without `repository` that could come from a repository. yum sees only the packages that name their repository. */
export function unconfirmedPackages({ distributionPackages }: SoftwareList, source: PackageSource, lock?: Lock): string[] {
  const confirmed = lock?.fromDistribution?.[describeRepository(source)] ?? [];
  return source.repository.kind === "apt" && isMirrorable(source)
    ? distributionPackages.filter((name) => !confirmed.includes(name))
    : [];
}

export function isMirrorable({ repository }: PackageSource): boolean {
  return !/^(?!https?:)[a-z0-9+-]+:/.test(urlOf(repository));
}

export function packageKey(source: PackageSource, wanted: Package): string {
  return `${describePackage(wanted)} from ${describeRepository(source)}`;
}

/** The checksum identifies a download, so a new address needs no new copy. */
export function downloadKey(sha256: string): string {
  return `file with SHA-256 ${sha256}`;
}

/** The entry pins the checksum that the release listed when it was first copied. */
export function releaseKey(url: string): string {
  return `release at ${url}`;
}

export function dcosKey(name: string, installerSha1: string): string {
  return `${name} from the DC/OS installer with SHA-1 ${installerSha1}`;
}

/** The last part of a URL, with only characters that need no escaping. Machines select the unpacker by its extension. */
export function fileNameOf(url: string): string {
  const name = /([^/]*)\/*$/.exec(url.replace(/[?#].*/s, ""))?.[1] ?? "";
  return name.replace(/%[0-9a-f]{2}|[^\w.-]|^\./gi, "_").slice(-128);
}

/** The key contains the checksum, so a copy never overwrites a file that machines still need. */
export function objectUrl(location: string, { sha256, file }: Pick<LockedFile, "sha256" | "file">): string {
  return `${location}/${sha256}/${file}`;
}

/** The whole file. `mirror` and `lock-plugins` each write their own part, and can run without the other. */
export type LockParts = Partial<Lock> & { readonly jenkinsPlugins?: unknown };

/**
 * Returns the unchecked parts, or undefined if the file does not exist.
 *
 * @param path construct path or command, for errors
 */
export function readLockParts(path: string, file: string): LockParts | undefined {
  const fix = "restore the file from version control or from one side of a merge, and run lock-plugins or mirror again";
  const parts = existsSync(file) ? ((parseJson(path, file, readTextFile(path, file), fix) ?? {}) as LockParts) : undefined;
  if (typeof parts?.version === "number" && parts.version > 1) {
    throw new ConfigurationError(path, {
      what: `the lock file ${file} has version ${parts.version}`,
      fix: "upgrade mesos-constructs",
    });
  }
  return parts;
}

export function damagedLock(path: string, file: string, what: string, command: string): ConfigurationError {
  return new ConfigurationError(path, {
    what: `the lock file ${file} ${what}`,
    fix: `restore the file from version control, or delete it and run \`${SHORT_COMMAND} ${command}\``,
  });
}

/** Returns undefined if `mirror` has not written the file. Its values become part of scripts and policies, so this checks them. */
export function readLock(path: string, file: string): Lock | undefined {
  const lock = readLockParts(path, file);
  if (lock === undefined || (lock.jenkinsPlugins !== undefined && lock.location === undefined && lock.entries === undefined)) {
    return undefined;
  }
  const reject = (what: string) => damagedLock(path, file, what, "mirror");
  if (lock.version !== 1 || !matches(lock.location, LOCATION) || typeof lock.entries !== "object" || lock.entries === null) {
    throw reject("must have a version, an s3 URL as location, and entries");
  }
  const wrong = Object.entries(lock.entries).find(
    ([, files]) => !Array.isArray(files) || files.length === 0 || !files.every(isFile),
  );
  if (wrong !== undefined) {
    throw reject(`must have files with a name, an origin, and a SHA-256 in the entry "${wrong[0]}"`);
  }
  if (!Object.values(lock.fromDistribution ?? {}).every(Array.isArray)) {
    throw reject("must have lists of names in fromDistribution");
  }
  return lock as Lock;
}

function isFile(file: Partial<LockedFile> | null): boolean {
  return (
    matches(file?.sha256, /^[0-9a-f]{64}$/) &&
    matches(file?.file, /^[\w.-]+$/) &&
    matches(file?.name, /./) &&
    matches(file?.origin, /./)
  );
}

export function matches(value: unknown, pattern: RegExp): boolean {
  return typeof value === "string" && pattern.test(value);
}
