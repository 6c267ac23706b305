import { LockedFile } from "../../../mirror/lock-file";

/** Describes the change of an entry of the lock file, so that the user sees a downgrade, a replaced file, or a new signer. */
export function changeOf(before: readonly LockedFile[] | undefined, files: readonly LockedFile[]): string {
  if (before === undefined) {
    return `added ${files.map(nameOf).join(", ")}`;
  }
  const changed = files.flatMap((file) => {
    const old = before.find(({ name }) => name === file.name);
    if (old === undefined) {
      return `added ${nameOf(file)}`;
    }
    if (old.version !== file.version) {
      return `changed ${file.name} from ${old.version} to ${file.version}`;
    }
    return old.sha256 === file.sha256 ? [] : `replaced ${nameOf(file)} with a different file of the same version`;
  });
  const removed = before.filter((old) => !files.some(({ name }) => name === old.name)).map((old) => `removed ${nameOf(old)}`);
  const signers = new Set(files.map(({ signedBy }) => signedBy));
  before.forEach(({ signedBy }) => signers.delete(signedBy));
  return [...changed, ...removed, ...[...signers].map((signer) => `now signed by ${signer}`)].join(", ") || "unchanged";
}

function nameOf({ name, version = "" }: LockedFile): string {
  return `${name} ${version}`.trim();
}
