import { createHash } from "crypto";
import { joinParts, templateParts } from "../../../lib/testing/terraform-template";

/** A parsed expression: a string, a reference, a list, or a call such as `replace(aws_ebs_volume.a.id, "-", "")`. */
type Expression =
  | { readonly text: string }
  | { readonly template: string }
  | { readonly reference: string }
  | { readonly list: readonly Expression[] }
  | { readonly call: string; readonly args: readonly Expression[] };

/** A map is the list of its keys and values. */
type Value = string | readonly string[];

const FUNCTIONS: Readonly<Record<string, (...args: Value[]) => Value>> = {
  replace: (text, search, replacement) => {
    const pattern = /^\/(.+)\/$/.exec(String(search))?.[1];
    return String(text).replaceAll(pattern === undefined ? String(search) : new RegExp(pattern, "g"), String(replacement));
  },
  trimprefix: (text, prefix) => (String(text).startsWith(String(prefix)) ? String(text).slice(prefix.length) : text),
  split: (separator, text) => String(text).split(String(separator)),
  sensitive: (value) => value,
  lookup: (map, key, fallback) => {
    const at = [...map].findIndex((each, index) => index % 2 === 0 && each === key);
    return at < 0 ? fallback : map[at + 1];
  },
  sha256: (text) => createHash("sha256").update(String(text)).digest("hex"),
  reverse: (list) => [...list].reverse(),
  join: (separator, list) => (list as readonly string[]).join(String(separator)),
};

/** Evaluates the subset of Terraform expressions that the library writes into names, addresses, and user data. */
export function evaluate(expression: string, reference: (name: string) => string): string {
  const value = (parsed: Expression): Value => {
    if ("text" in parsed) {
      return parsed.text;
    }
    if ("template" in parsed) {
      return joinParts(templateParts(parsed.template), (inner) => evaluate(inner, reference));
    }
    if ("reference" in parsed) {
      return reference(parsed.reference);
    }
    if ("list" in parsed) {
      return parsed.list.map((item) => String(value(item)));
    }
    const evaluated = FUNCTIONS[parsed.call];
    if (evaluated === undefined) {
      throw new Error(`${parsed.call}() is not known here: ${expression}`);
    }
    return evaluated(...parsed.args.map(value));
  };
  return String(value(parse(expression)));
}

/** The references in a list, such as `[a.id, b.id]`. */
export function listOf(expression: string): string[] {
  const parsed = parse(expression);
  if (!("list" in parsed)) {
    throw new Error(`no list: ${expression}`);
  }
  return parsed.list.map((item) => ("reference" in item ? item.reference : ""));
}

function parse(expression: string): Expression {
  const tokens =
    expression.match(/"\$\{\w+\(.*?\)\}[\w.-]*"|"(?:[^"\\]|\\.)*"|[\w.-]+(?:\[each\.key\][\w.]*)?|[(){}[\],]/g) ?? [];
  let at = 0;
  const until = (end: string): Expression[] => {
    const items: Expression[] = [];
    while (tokens[at] !== end) {
      items.push(next());
      if (tokens[at] === ",") {
        at++;
      }
    }
    at++;
    return items;
  };
  const next = (): Expression => {
    const token = tokens[at++];
    if (token === undefined) {
      throw new Error(`cannot be read: ${expression}`);
    }
    if (token.startsWith('"${')) {
      return { template: token.slice(1, -1) };
    }
    if (token.startsWith('"')) {
      return { text: JSON.parse(token) as string };
    }
    if (token === "[" || token === "{") {
      return { list: until(token === "[" ? "]" : "}") };
    }
    if (token === "(") {
      return until(")")[0];
    }
    if (tokens[at] === "(") {
      at++;
      return { call: token, args: until(")") };
    }
    return { reference: token };
  };
  return next();
}
