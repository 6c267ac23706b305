import { program } from "../../bundler/program";
import { MachineDownload, ReleaseDownload } from "../machine-fragment";

/** The shell function `listed_checksum`, which the first boot and updates share. */
export const LISTED_CHECKSUM = program("installed/software/listed-checksum.sh").trimEnd();

export function isRelease(download: MachineDownload): download is ReleaseDownload {
  return download.kind === "release";
}

/** Identifies the installed archive on a machine. The URL of a release contains its version. */
export function releaseId({ url, checksum }: ReleaseDownload): string {
  return "sha256" in checksum ? checksum.sha256 : url;
}

/** The name of an archive in its release's list of checksums. */
export function listedName(url: string): string {
  return url.slice(url.lastIndexOf("/") + 1);
}
