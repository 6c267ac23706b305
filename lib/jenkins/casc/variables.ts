/** Stands for text that only the machine knows. */
export const UNKNOWN = "\0";

/** Returns the value of a variable, or of a name such as `readFile:/etc/motd`. */
export type Lookup = (name: string) => string | undefined;

export interface Substitution {
  /** Contains `UNKNOWN` for each unknown or missing value. */
  readonly text: string;
  /** The names without a value. */
  readonly missing: readonly string[];
  /** Names without a value that Jenkins does not notice, because it encodes their placeholders. */
  readonly encoded: readonly string[];
}

export const READ_FILE = /^(?:read)?file(?:base64)?:/i;

const PLACEHOLDER = /(?<!\^)\$\{((?:(?!\$\{)[^}])*)\}/g;

/** Replaces `${...}` as the plugin does: from the inside out, and again in each value. */
export function substitute(source: string, lookup: Lookup): Substitution {
  const encoded: string[] = [];

  function valueOf(name: string): string | undefined {
    const [, helper = "", argument = ""] = /^(\w+):(.*)$/s.exec(name) ?? [];
    switch (helper.toLowerCase()) {
      case "trim":
        return argument.trimEnd();
      case "base64":
        encoded.push(...namesIn(argument));
        return UNKNOWN;
      case "decodebase64":
      case "json":
        return namesIn(argument).length > 0 ? argument : UNKNOWN;
      case "sysprop":
        return lookup(argument) ?? UNKNOWN;
      default:
        return name.includes(UNKNOWN) ? UNKNOWN : lookup(name);
    }
  }

  function resolve(expression: string, outer: readonly string[]): string {
    const [name, ...fallback] = expression.split(":-");
    const value = outer.includes(name) ? undefined : valueOf(name);
    if (value !== undefined) {
      return expand(value, [...outer, name]);
    }
    return fallback.length > 0 ? fallback.join(":-") : `\${${expression}}`;
  }

  function expand(text: string, outer: readonly string[]): string {
    // The text before each placeholder that is still open.
    const open: string[] = [];
    let current = "";
    for (const part of text.split(/(\^?\$\{|\})/)) {
      if (part === "${" || (part === "^${" && open.length > 0)) {
        open.push(current + part.slice(0, -2));
        current = "";
      } else if (part === "}" && open.length > 0) {
        const before = open.pop() ?? "";
        current = before + (before.endsWith("^") ? `\${${current}}` : resolve(current, outer));
      } else {
        current += part;
      }
    }
    return [...open, current].join("${");
  }

  const expanded = expand(source, []);
  return { text: expanded.replace(PLACEHOLDER, UNKNOWN).replaceAll("^${", "${"), missing: namesIn(expanded), encoded };
}

function namesIn(text: string): string[] {
  return Array.from(text.matchAll(PLACEHOLDER), ([, name]) => name);
}
