import { ESCAPES } from "../machine/files/reference-escapes";

/** A part of a Terraform template: text, or the expression between `${` and `}`. */
export type TemplatePart = { readonly literal: string } | { readonly expression: string };

/** Splits a template. Escapes (`$${`, `%%{`) and constant expressions (`${"$"}`) become text. */
export function templateParts(template: string): TemplatePart[] {
  const start = /(\$\$|%%|\$)\{/g;
  const parts: TemplatePart[] = [];
  let at = 0;
  for (let found = start.exec(template); found !== null; found = start.exec(template)) {
    parts.push({ literal: template.slice(at, found.index) });
    if (found[1] === "$") {
      const end = endOfExpression(template, start.lastIndex);
      parts.push(constant(template.slice(start.lastIndex, end)));
      start.lastIndex = end + 1;
    } else {
      parts.push({ literal: found[0].slice(1) });
    }
    at = start.lastIndex;
  }
  return [...parts, { literal: template.slice(at) }];
}

/** Returns the parts of the template in a call such as `${base64gzip("...")}`, and `undefined` for other expressions. */
export function argumentParts(functionName: string, template: string): TemplatePart[] | undefined {
  const call = `\${${functionName}("`;
  if (!template.startsWith(call) || !template.endsWith('")}')) {
    return undefined;
  }
  const inner = template.slice(call.length, -'")}'.length);
  return templateParts(inner).map((part) => ("literal" in part ? { literal: unquote(part.literal) } : part));
}

/** Joins the parts of a template. `show` returns the text for an expression. */
export function joinParts(parts: readonly TemplatePart[], show: (expression: string) => string): string {
  return parts.map((part) => ("literal" in part ? part.literal : show(part.expression))).join("");
}

const ESCAPE = /^replace\((.*), ("(?:[^"\\]|\\.)+"), ("(?:[^"\\]|\\.)+")\)$/s;
const KNOWN_ESCAPES = new Set(Object.values(ESCAPES).flatMap((pairs) => pairs.map((pair) => JSON.stringify(pair))));

function constant(expression: string): TemplatePart {
  // Readers want to see the reference, and not the calls that escape its value.
  const [, inner, from, to] = ESCAPE.exec(expression) ?? [];
  if (KNOWN_ESCAPES.has(`[${from},${to}]`)) {
    const part = constant(inner);
    return "literal" in part ? { literal: part.literal.split(JSON.parse(from)).join(JSON.parse(to)) } : part;
  }
  const text = /^"((?:[^"\\]|\\.)*)"$/.exec(expression)?.[1];
  return text === undefined || /(?<!\$)\$\{/.test(text)
    ? { expression }
    : { literal: unquote(text).replace(/([$%])\1\{/g, "$1{") };
}

/** The library writes only escapes that Terraform shares with JSON. */
function unquote(text: string): string {
  return JSON.parse(`"${text}"`) as string;
}

/** Returns the index of the `}` that ends an expression. */
function endOfExpression(text: string, start: number): number {
  let depth = 0;
  for (let at = start; at < text.length; at++) {
    if (text[at] === '"') {
      at = endOfString(text, at + 1);
    } else if (text[at] === "{") {
      depth++;
    } else if (text[at] === "}" && depth-- === 0) {
      return at;
    }
  }
  return text.length;
}

function endOfString(text: string, start: number): number {
  for (let at = start; at < text.length; at++) {
    if (text[at] === "\\") {
      at++;
    } else if (text[at] === '"') {
      return at;
    } else if (text.startsWith("$${", at)) {
      at += 2;
    } else if (text.startsWith("${", at)) {
      at = endOfExpression(text, at + 2);
    }
  }
  return text.length;
}
