import { ErrorDetails } from "../../core/errors";
import { suggest } from "../../core/suggest";
import { isUnresolved } from "../../machine/unresolved";
import { KEEP_VALUE } from "../../workloads/definitions/kept-values";

/** The values that an option of Traefik 2 accepts. */
export interface ValueType {
  readonly expected: string;
  /** Whether messages must omit the value. */
  readonly isSecret?: boolean;
  accepts(value: string): boolean;
}

/**
 * A section of Traefik 2's options, by lowercase name. `*` stands for a name that the user chooses, `**` for any options, and an empty name for
 * the value of the section itself.
 */
export type Schema = { readonly [name: string]: Schema | ValueType };

export const matching = (pattern: RegExp, expected: string): ValueType => ({ expected, accepts: (value) => pattern.test(value) });

export const TEXT = matching(/^/, "text");
export const BOOLEAN = matching(/^([01tfTF]|true|false|True|False|TRUE|FALSE)$/, "true or false");
export const INTEGER = matching(/^\d{1,18}$/, "a whole number");
export const DURATION = matching(/^(\d{1,9}|((\d+\.?\d*|\.\d+)(ns|us|\u00b5s|ms|s|m|h))+)$/, "a duration such as 90s");

/** A section that the value `true` turns on with its defaults. */
export const SWITCH = { "": matching(/^(true|false)$/i, "true or false") };

export function listOf(type: ValueType): ValueType {
  return { expected: `${type.expected}, or several with commas`, accepts: (value) => items(value).every(type.accepts) };
}

export function items(list: string): string[] {
  return list.split(",").map((item) => item.trim());
}

/** Whether synthesis cannot read a value, because it is known only after apply, or stays in Marathon. */
export function isUnknown(value: string | undefined): boolean {
  return value === KEEP_VALUE || isUnresolved(value);
}

/** Options of one type. */
export function all(type: Schema | ValueType, names: string): Schema {
  return Object.fromEntries(names.split(" ").map((name) => [name, type]));
}

/** Says why Traefik cannot read an option, such as `http.routers.web.rule`. Traefik ignores the case of option names. */
export function optionFault(schema: Schema, name: string, value: string): Omit<ErrorDetails, "got"> | undefined {
  const parts = name.split(".");
  let current: Schema | ValueType = schema;
  for (const [index, part] of parts.entries()) {
    const section: Schema = isValue(current) ? {} : current;
    if ("**" in section) {
      return undefined;
    }
    const key = part.toLowerCase().replace(/\[\d+\]$/, "[]");
    const next = part === "" ? undefined : Object.hasOwn(section, key) ? section[key] : section["*"];
    if (next === undefined) {
      const similar = suggest(key, namesIn(section));
      const fix = similar === undefined ? "correct it; names that you choose must not contain a dot" : `did you mean ${similar}?`;
      return { what: `${parts.slice(0, index).join(".") || "Traefik"} has no option ${part || "without a name"}`, fix };
    }
    current = next;
  }
  const type = isValue(current) ? current : (current[""] as ValueType | undefined);
  if (type === undefined) {
    const [example = "<name>"] = namesIn(current as Schema);
    return "**" in current ? undefined : { what: "it names a whole section", fix: `add an option, such as ${example}` };
  }
  if (isUnknown(value) || type.accepts(value)) {
    return undefined;
  }
  const fix =
    type.isSecret === true
      ? "look for an empty item, a line break, or a missing or extra colon"
      : `replace ${JSON.stringify(value)}`;
  return { what: `its value must be ${type.expected}`, fix };
}

function isValue(node: Schema | ValueType): node is ValueType {
  return typeof node.accepts === "function";
}

function namesIn(section: Schema): string[] {
  return Object.keys(section).filter((name) => /^\w/.test(name));
}
