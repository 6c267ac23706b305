import { ConfigurationError } from "../core/errors";
import { suggest } from "../core/suggest";
import { SigningKey } from "../machine/machine-fragment";
import { MachineConfig } from "../machine/merge";
import { Vendor, VENDORS } from "../machine/software/vendors";
import { downloadedKey } from "./repository-key";

/** The signing key that a vendor uses in place of the one that the library pins. */
export interface VendorKey {
  /**
   * Fingerprints of the primary keys that can sign the vendor's packages, as printed by `gpg --show-keys`. They replace the built-in fingerprint.
   * Confirm them with the vendor first, because whoever has such a key can run code as root on your machines.
   */
  readonly fingerprints: string[];

  /**
   * An https URL of the ASCII-armored public key, if the vendor publishes the new key at a new address.
   *
   * @default - the address of the previous key
   */
  readonly url?: string;
}

/** Keys by the names in `VENDORS`. */
export type VendorKeys = Readonly<Record<string, SigningKey | undefined>>;

/** Checks the property `vendorKeys`. */
export function resolveVendorKeys(path: string, keys: Readonly<Record<string, VendorKey>> = {}): VendorKeys {
  const vendors = new Map<string, Vendor>(Object.entries(VENDORS));
  return Object.fromEntries(
    Object.entries(keys).map(([name, { fingerprints, url }]) => {
      const vendor = vendors.get(name);
      if (vendor === undefined) {
        const similar = suggest(name, [...vendors.keys()]);
        throw new ConfigurationError(path, {
          what: `the names in vendorKeys must be among ${[...vendors.keys()].join(", ")}`,
          got: name,
          fix: similar === undefined ? "use the name that `check` prints" : `did you mean ${similar}?`,
        });
      }
      return [name, downloadedKey(path, url ?? vendor.key, fingerprints, `vendorKeys.${name}.`)];
    }),
  );
}

/** Replaces the built-in keys of a machine with the user's, and names their vendors for errors. */
export function withVendorKeys(machine: MachineConfig, keys: VendorKeys): MachineConfig {
  const repositories = machine.repositories.map((repository) => {
    const vendor = vendorOf(repository.key);
    return vendor === undefined ? repository : { ...repository, key: { ...(keys[vendor] ?? repository.key), vendor } };
  });
  return { ...machine, repositories };
}

/** Compares the content, because a user's repository with the same key must stay equal to the library's until the roles are merged. */
function vendorOf(key: SigningKey): string | undefined {
  const isPinned = (vendor: Vendor) =>
    key.kind === "url" && key.url === vendor.key && key.fingerprints?.join() === vendor.fingerprint;
  return Object.entries(VENDORS).find(([, vendor]) => isPinned(vendor))?.[0];
}
