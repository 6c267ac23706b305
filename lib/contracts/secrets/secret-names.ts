// The names that mean "secret". Their one list is in `programs/shared/hiding.py`, because machines need it too.
import { readFileSync } from "fs";
import { join } from "path";
import { PROGRAMS } from "../../bundler/program";

/** Encoded data can look like a long name. */
const MAX_NAME = 100;

const patternCache = new Map<string, RegExp>();

/** Reads a constant of the form `NAME = re.compile(...)`, which has one raw string on each line. */
function pattern(name: "SECRET_WORD" | "DESCRIBING_WORD" | "SECRET_PART"): RegExp {
  const known = patternCache.get(name);
  if (known !== undefined) {
    return known;
  }
  const source = readFileSync(join(PROGRAMS, "shared", "hiding.py"), "utf8");
  const strings = new RegExp(String.raw`^${name} = re\.compile\(((?:\s+r".*")+)\s+\)`, "m").exec(source)?.[1];
  if (strings === undefined) {
    throw new Error(`programs/shared/hiding.py must define ${name} with one raw string on each line`);
  }
  const found = new RegExp(strings.replace(/\s+r"(.*)"/g, "$1"));
  patternCache.set(name, found);
  return found;
}

/** Turns `-Dsentry.dsn` and `sentryDsn` into `sentry_dsn`. */
function wordsOf(name: string): string {
  return name
    .slice(-MAX_NAME)
    .replace(/^-D/, "")
    .replace(/([a-z])([A-Z])/g, "$1_$2")
    .replace(/[\W_]+/g, "_")
    .replace(/^_|_$/g, "")
    .toLowerCase();
}

/** Whether the value of this name is a secret. That excludes names such as `PASSWORD_FILE`, which only describe one. */
export function namesPassword(name: string): boolean {
  const words = wordsOf(name);
  return name === "KEY" || (pattern("SECRET_WORD").test(words) && !pattern("DESCRIBING_WORD").test(words));
}

/** Whether a name contains a word such as `token`, whatever surrounds it. */
export function hasSecretPart(name: string): boolean {
  return pattern("SECRET_PART").test(name.toLowerCase());
}

/** The wider rule for text that is only printed, and loses little if too much is hidden. */
export function mayNamePassword(name: string): boolean {
  return namesPassword(name) || hasSecretPart(name);
}
