import { ConfigurationError } from "../core/errors";
import { MachineDownload, Repository } from "./machine-fragment";
import { MachineConfig } from "./merge";

/** The packages that provide /usr/bin/java. */
export const ANY_JAVA = { apt: "default-jre-headless", yum: "java-1.8.0-openjdk-headless" };

/** Software that somebody has unpacked to `directory`. Services use it at `path`. */
export interface InstalledArchive {
  readonly path: string;
  readonly directory: string;
}

/** What an adopted host gets only if it lacks it. Plans and `drift` ignore repositories and Java. */
export interface Adoption {
  readonly repositories: readonly Repository[];
  /** The package to install if the host has no /usr/bin/java. */
  readonly java?: string;
  readonly archives: readonly InstalledArchive[];
}

const FILE_SCHEME = "file://";

/** Whether the URL names a directory on the machine. */
export function isInstalled({ url }: { readonly url: string }): boolean {
  return String(url).startsWith(FILE_SCHEME);
}

/** The directory at which services use an archive. The usual one cannot become a link to a directory inside itself. */
export function homeOf(archive: { readonly url: string } | undefined, usual: string): string {
  const url = String(archive?.url);
  return url.startsWith(`${FILE_SCHEME}${usual}/`) ? url.slice(FILE_SCHEME.length) : usual;
}

function installedArchives(downloads: readonly MachineDownload[]): InstalledArchive[] {
  return downloads.flatMap((each) =>
    each.kind === "archive" && isInstalled(each) ? { path: each.path, directory: each.url.slice(FILE_SCHEME.length) } : [],
  );
}

/** Lets a machine keep the software that it has. */
export function asAdopted(machine: MachineConfig): MachineConfig {
  const { repositories, packages, downloads, operatingSystem } = machine;
  const archives = installedArchives(downloads);
  const java = packages.find(({ name }) => name === ANY_JAVA[operatingSystem.packageFormat]);
  return {
    ...machine,
    repositories: [],
    // ZooKeeper reads only the files that it knows, and the packages' tools need the others.
    directories: machine.directories.map((each) => (each.path.startsWith("/etc/zookeeper/") ? { ...each, purge: false } : each)),
    packages: packages.filter((each) => each !== java),
    downloads: downloads.filter(({ path }) => !archives.some((archive) => archive.path === path)),
    adoption: { repositories, java: java?.name, archives },
  };
}

/** Throws an error if a machine that the library sets up expects software that it cannot have. */
export function checkNothingInstalled({ path, downloads }: MachineConfig): void {
  for (const { directory } of installedArchives(downloads)) {
    throw new ConfigurationError(path, {
      what: "only adopted hosts can use software in a directory",
      got: `${FILE_SCHEME}${directory}`,
      fix: "give the components on these machines an archive with url and sha256, or packages",
    });
  }
}
