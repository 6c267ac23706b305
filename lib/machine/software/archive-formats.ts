import { program } from "../../bundler/program";
import { ConfigurationError } from "../../core/errors";
import { MachineDownload } from "../machine-fragment";
import { OperatingSystem, PackageFormat } from "../operating-system";
import { isFromDcos } from "./dcos-packages";

/** Packages that unpack archives, by the extension of the file. Every image has tar and gzip. */
const UNPACKERS = [
  { name: "bzip2", extensions: ["bz2", "tbz", "tbz2"] },
  { name: "unzip", extensions: ["zip"] },
  { name: "xz", aptName: "xz-utils", extensions: ["xz", "txz"] },
  { name: "zstd", extensions: ["zst", "tzst"] },
];

const UNSUPPORTED = ["7z", "deb", "jar", "rar", "rpm", "war"];

const ARCHIVES = ["gz", "tar", "tgz", ...UNPACKERS.flatMap(({ extensions }) => extensions)];

/** The extension of the file in a URL, in lower case. Download scripts have the name of the archive in their query. */
function extensionOf(url: string): string {
  const extensions = url.split(/[?&#]/).map((part) => /\.(\w+)$/.exec(part)?.[1].toLowerCase() ?? "");
  return extensions.find((extension) => ARCHIVES.includes(extension)) ?? extensions[0];
}

/** Throws an error for an archive that a machine cannot unpack. */
export function checkArchiveFormats(path: string, downloads: readonly MachineDownload[]): void {
  for (const download of downloads) {
    if (download.kind === "archive" && UNSUPPORTED.includes(extensionOf(download.url))) {
      throw new ConfigurationError(path, {
        what: `the url for ${download.path} must be a tar or zip archive`,
        got: download.url,
        fix: "pack the files as a .tar.gz with one top-level directory",
      });
    }
  }
}

export function isZip(download: MachineDownload): boolean {
  return download.kind === "archive" && extensionOf(download.url) === "zip";
}

/** The shell function `zip_to_tar`, which the first boot and updates share. */
export const ZIP_TO_TAR = program("installed/software/zip-to-tar.sh").trimEnd();

/** Names of the packages that a machine needs to unpack its downloads. */
export function unpackers(downloads: readonly MachineDownload[], os: OperatingSystem): string[] {
  const used = downloads.flatMap((each) => (isFromDcos(each) ? "xz" : each.kind === "archive" ? extensionOf(each.url) : []));
  return UNPACKERS.filter(({ extensions }) => extensions.some((extension) => used.includes(extension))).map(
    ({ name, aptName = name }) => (os.packageFormat === PackageFormat.APT ? aptName : name),
  );
}
