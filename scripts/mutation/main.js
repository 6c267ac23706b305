/** The command line and the report of `scripts/mutants`. */
require("tsx/cjs");
const { readFileSync } = require("node:fs");
const { join } = require("node:path");
const { parseArgs } = require("node:util");
const { PROJECT } = require("../embedded-aws/folders");
const { sampleOf } = require("./mutants");
const { COPY, projectFiles, writeCopy } = require("./project-copy");
const { instrumentPython } = require("./python/instrumenter");
const { pythonMutants } = require("./python/mutants");
const { testFilesOf } = require("./test-files");
const { Trials } = require("./trials");
const { instrumentTypeScript } = require("./typescript");

const USAGE = `Usage: scripts/mutants [OPTION...] SOURCE...

Tries a sample of mutants in the TypeScript of lib and cli, and in the Python of programs.
Each SOURCE is a file or a folder. A second run continues the first.
  --seed TEXT    selects the sample (default: 1)
  --count N      the size of the sample (default: 100)
  --only ID,ID   tries these mutants instead of a sample
  --tests A,B    uses only CI's test files whose paths below test start like this (default: all but e2e)
  --seconds N    starts no further test file after a mutant has survived N CPU seconds (default: 30)
  --again        discards the stored results of these test files
  --list         prints the sample, and runs no tests`;

const OPTIONS = {
  seed: { type: "string", default: "1" },
  count: { type: "string", default: "100" },
  only: { type: "string" },
  tests: { type: "string" },
  seconds: { type: "string", default: "30" },
  again: { type: "boolean" },
  list: { type: "boolean" },
  help: { type: "boolean" },
};

async function main() {
  const { values, positionals } = parseArgs({ options: OPTIONS, allowPositionals: true });
  if (values.help) {
    console.log(USAGE);
    return;
  }
  if (positionals.length === 0 || !(Number(values.count) >= 1 && Number(values.seconds) > 0)) {
    throw new Error(USAGE);
  }

  const names = [...new Set(positionals.flatMap(sourcesIn))];
  const pythonSources = read(names, ".py");
  const python = await pythonMutants(pythonSources);
  const typescript = await instrumentTypeScript(read(names, ".ts"), COPY);
  const mutants = [...typescript.mutants, ...python];

  const sample = values.only?.split(",").map((id) => find(mutants, id)) ?? sampleOf(mutants, values.seed, Number(values.count));
  if (values.list) {
    console.log(sample.map(describe).join("\n"));
    return;
  }

  const testFiles = testFilesOf(values.tests?.split(","));
  if (values.again) {
    testFiles.forEach((file) => file.forget());
  }

  // Switches for all mutants would take the programs beyond their size limits.
  const sampledPython = python.filter((mutant) => sample.includes(mutant));
  writeCopy([...typescript.files, ...instrumentPython(pythonSources, sampledPython, COPY)]);

  const trials = new Trials([...typescript.mutants, ...sampledPython], testFiles, Number(values.seconds));
  const counts = { killed: 0, survived: 0, unreached: 0, unclear: 0 };
  for (const mutant of sample) {
    const { status, detail } = await trials.judge(mutant);
    counts[status]++;
    console.log(`${status} ${describe(mutant)}\n    ${detail}`);
  }

  const totals = Object.entries(counts).map(([status, count]) => `${count} ${status}`);
  console.log(`\n${sample.length} of ${mutants.length} mutants: ${totals.join(", ")}`);
}

/** @type {(path: string) => string[]} */
function sourcesIn(path) {
  const sources = projectFiles(path).filter((file) => /^(lib|cli)\/.*\.ts$|^programs\/.*\.py$/.test(file));
  if (sources.length === 0) {
    throw new Error(
      `${path} has no TypeScript of lib or cli, and no Python of programs; name a file or a folder, such as cli/voters`,
    );
  }
  return sources;
}

/** @type {(names: string[], suffix: string) => import("./mutants").Source[]} */
function read(names, suffix) {
  const matching = names.filter((name) => name.endsWith(suffix));
  return matching.map((name) => ({ name, content: readFileSync(join(PROJECT, name), "utf8") }));
}

/** @type {(mutants: import("./mutants").Mutant[], id: string) => import("./mutants").Mutant} */
function find(mutants, id) {
  const mutant = mutants.find((each) => each.id === id);
  if (mutant === undefined) {
    throw new Error(`These sources have no mutant ${id}; use --list to see the current IDs`);
  }
  return mutant;
}

/** @type {(mutant: import("./mutants").Mutant) => string} */
function describe({ id, file, line, original, replacement }) {
  return `${id} ${file}:${line}\n    ${original.slice(0, 120)}  ->  ${replacement.slice(0, 120)}`;
}

// Each exit ends the processes of jest.
process.on("SIGINT", () => process.exit(130));
process.on("SIGTERM", () => process.exit(143));

main()
  .catch(({ message }) => {
    console.error(message);
    process.exitCode = 2;
  })
  .finally(() => process.stdout.write("", () => process.exit()));
