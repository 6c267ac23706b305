// Reads a rule of Traefik 2. programs/installed/traefik/rule_terms.py does the same on the machines.

import { hash } from "node:crypto";
import { isUnresolved } from "../../machine/unresolved";

/** A lowercase matcher and its argument. */
type Condition = readonly [matcher: string, value: string];

/** One alternative of a rule. A request must meet all of its conditions. */
export type Term = readonly Condition[];

const STRING = /`[^`]*`|"(?:[^"\\]|\\.)*"/g;
const TOKEN = new RegExp(String.raw`&&|\|\||\w+\s*\((?:\s*(?:${STRING.source})\s*,?)+\s*\)|\S`, "g");
const ANY_PATH = /^\/\{\w+:(\(\?:)?\.[*+]\??\)?\}$/;
const ANY_SEGMENT = /^\/\{\w+\}$/;
const MAX_TERMS = 10_000;

/** Undefined if the rule is unreadable. */
export function termsOf(rule: string): Term[] | undefined {
  const tokens: string[] = rule.match(TOKEN) ?? [];
  const terms = readAlternatives(tokens);
  return tokens.length === 0 ? terms : undefined;
}

function readAlternatives(tokens: string[]): Term[] | undefined {
  const terms: Term[] = [];
  let product = readOperand(tokens);
  while (product !== undefined && ["&&", "||"].includes(tokens[0])) {
    const [operator, operand] = [tokens.shift(), readOperand(tokens)];
    if (operand === undefined || terms.length + product.length * operand.length > MAX_TERMS) {
      return undefined;
    }
    if (operator === "&&") {
      product = product.flatMap((left) => operand.map((right) => [...left, ...right]));
    } else {
      terms.push(...product);
      product = operand;
    }
  }
  return product && [...terms, ...product];
}

function readOperand(tokens: string[]): Term[] | undefined {
  const token = tokens.shift() ?? "";
  if (token === "!") {
    const negated = readOperand(tokens);
    // The text itself would double its escapes at each level.
    return negated && [[["not", hash("sha256", JSON.stringify(negated))]]];
  }
  if (token === "(") {
    const terms = readAlternatives(tokens);
    return tokens.shift() === ")" ? terms : undefined;
  }

  const [, name, list] = /^(\w+)\s*\((.*)/s.exec(token) ?? [];
  return name === undefined ? undefined : termsOfMatcher(name.toLowerCase(), list);
}

function termsOfMatcher(matcher: string, list: string): Term[] {
  const values = (list.match(STRING) ?? []).map((each) => each.slice(1, -1));
  const isForPath = ["path", "pathprefix"].includes(matcher);
  if (isForPath && values.some((value) => ANY_PATH.test(value) || (matcher === "pathprefix" && ANY_SEGMENT.test(value)))) {
    return [[["pathprefix", "/"]]];
  }
  // Escapes, patterns, and wildcards are compared only as text. The brace of a token starts no pattern.
  if (values.some((value) => /\\|(?<![$#])\{|^\*$/.test(value))) {
    return [[["pattern", matcher + list]]];
  }
  if (["host", "hostheader", "hostsni"].includes(matcher)) {
    return values.map((value) => [["host", isUnresolved(value) ? value : value.toLowerCase().replace(/\.+$/, "")]]);
  }
  return isForPath ? values.map((value) => [[matcher, value]]) : [[[matcher, values.join()]]];
}

/** Empty if the term is not limited to one host. */
export function hostOf(term: Term): string {
  return new Map(term).get("host") ?? "";
}

/** Whether `wide` certainly matches all requests that `narrow` matches. */
export function covers(wide: Term, narrow: Term): boolean {
  const paths = ["/", ...narrow.flatMap(([matcher, value]) => (["path", "pathprefix"].includes(matcher) ? value : []))];
  return wide.every(
    ([matcher, value]) =>
      narrow.some((each) => each[0] === matcher && each[1] === value) ||
      (matcher === "pathprefix" && paths.some((path) => path.startsWith(value))),
  );
}
