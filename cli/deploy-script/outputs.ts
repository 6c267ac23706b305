import { parseJson } from "../../lib/core/parse-json";
import { columns } from "../terminal/output";

/** An entry in cdktn's list: the ID of an output's construct, and a string or JSON. */
const OUTPUT = /^ +([^"\s].*?) = (\{\n[^]*?\n\}|\[\n[^]*?\n\]|.*)$/gm;

const APPLICATION_URLS = "mesos-constructs-application_urls";
const MAX_ROWS = 15;

/** The addresses of applications and of Jenkins, and the user's own outputs that fit on a line. */
export function addressLines(outputs: readonly string[]): string[] {
  const text = outputs.join("\n");
  const rows = [...text.matchAll(OUTPUT)].flatMap(({ 1: id, 2: value, index }): string[][] => {
    if (id === APPLICATION_URLS) {
      return Object.entries(parseJson<Record<string, string[]>>(value) ?? {}).map(([name, urls]) => [name, urls.join(" ")]);
    }
    if (!value.includes("\n")) {
      return value === "<sensitive>" ? [] : [[id, value]];
    }

    const url = id === "output" ? parseJson<{ url?: unknown }>(value)?.url : undefined;
    const component = text.slice(0, index).trimEnd().split("\n").at(-1) ?? id;
    return typeof url === "string" ? [[component.trim(), url]] : [];
  });

  const more = rows.length > MAX_ROWS ? [`and ${rows.length - MAX_ROWS} more`] : [];
  return rows.length === 0 ? [] : [...columns(rows.slice(0, MAX_ROWS)), ...more];
}
