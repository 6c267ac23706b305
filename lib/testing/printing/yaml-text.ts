import { stringify } from "yaml";

/** Sorted YAML with one value in each line. */
export function yamlText(value: unknown): string {
  return stringify(value, { sortMapEntries: true, lineWidth: 0, aliasDuplicateObjects: false });
}

/** The object or list in a JSON text, such as a policy. Other text stays as it is. */
export function parsedJson(text: string): unknown {
  try {
    // The quotes in an expression are not escaped.
    return /^[[{]/.test(text) ? JSON.parse(text.replace(/(?<=\$\{)[^{}\n]*(?=\})/g, escapeQuotes)) : text;
  } catch {
    return text;
  }
}

function escapeQuotes(expression: string): string {
  return expression.replace(/(?<!\\)"/g, '\\"');
}

/** A copy of a block without some of its arguments. */
export function without(block: object, names: readonly string[]): Record<string, unknown> {
  return Object.fromEntries(Object.entries(block).filter(([name]) => !names.includes(name)));
}

/** Texts by name, each below its name. */
export function namedTexts(texts: Readonly<Record<string, string>>): string {
  return Object.entries(texts)
    .map(([name, text]) => `${name}:\n${text.replace(/^(?=.)/gm, "  ")}`)
    .join("");
}
