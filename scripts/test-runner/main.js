/** Runs the levels of `scripts/test` as jest's projects, and ends with their times, what was left out, the failures, and the counts. */
require("tsx/cjs");
const { availableParallelism } = require("node:os");
const { join } = require("node:path");
const { parseArgs } = require("node:util");
const { filesOf, pathOf } = require("../../test/levels");
const { setUpTools } = require("../setup/test-tools");
const { clearCpuLog, CPU_LOG } = require("./cpu-log");
const { howToRepeat, seedOf } = require("./seeds");
const { select } = require("./selection");
const { minutes, TestRun } = require("./test-run");

const OPTIONS = { ci: { type: "boolean" }, all: { type: "boolean" }, shard: { type: "string" } };

/** The budgets on two idle cores, from the start of `scripts/test`. */
const MOST_MINUTES = { quick: 5, ci: 60, full: Infinity };

/** Quick tests only compute, and a cluster of `full` keeps a core busy. The tests of `ci` wait half of the time for Terraform or for machines. */
const WORKERS_PER_CORE = { quick: 1, ci: 2, full: 1 };

async function main() {
  const { values, positionals } = parseArgs({ options: OPTIONS, allowPositionals: true });
  const { stages, omissions } = select(values.all ? "full" : values.ci ? "ci" : undefined, positionals);
  if (stages.length === 0) {
    throw new Error(omissions.at(-1));
  }
  const begun = Number(process.env.TESTS_BEGUN) * 1000;
  const run = new TestRun(join(__dirname, "../.."));
  const seed = seedOf(process.env.SEED, values.all === true);
  process.env.SEED = String(seed);
  const firstAboveQuick = stages.find(({ level }) => level !== "quick")?.level;
  const isAboveQuick = (values.all === true || values.ci === true) && firstAboveQuick !== undefined;
  const { machineImages } = await setUpTools({ isWhole: positionals.length === 0, isAboveQuick });
  const ends = [];
  clearCpuLog();
  for (const { level, files } of stages) {
    if (level === firstAboveQuick) {
      await machineImages().catch(({ message }) => run.fail("the machines' images", message));
    }
    const args = [
      `--selectProjects=${level}`,
      `--maxWorkers=${availableParallelism() * WORKERS_PER_CORE[level]}`,
      // Restarts a worker that still holds much memory after a file.
      ...(files.length > 1 ? ["--workerIdleMemoryLimit=1GB"] : []),
      ...(values.shard === undefined ? [] : [`--shard=${values.shard}`]),
      // Jest's summary repeats every path that it gets, so a whole level runs without paths.
      ...(files.length === filesOf(level).length ? [] : ["--runTestsByPath", ...files.map(pathOf)]),
    ];
    run.run(`level ${level}`, args);
    // An earlier level shares its time with the installations for the later ones.
    const isSlow = level === stages.at(-1).level && Date.now() - begun > MOST_MINUTES[level] * 60_000;
    ends.push(`${level} after ${minutes(Date.now() - begun)}${isSlow ? ` (SLOW: the budget is ${MOST_MINUTES[level]}:00)` : ""}`);
  }
  const { passed, failed, skipped, lines } = run.summary;
  const shards = values.shard === undefined ? [] : [`Left out: all shards but ${values.shard}. To run them, change --shard`];
  const times = [
    ...run.times,
    `With the installation, these levels ended: ${ends.join(", ")}`,
    `${CPU_LOG} has the CPU time and the duration of each file.`,
  ];
  // A skipped test lacks something that it needs, so it counts as failed.
  const counts = `${passed} passed, ${failed + skipped} failed${skipped > 0 ? `, ${skipped} skipped` : ""}`;
  console.log(["", ...times, "", ...omissions, ...shards, ...howToRepeat(seed), ...lines, counts].join("\n"));
  process.exitCode = failed + skipped > 0 ? 1 : 0;
}

main().catch(({ message }) => {
  console.error(message);
  process.exitCode = 2;
});
