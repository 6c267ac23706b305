// Writes common values exactly as the package `yaml` does, but much faster. Each function returns `undefined` for the other values.

/** Printable ASCII, and the characters around placeholders. */
const ONE_LINE = /^[ -~\uE000\uE001]+$/;

/** An octal mode, or text with characters that YAML would read as syntax. */
const NEEDS_QUOTES = /^0[0-7]+$|^[ ,[\]{}#&*!|>'"%@`]|: | #|[ :]$/;

/** Text that YAML 1.1 cannot read as a boolean, null, number, or date. */
const CERTAINLY_TEXT = /^(?!(y|n|yes|no|on|off|true|false|null|-?e[-+]?\d+)$)(-?[a-z]|[/\uE000])/i;

/** A block cannot contain these characters. */
// eslint-disable-next-line no-control-regex -- finds control characters
const NEEDS_ESCAPES = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\ud800-\udfff]/;

/** Text on one line, in quotes if it needs them. */
export function yamlLine(text: string, isInBrackets = false): string | undefined {
  if (!ONE_LINE.test(text)) {
    return undefined;
  }
  if (NEEDS_QUOTES.test(text) || (isInBrackets && /[[\]{},]/.test(text))) {
    return text.includes('"') && !text.includes("'") ? `'${text}'` : JSON.stringify(text);
  }
  return CERTAINLY_TEXT.test(text) ? text : undefined;
}

/** Text as a literal block, unless spaces or empty lines surround it. */
export function yamlBlock(text: string, indent: string): string | undefined {
  const lines = text.endsWith("\n") ? text.slice(0, -1) : text;
  if (lines === "" || lines.trim() !== lines || NEEDS_ESCAPES.test(lines)) {
    return undefined;
  }
  return `${lines === text ? "|-" : "|"}\n${indent}${lines.replace(/\n+/g, `$&${indent}`)}`;
}
