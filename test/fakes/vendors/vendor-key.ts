import { mkdtempSync, readFileSync, rmSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { output } from "../../support/tools";

/** The expiry date in `VendorKey.expired`. */
export const EXPIRED_ON = "2021-01-01";

/** A real GPG key, in each form in which a vendor could publish it. All forms have the same fingerprint. */
export class VendorKey {
  public readonly home = mkdtempSync(join(tmpdir(), "gpg-"));
  public readonly fingerprint: string;
  public readonly expired: string;
  public readonly valid: string;

  /** @param signsWithSubkey whether a subkey signs; if so, only the subkey has expired in `expired` */
  public constructor({ algorithm = "ed25519", signsWithSubkey = false } = {}) {
    const at = (day: string, ...args: string[]) => this.gpg(["--faked-system-time", `${day}T120000!`, ...args]);
    at("20200101", "--quick-generate-key", "Vendor", algorithm, signsWithSubkey ? "cert" : "sign", "never");
    this.fingerprint = /^fpr:+(\w+)/m.exec(this.gpg(["--with-colons", "--list-keys"]))?.[1] ?? "";
    if (signsWithSubkey) {
      at("20200101", "--quick-add-key", this.fingerprint, algorithm, "sign", "never");
    }
    const exported = (day: string, end: string) => {
      at(day, "--quick-set-expire", this.fingerprint, end, ...(signsWithSubkey ? ["*"] : []));
      return this.gpg(["--armor", "--export"]);
    };
    this.expired = exported("20200102", `${EXPIRED_ON.replaceAll("-", "")}T120000`);
    this.valid = exported("20200103", "never");
  }

  /** Append this to any form to revoke it. */
  public get revocation(): string {
    return readFileSync(join(this.home, "openpgp-revocs.d", `${this.fingerprint}.rev`), "utf8").replace(/^[^]*^:-/m, "-");
  }

  /** A form with its revocation in the place where gpg exports it. */
  public revoked(form: string): string {
    return exportedAfter((gpg) => gpg(["--import"], form + this.revocation));
  }

  /** The expired form of a key that signs with a subkey, with a revocation of that subkey. */
  public withRevokedSubkey(): string {
    const secret = this.gpg(["--armor", "--export-secret-keys"]);
    return exportedAfter((gpg) => {
      gpg(["--import"], secret);
      gpg(["--faked-system-time", "20200104T120000!", "--quick-set-expire", this.fingerprint, "20210101T120000", "*"]);
      gpg(["--command-fd", "0", "--edit-key", this.fingerprint], "key 1\nrevkey\ny\n0\n\ny\nsave\n");
    });
  }

  public gpg(args: readonly string[], input?: string): string {
    return gpgIn(this.home)(args, input);
  }

  public remove(): void {
    removeHome(this.home);
  }
}

type Gpg = (args: readonly string[], input?: string) => string;

function gpgIn(home: string): Gpg {
  return (args, input) => output("gpg", ["--homedir", home, "--batch", "--quiet", "--passphrase", "", ...args], { input });
}

/** Uses a separate keyring, so that the vendor's own key can still sign. */
function exportedAfter(change: (gpg: Gpg) => void): string {
  const home = mkdtempSync(join(tmpdir(), "gpg-"));
  try {
    change(gpgIn(home));
    return gpgIn(home)(["--armor", "--export"]);
  } finally {
    removeHome(home);
  }
}

function removeHome(home: string): void {
  output("gpgconf", ["--homedir", home, "--kill", "all"]);
  rmSync(home, { recursive: true, force: true });
}
