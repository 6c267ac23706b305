/** Finds the mutants of TypeScript with Stryker's instrumenter, which compiles each of them into its source as a switch. */
const { execFileSync } = require("node:child_process");
const { join } = require("node:path");
const { makeOnce, WORK } = require("../embedded-aws/folders");
const { cached, withIds } = require("./mutants");

const PACKAGE = "@stryker-mutator/instrumenter";
const VERSION = "9.0.1";
const STRYKER = join(WORK, `stryker-${VERSION}`);

/**
 * @typedef {import("./mutants").Mutant} Mutant
 * @typedef {import("./mutants").Source} Source
 */

/** @type {(sources: Source[], project: string) => Promise<{ files: Source[], mutants: Mutant[] }>} The files are for `project`. */
async function instrumentTypeScript(sources, project) {
  if (sources.length === 0) {
    return { files: [], mutants: [] };
  }

  const { files, mutants } = await cached([VERSION, sources], async () => {
    const instrumenter = await loadInstrumenter();
    const inputs = sources.map((source) => ({ ...source, mutate: true }));
    return instrumenter.instrument(inputs, { plugins: null, excludedMutations: [], ignorers: [] });
  });

  const header = `require(${JSON.stringify(join(project, "scripts/mutation/switches.js"))}).follow(${JSON.stringify(project)});`;
  return {
    files: files.map(({ name, content }) => ({ name, content: `// @ts-nocheck\n${header}\n${content}` })),
    mutants: withIds(mutants, sources),
  };
}

async function loadInstrumenter() {
  makeOnce(STRYKER, (draft) => {
    execFileSync("npm", ["install", "--prefix", draft, "--ignore-scripts", "--no-audit", `${PACKAGE}@${VERSION}`]);
  });

  const { Instrumenter } = await import(join(STRYKER, "node_modules", PACKAGE, "dist/src/index.js"));
  return new Instrumenter({ debug() {}, info() {}, warn: console.warn, isDebugEnabled: () => false });
}

module.exports = { instrumentTypeScript };
