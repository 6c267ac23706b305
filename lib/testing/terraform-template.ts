import { scanTemplate } from "../contracts/stack/template-syntax";
import { ESCAPES } from "../machine/files/reference-escapes";

/** A part of a Terraform template: text, or the expression between `${` and `}`. */
export type TemplatePart = { readonly literal: string } | { readonly expression: string };

/** Splits a template. Escapes (`$${`, `%%{`) and constant expressions (`${"$"}`) become text. */
export function templateParts(template: string): TemplatePart[] {
  return partsAt(template, { depth: 0, end: template.length }, (text) => text);
}

/** Returns the parts of the template in a call such as `${base64gzip("...")}`, and `undefined` for other expressions. */
export function argumentParts(functionName: string, template: string): TemplatePart[] | undefined {
  const call = `\${${functionName}("`;
  if (!template.startsWith(call) || !template.endsWith('")}')) {
    return undefined;
  }
  // The argument is inside of an expression and a quoted string.
  return partsAt(template, { depth: 2, end: template.length - '")}'.length }, unquote);
}

/** The constants at one depth, each with the code that follows it. The last part stops at `end`. */
function partsAt(template: string, range: { depth: number; end: number }, decode: (text: string) => string): TemplatePart[] {
  const constants = scanTemplate(template).constants.filter(({ depth }) => depth === range.depth);
  return constants.flatMap(({ start, end }, index) => {
    const text = { literal: withoutEscapes(decode(template.slice(start, end))) };
    const code = template.slice(end, constants[index + 1]?.start ?? range.end);
    // A directive or an unfinished expression stays as it is.
    const expression = /^\$\{(.*)\}$/s.exec(code)?.[1];
    return code === "" ? [text] : [text, expression === undefined ? { literal: code } : constant(expression)];
  });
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
  return text === undefined || /(?<!\$)\$\{/.test(text) ? { expression } : { literal: withoutEscapes(unquote(text)) };
}

/** The library writes only escapes that Terraform shares with JSON. */
function unquote(text: string): string {
  return JSON.parse(`"${text}"`) as string;
}

function withoutEscapes(text: string): string {
  return text.replace(/([$%])\1\{/g, "$1{");
}
