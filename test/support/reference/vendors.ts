import { CENTOS_VAULT, DOWNLOADS, Vendor, VENDORS } from "../../../lib/machine/software/vendors";
import { blocks, section, table } from "./markdown";

/** Every address that machines install from by default. */
export function vendorsPage(): string {
  const repositories = Object.entries<Vendor>(VENDORS).map(([name, { packages, servedUntil, key, fingerprint }]) => [
    `\`${name}\``,
    servedUntil === undefined ? packages : `${packages} (offline since ${servedUntil})`,
    key,
    `\`${fingerprint}\``,
  ]);
  const downloads = Object.entries({ ...DOWNLOADS, centos7: CENTOS_VAULT }).map(([name, url]) => [`\`${name}\``, url]);
  return blocks(
    "# Vendors",
    "Machines install from these addresses, unless you [have a copy](../software.md). None of them was ever tried.",
    section("Repositories", table(["name", "repository", "signing key", "pinned fingerprint"], repositories)),
    "Machines accept these keys even if they have expired, unless they are revoked. Ubuntu 16.04, CentOS 7, and RHEL 7 ignore " +
      "subkeys, so they have separate keys for Telegraf, and one more for .rpm packages before 1.37.1. If a vendor " +
      "[replaces its key](../software.md#if-a-vendor-replaces-its-key), use the name in `vendorKeys`.",
    section("Downloads", table(["name", "address"], downloads)),
  );
}
