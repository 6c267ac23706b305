import { LockedFile, Requirement } from "../../lib/contracts/software/lock-file";
import { withoutLogin } from "../../lib/contracts/software/software-list";
import { SigningKey } from "../../lib/machine/machine-fragment";
import { isPinned, pinningCode } from "../../lib/machine/software/repository-files";
import { Vendor, VENDORS } from "../../lib/machine/software/vendors";
import { Failure } from "../failure";
import { SHORT_COMMAND } from "../launcher";

/** The advice for keys that the stack does not pin. A server's word is no reason to trust them. */
export function verifyAndPin(key: SigningKey, found: ReadonlyArray<{ readonly fingerprint: string }>): string {
  const fingerprints = found.map(({ fingerprint }) => fingerprint);
  return `verify it with its owner, then set ${pinningCode(key, fingerprints, movedUrl(key))}`;
}

/** The advice if the signer's key is not in the file that the stack names. */
export function askForNewKey(key: SigningKey): string {
  const code = key.kind === "url" ? `set ${pinningCode(key, ["FINGERPRINT"], "ADDRESS")}` : "replace the key in the stack";
  return `ask the repository's owner for its current key, then ${code}`;
}

/** The address that the user has set in `vendorKeys`, which the new value must keep. */
function movedUrl(key: SigningKey): string | undefined {
  if (key.kind !== "url" || key.vendor === undefined) {
    return undefined;
  }
  return (VENDORS as Record<string, Vendor>)[key.vendor].key === key.url ? undefined : withoutLogin(key.url);
}

/** The problem of a key that machines download without a fingerprint. */
export function unpinnedKey(key: SigningKey, fingerprint: string): Failure | undefined {
  return isPinned(key) ? undefined : new Failure(`${fingerprint} is not pinned`, verifyAndPin(key, [{ fingerprint }]));
}

/** The problem of locked files whose signer the stack no longer pins. */
export function formerSigner(requirement: Requirement, files: readonly LockedFile[]): Failure | undefined {
  const key = requirement.kind === "package" ? requirement.source.repository.key : undefined;
  const pins = key?.kind === "url" ? key.fingerprints : undefined;
  const file = files.find(({ signedBy }) => signedBy !== undefined && pins?.includes(signedBy) === false);
  return (
    file &&
    new Failure(
      `the locked ${file.file} is signed by ${file.signedBy}, which is not among the pinned keys`,
      `run \`${SHORT_COMMAND} mirror\` with --update`,
    )
  );
}
