import coerce from "semver/functions/coerce";
import satisfies from "semver/functions/satisfies";
import { ConfigurationError, Remedy } from "../core/errors";
import { isWholeListToken } from "../core/tokens";
import { isUnresolved } from "../machine/unresolved";

/** The values that a property accepts. `value-types.ts` has those that several constructs use. */
export interface ValueType {
  /** Ends the sentence "<property> must be ...". */
  readonly description: string;
  /** A valid value, as users write it. */
  readonly example: string | number;
  /** Whether Terraform references are checked like text, because the library itself reads the value. */
  readonly isLiteral?: boolean;
  /** The texts for a value from a JSON file, if they differ. */
  readonly inJson?: Pick<ValueType, "description" | "example">;
  /** For code that handles the error. */
  readonly remedy?: Remedy;
  accepts(value: unknown): boolean;
}

/**
 * Throws an error if a property has an invalid value. `undefined` passes, and so do Terraform
 * references, unless the type is `literal`. The items of a list are checked one by one.
 *
 * @param properties values by the name that users know, such as `{ mtu }` or `{ "metrics.port": port }`
 */
export function checkValue(path: string, properties: Readonly<Record<string, unknown>>, type: ValueType): void {
  for (const [name, value] of Object.entries(properties)) {
    if (Array.isArray(value)) {
      const items = type.isLiteral !== true && isWholeListToken(value) ? [] : value;
      checkValue(path, Object.fromEntries(items.map((item, index) => [`${name}[${index}]`, item])), type);
    } else if (value !== undefined && (type.isLiteral === true || !isUnresolved(value)) && !type.accepts(value)) {
      const { inJson, remedy } = type;
      throw new ConfigurationError(path, {
        ...textsOf(name, type),
        properties: [name],
        got: value,
        inJson: inJson && textsOf(name, inJson),
        remedy,
      });
    }
  }
}

function textsOf(name: string, { description, example }: Pick<ValueType, "description" | "example">) {
  return { what: `${name} must be ${description}`, fix: `use a value such as ${example}` };
}

/** Throws an error if an item occurs twice in a list, or with `keyOf`, if two items have the same key. */
export function checkUnique<Item>(path: string, property: string, items: readonly Item[], keyOf?: (item: Item) => unknown): void {
  const values: readonly unknown[] = keyOf === undefined ? items : items.map(keyOf);
  const duplicate = values.find((value, index) => values.indexOf(value) < index);
  if (duplicate !== undefined) {
    throw new ConfigurationError(path, {
      what: `${property} must be unique`,
      properties: [property],
      got: duplicate,
      fix: "rename or remove one of them",
    });
  }
}

/** Throws an error if a property is set that requires other versions of a program. `range` is a semver range. */
export function checkVersion(
  path: string,
  properties: Readonly<Record<string, unknown>>,
  program: string,
  version: string,
  range: string,
  fix = "remove it, or use a supported version",
): void {
  const name = Object.keys(properties).find((property) => properties[property] !== undefined);
  if (name !== undefined && !satisfies(coerce(version) ?? "", range)) {
    throw new ConfigurationError(path, { what: `${name} requires ${program} ${range}`, properties: [name], got: version, fix });
  }
}

/** The error for a property that has no effect without something else. */
export function requires(path: string, name: string, needed: string, remedy?: Remedy): ConfigurationError {
  return new ConfigurationError(path, { what: `${name} requires ${needed}`, fix: `add it, or remove ${name}`, remedy });
}

/** The error for two properties that exclude each other. */
export function conflicts(path: string, name: string, other: string): ConfigurationError {
  return new ConfigurationError(path, {
    what: `${name} cannot be combined with ${other}`,
    properties: [name, other],
    fix: "remove one of them",
  });
}
