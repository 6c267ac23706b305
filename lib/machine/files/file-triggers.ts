import { createHash } from "node:crypto";
import { stableDigest } from "../../core/stable-digest";
import { MachineFile } from "../machine-fragment";

/** Plans show shorter files as one value. */
const MAX_LENGTH = 32_768;

/** Average number of lines in a part of a longer file. */
const LINES = 32;

/** Files by name, as plans show them. */
export function fileTriggers(files: readonly MachineFile[]): Record<string, string> {
  return Object.fromEntries([
    ...files.flatMap(contentTriggers),
    ...files.flatMap(({ path, mode }) => (mode === undefined ? [] : [[`mode of ${path}`, mode]])),
    ...files.flatMap(({ path, owner }) => (owner === undefined ? [] : [[`owner of ${path}`, owner]])),
  ]) as Record<string, string>;
}

/** The state has only the SHA-256 of a large binary file. Undefined for other files. */
export function digestIfLargeBinary({ content, encoding }: MachineFile): string | undefined {
  return encoding === "b64" && content.length > MAX_LENGTH
    ? createHash("sha256").update(content, "base64").digest("hex")
    : undefined;
}

/**
 * Terraform prints every line of a changed value, and compares each line with all others. Long text therefore has several values. Their ends and
 * names depend on the lines, not on their numbers, so an inserted line changes only one part.
 */
function contentTriggers(file: MachineFile): string[][] {
  const { path, content } = file;
  const sha256 = digestIfLargeBinary(file);
  if (sha256 !== undefined || content.length <= MAX_LENGTH) {
    return [[path, sha256 === undefined ? content : `SHA-256 ${sha256}`]];
  }
  const parts = new Map<string, string>();
  const counts = new Map<string, number>();
  let name = `${path}, first part`;
  for (const line of content.split(/(?<=\n)/)) {
    const part = (parts.get(name) ?? "") + line;
    parts.set(name, part);
    const id = stableDigest(line).slice(0, 8);
    if (parseInt(id, 16) % LINES === 0 || part.length > MAX_LENGTH / 4) {
      counts.set(id, (counts.get(id) ?? 0) + 1);
      name = `${path}, part ${id}-${counts.get(id)}`;
    }
  }
  // The digest covers the order of the parts.
  return [[path, `digest ${stableDigest(content)}`], ...parts];
}
