import { program } from "../bundler/program";
import { shellQuote } from "../machine/files/formats";
import { MachineDownload } from "../machine/machine-fragment";
import { isZip, ZIP_TO_TAR } from "../machine/software/archive-formats";
import {
  contentId,
  DCOS_FUNCTIONS,
  dcosFiles,
  fetchArguments,
  isFromDcos,
  unpackArguments,
} from "../machine/software/dcos-packages";
import { isRelease, LISTED_CHECKSUM, releaseId } from "../machine/software/releases";

const DCOS_UPDATE = program("update/software/dcos-packages.sh");
const RELEASES = program("update/releases.sh");

/** The shell functions that only some downloads need. */
export function downloadFunctions(downloads: readonly MachineDownload[]): string[] {
  return [
    ...(downloads.some(isZip) ? [ZIP_TO_TAR] : []),
    ...(downloads.some(isFromDcos) ? [DCOS_FUNCTIONS, DCOS_UPDATE] : []),
    ...(downloads.some(isRelease) ? [LISTED_CHECKSUM, RELEASES] : []),
  ];
}

/** The line that `compare_downloads` reads. */
export function downloadLine(download: MachineDownload): string {
  const id = isFromDcos(download) ? contentId(download) : isRelease(download) ? releaseId(download) : download.sha256;
  return [id, download.kind, download.path].join(" ");
}

/** The commands that install changed downloads. */
export function downloadCommands(downloads: readonly MachineDownload[]): string[] {
  return [
    ...dcosFiles(downloads).map((file) => `fetch_dcos_packages ${fetchArguments(file)} ${file.paths.map(shellQuote).join(" ")}`),
    ...downloads.map(downloadCommand),
  ];
}

function downloadCommand(download: MachineDownload): string {
  if (isRelease(download)) {
    const list = "listUrl" in download.checksum ? [download.checksum.listUrl] : [];
    return `download_program ${[releaseId(download), download.path, download.url, download.member, ...list].map(shellQuote).join(" ")}`;
  }
  const { path, check } = download;
  const checked = check === undefined ? "" : ` ${shellQuote(check)}\ncheck_archive ${shellQuote(path)} ${shellQuote(check)}`;
  if (isFromDcos(download)) {
    return `unpack_dcos_packages ${unpackArguments(download)}${checked}`;
  }
  const { url, sha256, kind, mode = "0644", owner = "root" } = download;
  const what = `${sha256} ${shellQuote(path)} ${shellQuote(url)}`;
  return kind === "file"
    ? `download_file ${what} ${mode} ${owner}`
    : `${isZip(download) ? "download_zip" : "download_archive"} ${what}${checked}`;
}
