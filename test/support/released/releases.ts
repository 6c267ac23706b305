import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { brotliCompressSync, brotliDecompressSync } from "node:zlib";
import { PASSAGES, TEXTS } from "../../../lib/contracts/stack/text-locals";
import { Identities, identitiesOf, StackJson } from "../terraform/replacements";

export const RELEASED = join(__dirname, "../../released");
const SUFFIX = ".json.br";

/** The stack that the real plans deploy, as `example/stack`. */
export const PLANNED_STACK = "production/production";

/** What the tests keep of a released commit, so that they need neither its library nor the project's history. */
export interface Release {
  readonly commit: string;
  readonly version: string;
  /** The time of the commit, in seconds since 1970. */
  readonly time: number;
  /** The files of its examples, by their path in the project. */
  readonly files: Readonly<Record<string, string>>;
  /** By `example/stack`. */
  readonly identities: Readonly<Record<string, Identities>>;
  /** `PLANNED_STACK` as the release synthesized it, without its provisioners and its long texts. */
  readonly deployed: StackJson;
}

/** All recorded releases, the oldest first. */
export function releases(): Release[] {
  return readdirSync(RELEASED)
    .filter((name) => name.endsWith(SUFFIX))
    .map((name) => JSON.parse(brotliDecompressSync(readFileSync(join(RELEASED, name))).toString()) as Release)
    .sort((one, other) => one.time - other.time);
}

/**
 * Stores a release, and returns the name of its file.
 *
 * @param stacks what the release synthesizes, by `example/stack`
 */
export function saveRelease(
  source: Omit<Release, "identities" | "deployed">,
  stacks: Readonly<Record<string, StackJson>>,
): string {
  const identities = Object.fromEntries(Object.entries(stacks).map(([name, stack]) => [name, identitiesOf(stack)]));
  const stack = withShortTexts(withoutProvisioners(stacks[PLANNED_STACK]));
  // The backend has the path of a temporary folder.
  const terraform = stack.terraform && { required_providers: stack.terraform.required_providers };
  const release: Release = { ...source, identities, deployed: { ...stack, terraform } };
  const file = join(RELEASED, `${source.commit}${SUFFIX}`);
  writeFileSync(file, brotliCompressSync(JSON.stringify(release)));
  return basename(file);
}

/** The emulated AWS has no machines that could run them. */
export function withoutProvisioners(stack: StackJson): StackJson {
  return JSON.parse(JSON.stringify(stack, (key, value) => (key === "provisioner" || key === "connection" ? undefined : value)));
}

/** Most of a stack is the text of scripts and files. A plan only compares them, and with a name in its place, each of them has changed. */
function withShortTexts(stack: StackJson): StackJson {
  const locals = Object.entries(stack.locals ?? {}).map(([local, value]) =>
    local === TEXTS || local === PASSAGES
      ? [local, Object.fromEntries(Object.keys(value as object).map((name) => [name, `${name}\n`]))]
      : [local, value],
  );
  return locals.length === 0 ? stack : { ...stack, locals: Object.fromEntries(locals) };
}
