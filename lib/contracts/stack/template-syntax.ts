/** What matters in each context of a template. Escapes match as a whole, so that they stay in their text. */
const IN_TEXT = /\$\$\{|%%\{|[$%]\{/g;
const IN_QUOTES = new RegExp(String.raw`\\[\\"]|"|${IN_TEXT.source}`, "g");
const IN_EXPRESSION = /["{}~#]|<<|\/[/*]/g;

/** Strip markers change the text beside them. Comments and heredocs can have unbalanced quotes and braces. */
const UNSUPPORTED = ["~", "#", "//", "/*", "<<"];

/** A range of a Terraform template without expressions: at its top level, or in a quoted string, which has more escapes. */
export interface Constant {
  readonly start: number;
  readonly end: number;
  readonly isQuoted: boolean;
  /** The number of expressions, braces, and quoted strings around it. */
  readonly depth: number;
}

/** Escapes text for a quoted string of Terraform, which lacks JSON's `\b` and `\f`. */
export function quoteLiteral(text: string): string {
  const escapes: Readonly<Record<string, string>> = { "\\b": "\\u0008", "\\f": "\\u000c" };
  const quoted = JSON.stringify(text).slice(1, -1);
  return /[\b\f]/.test(text) ? quoted.replace(/\\./g, (escape) => escapes[escape] ?? escape) : quoted;
}

/** Terraform needs quadratic time to parse a text with many lines: 40 seconds for 1 MB. This expression between its parts prevents that. */
export const PART_SEPARATOR = '${""}';

export function shortParts(text: string): string[] {
  return text.match(/(?:[^\n]*\n){1,100}|[^\n]+$/g) ?? [];
}

export function inOnePart(template: string): string {
  return template.replaceAll(`\n${PART_SEPARATOR}`, "\n");
}

/** Converts the expressions of a template, but not its text or its quoted strings. A template with unsupported syntax stays as it is. */
export function mapExpressions(template: string, convert: (code: string) => string): string {
  let result = "";
  let copied = 0;
  for (const { start, end } of constantsOf(template)) {
    result += convert(template.slice(copied, start)) + template.slice(start, end);
    copied = end;
  }
  return result + template.slice(copied);
}

/** Empty if the template is malformed, or has syntax that only a user's override can contain. */
export function constantsOf(template: string): Constant[] {
  const { constants, isExact } = scanTemplate(template);
  return isExact ? constants : [];
}

/** Finds the constants of any template. They are only a guess if it is malformed, or has unsupported syntax. */
export function scanTemplate(template: string): { readonly constants: Constant[]; readonly isExact: boolean } {
  const constants: Constant[] = [];
  let isExact = true;
  const contexts = [IN_TEXT];
  let start = 0;
  let position = 0;

  for (;;) {
    const depth = contexts.length - 1;
    const context = contexts[depth];
    context.lastIndex = position;
    const match = context.exec(template);
    if (match === null) {
      return depth === 0
        ? { constants: [...constants, { start, end: template.length, isQuoted: false, depth }], isExact }
        : { constants, isExact: false };
    }

    const [token] = match;
    position = context.lastIndex;
    isExact &&= !UNSUPPORTED.includes(token);
    if (!["${", "%{", "{", "}", '"'].includes(token)) {
      continue;
    }

    const isQuoted = context === IN_QUOTES;
    if (context !== IN_EXPRESSION) {
      constants.push({ start, end: match.index, isQuoted, depth });
    }
    start = position;

    if (token === (isQuoted ? '"' : "}")) {
      contexts.pop();
    } else {
      contexts.push(token === '"' ? IN_QUOTES : IN_EXPRESSION);
    }
  }
}
