/**
 * Turns a mutant on, and counts how often code passes each switch. Programs that a test starts, such as the bundled command,
 * take part through two files, because they do not always inherit the environment.
 */
const { appendFileSync, readFileSync, writeFileSync } = require("node:fs");
const { join } = require("node:path");

const ACTIVE = ".work/active-mutant.json";
const HITS = ".work/mutant-hits.jsonl";

/** The object that Stryker's switches use. */
const stryker = (globalThis.__stryker__ ??= { mutantCoverage: { static: {}, perTest: {} } });

/**
 * @param {string} project
 * @param {string | undefined} key the switch to turn on
 * @param {number | undefined} hitLimit the switch throws after so many hits, which ends an endless loop without a clock
 */
function activate(project, key, hitLimit) {
  const settings = { activeMutant: key, hitCount: 0, hitLimit, isSet: true };
  Object.assign(stryker, settings);
  writeFileSync(join(project, ACTIVE), JSON.stringify(settings));
  writeFileSync(join(project, HITS), "");
}

/** @type {(project: string) => void} Each instrumented source calls this first. It has no effect in jest's own process. */
function follow(project) {
  if (!stryker.isSet) {
    Object.assign(stryker, JSON.parse(readFileSync(join(project, ACTIVE), "utf8")));
    process.on("exit", () => appendFileSync(join(project, HITS), `${JSON.stringify(stryker.mutantCoverage.static)}\n`));
  }
}

/** @type {(project: string) => Array<[string, number]>} The switches and their hits since the last call. */
function takeHits(project) {
  const lines = readFileSync(join(project, HITS), "utf8").split("\n").slice(0, -1);
  const counts = [stryker.mutantCoverage.static, ...lines.map((line) => JSON.parse(line))];

  stryker.mutantCoverage.static = {};
  writeFileSync(join(project, HITS), "");
  return counts.flatMap(Object.entries);
}

module.exports = { activate, ACTIVE, follow, HITS, takeHits };
