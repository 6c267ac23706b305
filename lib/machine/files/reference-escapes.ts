import { TOKEN } from "../../core/tokens";

/** How each format writes special characters. Terraform applies these replacements, in this order, to the value of a reference. */
export const ESCAPES = {
  /** Also for double quotes in TOML and YAML. */
  json: [
    ["\\", "\\\\"],
    ['"', '\\"'],
    ["\n", "\\n"],
    ["\r", "\\r"],
    ["\t", "\\t"],
  ],
  xml: [
    ["&", "&amp;"],
    ["<", "&lt;"],
    [">", "&gt;"],
    ['"', "&quot;"],
  ],
  javaProperties: [
    ["\\", "\\\\"],
    ["\n", "\\u000a"],
  ],
  doubleQuotes: [...'\\"$`'].map((character) => [character, `\\${character}`]),
  singleQuotes: [["'", "'\\''"]],
  /** The content of a file in a cloud-config. */
  fileBlock: [["\n", "\n    "]],
  jinja: [["{", "{{'{'}}"]],
} as const;

type Format = keyof typeof ESCAPES;

/**
 * Marks the references in text, so that Terraform escapes their values as the library escapes literal text. cdktf does not know marked
 * references, so the text must pass through `terraform/template.ts`.
 */
export function escapeReferences(text: string, format: Format): string {
  return text.replace(TOKEN, (token) => `${token.slice(0, -"]}".length)}|${format}]}`);
}

/** Splits a marked reference into cdktf's token and the replacements for its value. */
export function escapesOf(marked: string): { token: string; replacements: ReadonlyArray<readonly string[]> } {
  const [start, ...formats] = marked.slice(0, -"]}".length).split("|");
  return { token: `${start}]}`, replacements: formats.flatMap((format) => [...ESCAPES[format as Format]]) };
}

/** JSON for a file on a machine. */
export function jsonText(value: unknown, indent?: number): string {
  return escapeReferences(JSON.stringify(value, undefined, indent), "json");
}
