import { createHash } from "node:crypto";
import { stableDigest } from "../core/stable-digest";
import { MachineFile } from "./machine-fragment";
import { fillPlaceholders } from "./placeholders";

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

/**
 * Terraform prints every line of a changed value, and compares each line with all others. Long text therefore has several values. Their ends and
 * names depend on the lines, not on their numbers, so an inserted line changes only one part.
 */
function contentTriggers({ path, content, encoding }: MachineFile): string[][] {
  if (content.length <= MAX_LENGTH) {
    return [[path, content]];
  }
  if (encoding === "b64") {
    return [[path, `SHA-256 ${createHash("sha256").update(content, "base64").digest("hex")}`]];
  }
  const parts = new Map<string, string>();
  const nextName = partNames(path);
  let name = `${path}, first part`;
  for (const line of content.split(/(?<=\n)/)) {
    const part = (parts.get(name) ?? "") + line;
    parts.set(name, part);
    const id = lineId(line);
    if (parseInt(id, 16) % LINES === 0 || part.length > MAX_LENGTH / 4) {
      name = nextName(id);
    }
  }
  // The digest covers the order of the parts.
  return [[path, `digest ${stableDigest(content)}`], ...parts];
}

function lineId(line: string): string {
  return stableDigest(line).slice(0, 8);
}

/** Returns a function that names the part after a line. */
function partNames(path: string): (id: string) => string {
  const counts = new Map<string, number>();
  return (id) => `${path}, part ${id}-${counts.set(id, (counts.get(id) ?? 0) + 1).get(id)}`;
}

/** The paths of the files in triggers. */
export function pathsIn(triggers: Readonly<Record<string, string>>): string[] {
  return Object.keys(triggers).filter((name) => name.startsWith("/") && !/, (first part|part [\da-f]{8}-\d+)$/.test(name));
}

/** Reverses `contentTriggers()`. Returns `undefined` if a part is out of reach, because Terraform has changed the line that names it. */
export function contentIn(triggers: Readonly<Record<string, string>>, path: string): string | undefined {
  const parts: string[] = [];
  const nextName = partNames(path);
  for (let name = `${path}, first part`; name in triggers;) {
    parts.push(triggers[name]);
    name = nextName(lineId(triggers[name].split(/(?<=\n)/).at(-1) ?? ""));
  }
  const others = Object.keys(triggers).filter((name) => name.startsWith(`${path}, part `));
  return parts.length === 0 ? triggers[path] : parts.length === others.length + 1 ? parts.join("") : undefined;
}

/** A placeholder as the triggers of a pool show it. */
export const SHOWN_PLACEHOLDER = /<(hostname|private_ip|zone|volume:[a-z0-9_.-]+)>/g;

/** What triggers do not say about their files. */
export interface FileForms {
  /** Paths of the files whose triggers have base64. */
  readonly binary: readonly string[];
  /** For files with text that looks like a placeholder: which matches of `SHOWN_PLACEHOLDER` are only text. */
  readonly literals: Readonly<Record<string, readonly number[]>>;
}

export function fileForms(files: readonly MachineFile[]): FileForms {
  const literalsIn = (content: string) => {
    const shown = fillPlaceholders(content, () => "<volume:placeholder>").match(SHOWN_PLACEHOLDER) ?? [];
    return shown.flatMap((match, index) => (match === "<volume:placeholder>" ? [] : index));
  };
  const withLiterals = files.filter(({ content }) => content.search(SHOWN_PLACEHOLDER) >= 0);
  return {
    binary: [...new Set(files.flatMap(({ path, encoding }) => (encoding === "b64" ? path : [])))],
    literals: Object.fromEntries(withLiterals.map(({ path, content }) => [path, literalsIn(content)])),
  };
}
