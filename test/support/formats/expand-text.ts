import { endOfIndented } from "../../../lib/testing/printing/line-changes";
import { blocksOf, TextBlock } from "../../../lib/testing/printing/text-blocks";
import { renaming } from "../../../lib/testing/renaming";

const withDescendants = (block: TextBlock): TextBlock[] => [block, ...block.children.flatMap(withDescendants)];

/** Restores `text` from `compactText` alone, as its legend tells a reader to. */
export function expandText(compact: string): string {
  const all = compact.split("\n");
  const input = all.slice(all.indexOf("") + 1);
  const lines: string[] = [];
  const blocks = new Map<string, TextBlock>();
  for (let index = 0; index < input.length;) {
    const line = input[index++];
    if (!line.startsWith("~ ")) {
      lines.push(...(line.startsWith("\\") ? [line.slice(1)] : separated(line)));
      continue;
    }
    const changes: string[] = [];
    while (/^~ [^a-z]/.test(input[index] ?? "")) {
      changes.push(input[index++].slice(2));
    }
    const [name, modelName] = line.slice(2).split(/ is like (.*)/s);
    const model =
      blocks.get(modelName) ??
      blocksOf(lines)
        .flatMap(withDescendants)
        .find((block) => block.name === modelName);
    if (model === undefined) {
      throw new Error(`no block has the name ${modelName}`);
    }
    blocks.set(modelName, model);
    lines.push(...changed(lines.slice(model.start, model.end), renaming(modelName, name), changes));
  }
  return lines.join("\n");
}

function separated(line: string): string[] {
  const indent = " ".repeat(Math.max(0, line.search(/[^ ]/)));
  const [heading, below] = line.split(/ → (.*)/s);
  const neighbors = heading.split(" · ").map((part, index) => (index === 0 ? part : `${indent}${part}`));
  if (below === undefined) {
    return neighbors;
  }
  const [inner, bracket] = heading.endsWith("[") ? below.split(/ (\],?)$/) : [below];
  return [...neighbors, ...separated(`${indent}  ${inner}`), ...(bracket === undefined ? [] : [`${indent}${bracket}`])];
}

function changed(model: readonly string[], rename: (line: string) => string, changes: readonly string[]): string[] {
  const renamed = model.map(rename);
  const result: string[] = [];
  let cursor = 0;
  for (const change of changes) {
    const [mark, line] = [change.slice(0, 2), change.slice(2)];
    if (mark !== "+ ") {
      const [key] = /^.*?(: |=)/s.exec(line) ?? [line];
      const fits = (other: string) => (mark === "! " ? other.startsWith(key) : other === line);
      const place = (mark === "= " ? model : renamed).findIndex((other, index) => index >= cursor && fits(other));
      if (place < 0) {
        throw new Error(`no line fits ${change}`);
      }
      result.push(...renamed.slice(cursor, place));
      cursor = mark === "--" ? endOfIndented(renamed, place) : place + 1;
    }
    result.push(...(mark.startsWith("-") ? [] : [line]));
  }
  return [...result, ...renamed.slice(cursor)];
}
