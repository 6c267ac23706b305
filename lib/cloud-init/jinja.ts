import { TOKEN } from "../core/tokens";
import { escapeReferences, ESCAPES } from "../machine/files/reference-escapes";

export const JINJA_HEADER = "## template: jinja\n";

export const [[, LITERAL_BRACE]] = ESCAPES.jinja;

/** Braces that begin Jinja's syntax, or could with the value after them. */
const SYNTAX = /\{(?=[{%#\uE000]|$)/g;

/** Turns a cloud-config into a template that cloud-init renders at boot. Only placeholders can then be Jinja, and all other text stays as it is. */
export function asJinjaTemplate(cloudConfig: string): string {
  const parts = cloudConfig
    .split(TOKEN)
    .map((part, index) => (index % 2 === 1 ? escapeReferences(part, "jinja") : part.replace(SYNTAX, LITERAL_BRACE)));
  return JINJA_HEADER + parts.join("");
}
