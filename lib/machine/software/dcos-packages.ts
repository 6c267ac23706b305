import { createHash } from "node:crypto";
import { program } from "../../bundler/program";
import { shellQuote } from "../files/formats";
import { DcosDownload, DcosPackage, Download, MachineDownload } from "../machine-fragment";

/** The shell functions that the first boot and updates share. */
export const DCOS_FUNCTIONS = program("installed/software/dcos-packages.sh").trimEnd();

/** A file with packages of DC/OS: the installer, or one package. A machine downloads it once. */
export interface DcosFile {
  readonly url: string;
  /** SHA-1 of the installer, or SHA-256 of a package. */
  readonly checksum: string;
  /** The packages that the machine takes from it. */
  readonly names: readonly string[];
  /** The directories that need these packages. */
  readonly paths: readonly string[];
}

export function isFromDcos(download: MachineDownload): download is DcosDownload {
  return download.kind === "dcos";
}

export function isPlainDownload(download: MachineDownload): download is Download {
  return download.kind === "file" || download.kind === "archive";
}

/** The files that a machine downloads for its packages of DC/OS. */
export function dcosFiles(downloads: readonly MachineDownload[]): DcosFile[] {
  const uses = downloads.filter(isFromDcos).flatMap(({ path, packages }) => packages.map((each) => ({ ...each, path })));
  return distinct(uses.map(({ url }) => url)).map((url) => {
    const own = uses.filter((use) => use.url === url);
    return {
      url,
      checksum: checksumOf(own[0]),
      names: distinct(own.map(({ name }) => name)),
      paths: distinct(own.map(({ path }) => path)),
    };
  });
}

/** Identifies the content of a directory, as the checksum does for an archive. A new URL or a mirror keeps the ID. */
export function contentId({ path, folder, packages }: DcosDownload): string {
  const content = [path, folder, ...packages.flatMap((each) => [each.name, each.installerSha1])];
  return createHash("sha256").update(content.join(" ")).digest("hex").slice(0, 16);
}

/** The arguments of the shell function `dcos_fetch`. */
export function fetchArguments({ url, checksum, names }: DcosFile): string {
  return [url, checksum, names.join(" ")].map(shellQuote).join(" ");
}

/** The arguments of the shell function `dcos_unpack`. */
export function unpackArguments(download: DcosDownload): string {
  const { folder, packages, path } = download;
  return [contentId(download), folder, packages.map(({ name }) => name).join(" "), path].map(shellQuote).join(" ");
}

function checksumOf(source: DcosPackage): string {
  return source.sha256 ?? source.installerSha1;
}

function distinct(items: readonly string[]): string[] {
  return [...new Set(items)].sort();
}
