import { SOURCE_PACKAGES, VENDORS } from "../../../lib/machine/software/vendors";
import { FakeDownloads } from "./fake-downloads";

const { name, list } = SOURCE_PACKAGES.telegraf;

/**
 * Packs Telegraf like the vendor does: it recommends a package whose script adds the vendor's repository with a different keyring.
 *
 * @param entry the repository in that script
 */
export function packFakeTelegraf(
  fakes: FakeDownloads,
  files: Parameters<FakeDownloads["package"]>[2],
  entry = `${VENDORS.telegraf.packages}/debian stable main`,
): void {
  fakes.package("telegraf", "1.39.3-1", files, "", "", name);
  const line = `deb [signed-by=/usr/share/keyrings/influxdata-archive.gpg] ${entry}`;
  fakes.package(name, "1", {}, `echo '${line}' > /etc/apt/sources.list.d/${list}.list`);
}
