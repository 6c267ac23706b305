/** Runs all checks and suites, most of them at the same time, and ends with failures, times, and counts. */
const { availableParallelism } = require("node:os");
const { join } = require("node:path");
const { TestRun } = require("./test-run");
const { saveTimes } = require("./test-times");

const root = join(__dirname, "..");

/** Their timeouts, or those of the programs that they start, can expire on a busy machine. Only these files get a second attempt. */
const LOAD_DEPENDENT = /^test\/(machines\/|terraform\/|embedded-aws\/|demo\.test)/;

/** Builds the file system that all machines boot from. */
const BASE = "test/machines/base.test.ts";

/** It checks that no two members are down at the same moment, so only checks with a low priority run beside it. */
const UNDISTURBED = "test/machines/day-two.test.ts";

/** They need much processor time, and have no time limits. */
const PATIENT = [
  "test/package.test.ts",
  "test/outside/scripts.test.ts",
  "test/in-place-update/agreement.test.ts",
  "test/readme.test.ts",
  "test/reference.test.ts",
  "test/outside/units.test.ts",
  "test/marathon/files/samples.test.ts",
  "test/marathon/applications/placement.test.ts",
  "test/state.test.ts",
];

/** What depends on the version of the AWS provider. */
const WITH_PROVIDER_21 = ["test/golden.test.ts", "test/nodes/attached-interface.test.ts"];

/** Suites that boot machines wait half of the time. */
const WORKERS = Math.ceil(availableParallelism() * 2.5);

/** It takes a tenth of the time of the version that jsii needs. */
const TSC = "node_modules/typescript-7/bin/tsc";

const MOST_MINUTES = 25;

const run = new TestRun(root, LOAD_DEPENDENT);
const lowPriority = (title, ...command) => run.check(title, "nice", "-n", "19", ...command);
const tool = (title, name, ...args) => lowPriority(title, `node_modules/.bin/${name}`, ...args);
const alone = (file) => run.suite(file, ["--runInBand", file]);

/** They take the processor time that the last suite of machines leaves. */
async function patientChecks() {
  const types = async () => {
    await lowPriority("types of tests and examples", "node", TSC, "-p", "tsconfig.test.json");
    await lowPriority("types with version 21 of the AWS provider", "node", TSC, "-p", "tsconfig.provider-21.json");
  };
  const style = async () => {
    await tool("eslint", "eslint", ".");
    await tool("oxlint", "oxlint");
    await tool("prettier", "prettier", "--check", ".", "!.work");
  };
  const suites = async () => {
    await run.suite("patient tests", ["--maxWorkers=2", ...PATIENT], { isPatient: true });
    await run.suite("tests with version 21 of the AWS provider", ["--runInBand", ...WITH_PROVIDER_21], {
      isPatient: true,
      env: { AWS_PROVIDER: "21" },
    });
  };
  await Promise.all([types(), style(), suites()]);
}

async function main() {
  const base = alone(BASE);
  // Tests and benchmarks read what it writes.
  await lowPriority("build", "npm", "run", "--silent", "build");
  const others = ["--testPathIgnorePatterns", BASE, UNDISTURBED, ...PATIENT];
  await Promise.all([base, run.suite("tests", [`--maxWorkers=${WORKERS}`, ...others], { live: true })]);
  await Promise.all([alone(UNDISTURBED), patientChecks()]);
  // Other processes would disturb the measurement.
  await run.check("user data and import time", "node", "bench/bench.js", "user-data", "import");
  await run.repeatFailed();

  if (process.env.UPDATE_TIMES === "1") {
    saveTimes(run.seconds);
  }
  const { passed, failed, skipped, lines } = run.summary;
  const { minutes, lines: times } = run.times;
  const slow = minutes > MOST_MINUTES ? [`SLOW: ${Math.round(minutes)} minutes instead of at most ${MOST_MINUTES}`] : [];
  // Continuous integration has everything that tests need.
  const failures = process.env.CI === "true" ? failed + skipped : failed;
  const counts = `${passed} passed, ${failures} failed${skipped > 0 ? `, ${skipped} skipped` : ""}`;
  console.log(["", "== times", ...times, "", ...lines, ...slow, counts].join("\n"));
  process.exitCode = failures > 0 ? 1 : 0;
}

void main();
