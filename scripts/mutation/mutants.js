/** What the mutants of all languages share: their IDs, and the choice of a sample. */
const { createHash } = require("node:crypto");
const { existsSync, mkdirSync, readFileSync, writeFileSync } = require("node:fs");
const { basename, dirname, join } = require("node:path");
const { WORK } = require("../embedded-aws/folders");

/**
 * `id` stays the same if other lines change or the file moves. `key` is the name of the switch.
 *
 * @typedef {{ id: string, key: string, file: string, line: number, original: string, replacement: string }} Mutant
 * @typedef {{ name: string, content: string }} Source
 */

/** @type {(value: unknown) => string} */
const digest = (value) => createHash("sha256").update(JSON.stringify(value)).digest("hex").slice(0, 10);

/** @type {<T>(inputs: unknown, compute: () => T | Promise<T>) => Promise<T>} Stores the result for later runs. */
async function cached(inputs, compute) {
  const cache = join(WORK, "mutants/found", `${digest(inputs)}.json`);
  if (!existsSync(cache)) {
    const result = await compute();
    mkdirSync(dirname(cache), { recursive: true });
    writeFileSync(cache, JSON.stringify(result));
  }
  return JSON.parse(readFileSync(cache, "utf8"));
}

/** @type {(found: object[], sources: Source[]) => Mutant[]} `found` has the format of Stryker's instrumenter. */
function withIds(found, sources) {
  const linesOf = new Map(sources.map(({ name, content }) => [name, content.split("\n")]));
  const oneLine = (text) => text.replace(/\s+/g, " ");
  const occurrences = new Map();

  return found.map(({ id: key, fileName: file, location: { start, end }, replacement }) => {
    const lines = linesOf.get(file).slice(start.line, end.line + 1);
    const text = lines.with(-1, lines.at(-1).slice(0, end.column)).join("\n");
    const change = { original: oneLine(text.slice(start.column)), replacement: oneLine(replacement) };

    const identity = digest([basename(file), lines[0].trim(), change]);
    occurrences.set(identity, (occurrences.get(identity) ?? 0) + 1);
    return { id: digest([identity, occurrences.get(identity)]), key, file, line: start.line + 1, ...change };
  });
}

/** @type {(mutants: Mutant[], seed: string, count: number) => Mutant[]} A larger sample starts with the smaller one. */
function sampleOf(mutants, seed, count) {
  return mutants
    .map((mutant) => ({ mutant, rank: parseInt(digest([seed, mutant.id]), 16) }))
    .sort((a, b) => a.rank - b.rank)
    .slice(0, count)
    .map(({ mutant }) => mutant);
}

module.exports = { cached, digest, sampleOf, withIds };
