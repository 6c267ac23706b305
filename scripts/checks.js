/** Runs checks and test suites, most of them at the same time, and ends with failures, times, and counts. See `scripts/test`. */
require("tsx/cjs");
const { availableParallelism } = require("node:os");
const { join } = require("node:path");
const { missingFor } = require("../embedded-aws/setup-error");
const { clearCpuLog, CPU_LOG } = require("./cpu-log");
const { setUpFullRun, setUpQuickRun } = require("./set-up");
const { BASE, MACHINES, SAMPLES, SLOW, WITH_PROVIDER_21 } = require("./suites");
const { TestRun } = require("./test-run");
const { saveTimes } = require("./test-times");

const IS_FULL = process.argv.includes("--all");
const HAS_SAMPLES = process.env.SAMPLES !== undefined;
const MOST_MINUTES = IS_FULL ? 60 : 10;

/** More workers than cores, because tests that boot machines or run Terraform wait half of the time. */
const WORKERS = `--maxWorkers=${Math.ceil(availableParallelism() * 1.5)}`;

/** This compiler takes a tenth of the time of the version that jsii needs. */
const TSC = "node_modules/typescript-7/bin/tsc";

const run = new TestRun(join(__dirname, ".."));
const tool = (title, name, ...args) => run.check(title, `node_modules/.bin/${name}`, ...args);
const allExcept = (...files) => [WORKERS, "--testPathIgnorePatterns", ...(HAS_SAMPLES ? [] : [SAMPLES]), ...files];

/** Tests and benchmarks read the output of the build. */
const build = () => run.check("build", "npm", "run", "--silent", "build");

async function types() {
  await run.check("types of tests and examples", "node", TSC, "-p", "tsconfig.test.json");
  await run.check("types with version 21 of the AWS provider", "node", TSC, "-p", "tsconfig.provider-21.json");
}

async function style() {
  await tool("eslint", "eslint", ".");
  await tool("oxlint", "oxlint");
  await tool("prettier", "prettier", "--check", ".", "!.work");
  await run.check("Ruff and mypy", "scripts/lint-python");
}

async function quickRun() {
  const tests = async () => {
    await build();
    const args = ["--reporters=./scripts/quick-reporter.js", ...allExcept(...SLOW)];
    await run.suite("tests", args, { live: true, env: { QUICK_RUN: "1" } });
  };
  await Promise.all([tests(), types().then(style)]);
}

/** The suites that boot machines have their own workers, so that only a few clusters compete for the processors at any time. */
async function fullRun() {
  const built = build();
  const booting = Promise.all([built, run.suite("the machines' file system", ["--runInBand", BASE])]);
  const machines = () => run.suite("machines", [MACHINES, WORKERS, "--testPathIgnorePatterns", BASE], { live: true });
  const others = () => run.suite("tests", allExcept(MACHINES), { live: true });
  // Each of these uses one core, so they must not be left for the end.
  const serial = async () => {
    await types();
    await style();
    await run.suite("tests with version 21 of the AWS provider", ["--runInBand", ...WITH_PROVIDER_21], {
      env: { AWS_PROVIDER: "21" },
    });
    await booting;
    await run.check("benchmarks", "node", "bench/bench.js", "--once");
  };
  await Promise.all([booting.then(machines), built.then(others), built.then(serial)]);
}

async function main() {
  const [missing] = missingFor(IS_FULL ? setUpFullRun : setUpQuickRun);
  if (missing !== undefined) {
    console.error(`The tests cannot run: ${missing}`);
    process.exit(1);
  }
  clearCpuLog();
  await (IS_FULL ? fullRun() : quickRun());
  await run.repeatLate();

  if (process.env.UPDATE_TIMES === "1") {
    saveTimes(run.seconds);
  }
  const { passed, failed, skipped, lines } = run.summary;
  const { minutes, lines: times } = run.times;
  const slow = minutes > MOST_MINUTES ? [`SLOW: ${Math.round(minutes)} minutes instead of at most ${MOST_MINUTES}`] : [];
  const more = IS_FULL ? [] : ["scripts/test --all adds the slow suites, and the tests that need root or Debian's packages."];
  const samples =
    IS_FULL && !HAS_SAMPLES ? [`There were no samples, so ${SAMPLES} did not run; see docs/development/tests.md.`] : [];
  // Skipped tests count as failed, because the setup has installed everything that they need.
  const counts = `${passed} passed, ${failed + skipped} failed${skipped > 0 ? `, ${skipped} skipped` : ""}`;
  console.log(
    [
      "",
      "== times",
      ...times,
      `${CPU_LOG} has the CPU time of each file.`,
      "",
      ...more,
      ...samples,
      ...lines,
      ...slow,
      counts,
    ].join("\n"),
  );
  process.exitCode = failed + skipped > 0 ? 1 : 0;
}

void main();
