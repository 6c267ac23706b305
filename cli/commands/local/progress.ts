import { stripVTControlCharacters } from "node:util";

/** A line about a resource: its address, its construct path, its index, whether a provisioner printed it, and the text. */
const RESOURCE_LINE = /(?:^|\s)([\w.-]+) \((.+?)\)(\[.*?\])?( \(\w+-exec\))?: (.*)/;

/** Terraform's own lines in a provisioner's output. The details of a connection are indented. */
const NOISE = /^(\s|$|(local-exec: )?Executing:|Connecting to|Connected!|\(output suppressed)/;

const SHOWN_LINES = 3;
const SHOWN_CHARACTERS = 400;

interface Resource {
  readonly path: string;
  /** Its different lines of output, with the latest last. */
  readonly output: readonly string[];
}

/** Describes the log of a running deployment: its finished resources, one unfinished resource, and the reason why that waits. */
export function progressOf(log: string, seconds: number): string {
  const text = stripVTControlCharacters(log);
  const done = text.match(/: (Creation|Modifications) complete/g)?.length;
  const unfinished = unfinishedIn(text);
  const awaited = unfinished.filter(({ output }) => output.length > 0).at(-1) ?? unfinished.at(-1);

  return [
    `${done ? `: ${done} resources are done` : ""}${awaited ? `, waiting for ${awaited.path}` : ""} (${seconds} s)`,
    ...(awaited?.output ?? []).slice(-SHOWN_LINES).map((line) => `  ${line.slice(0, SHOWN_CHARACTERS)}`),
  ].join("\n");
}

/** The resource that the log mentions last is at the end. */
function unfinishedIn(log: string): Resource[] {
  const resources = new Map<string, Resource>();
  for (const line of log.split("\n")) {
    const [, address, path, index = "", isOutput, text = ""] = RESOURCE_LINE.exec(line) ?? [];
    const key = address + index;
    const output = resources.get(key)?.output ?? [];

    if (isOutput && !NOISE.test(text)) {
      // Reminders repeat an earlier line, and must not displace the cause.
      const reason = text.replace("still waiting: ", "");
      resources.set(key, { path, output: [...output.filter((each) => each !== reason), reason] });
    } else if (/^Still (creating|modifying|destroying)/.test(text)) {
      resources.delete(key);
      resources.set(key, { path, output });
    } else if (/^(Creation|Modifications|Destruction) complete/.test(text)) {
      resources.delete(key);
    }
  }
  return [...resources.values()];
}
