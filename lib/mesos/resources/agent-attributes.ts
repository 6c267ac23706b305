import { checkUnique, checkValue, ValueType } from "../../settings/check-value";
import { literal, text } from "../../settings/value-types";
import { parseRanges } from "./resource-parser";

/** An attribute of an agent. Mesos reads it from a file with its name in the directory `attributes`. */
export interface AgentAttribute {
  readonly name: string;
  readonly value: string;
}

const NAME = literal(
  text(
    /^[^\s\p{Cc};:/.][^\s\p{Cc};:/]*$/u,
    "text without spaces, colons, semicolons, and slashes, and without a dot at the start",
    "disk",
  ),
);

/** Mesos drops spaces, splits at semicolons and line breaks, and aborts on other values. */
const VALUE: ValueType = {
  description:
    'text without spaces, semicolons, braces, and unbalanced parentheses, a number in quotes, or ranges such as "[1-3,7-9]"',
  example: "ssd",
  accepts: (value) =>
    typeof value === "string" &&
    /^[^\s\p{Cc};{}]+$/u.test(value) &&
    isBalanced(value) &&
    (!/[[\]]/.test(value) || parseRanges(value)?.every(({ begin, end }) => begin <= end) === true),
};

function isBalanced(value: string): boolean {
  let open = 0;
  return [...value].every((character) => (open += character === "(" ? 1 : character === ")" ? -1 : 0) >= 0) && open === 0;
}

/** Checks attributes, and sorts them by name. */
export function resolveAttributes(
  path: string,
  attributes: Readonly<Record<string, string>> = {},
): ReadonlyArray<AgentAttribute> {
  const names = Object.keys(attributes).sort();
  for (const name of names) {
    checkValue(path, { "the name of an attribute": name }, NAME);
    checkValue(path, { [`attributes.${name}`]: attributes[name] }, VALUE);
  }
  return names.map((name) => ({ name, value: attributes[name] }));
}

/** Reads the flag of a running agent, whose values need no check. */
export function parseAttributes(path: string, flag: string): AgentAttribute[] {
  const items = flag.split(/[;\n]/).filter((item) => item.trim() !== "");
  const attributes = items.map((item) => ({ name: item.split(":")[0], value: item.slice(item.indexOf(":") + 1) }));
  const names = attributes.map(({ name }) => name);
  checkValue(path, { "the name of an attribute": names }, NAME);
  checkUnique(path, "the name of each attribute", names);
  return attributes;
}
