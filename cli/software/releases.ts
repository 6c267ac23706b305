import { ListedDownload, ListedRelease, withoutLogin } from "../../lib/contracts/software/software-list";
import { listedName } from "../../lib/machine/software/releases";
import { Failure } from "../failure";
import { fetchBytes, RemoteFile } from "./download";

/** Returns a download with its checksum. For a release without one, this reads the release's list, as machines do. */
export async function withChecksum(download: ListedDownload | ListedRelease): Promise<RemoteFile> {
  if ("checksum" in download) {
    return download;
  }
  const { url, listUrl } = download;
  const lines = (await fetchBytes(listUrl)).toString().split("\n");
  const [checksum] =
    lines.map((line) => line.trim().split(/\s+/)).find(([sum, name]) => name === listedName(url) && /^[0-9a-f]{64}$/.test(sum)) ??
    [];
  if (checksum === undefined) {
    throw new Failure(
      `${withoutLogin(listUrl)} has no SHA-256 of ${listedName(url)}`,
      "use a different version, or set its sha256",
    );
  }
  return { url, checksum };
}
