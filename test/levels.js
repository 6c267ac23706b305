/**
 * The level of each test. A suite is a folder or a file below `test`, without `.test.ts`. Each list starts with its longest suites, which run first.
 *
 * - `quick`: what a contributor needs after a change. It has every suite that the lists below do not name, and needs no root.
 * - `ci`: everything else that needs no machines, one apply with Terraform, and the machine suites for the main paths.
 * - `full`: the remaining machines and applies.
 */
const { readdirSync, readFileSync } = require("node:fs");
const { join } = require("node:path");

const CI = [
  // An adoption, a rolling update, a closed cluster, and a first boot.
  "machines/adoption",
  "machines/framework-changes",
  "machines/closed",
  "machines/shared",
  "machines/base",
  "terraform/services",
  // These need the build, or other projects' tools.
  "node-versions",
  "package",
  "checks/lint",
  "checks/provider-21",
  "outside",
  "samples",
  "api",
  "demo",
  "embedded-aws",
  "readme",
  "reference",
  "tokens",
  "testing/completeness",
  // These take more than about 3 CPU seconds each.
];

const FULL = [
  "machines/day-two",
  "machines/closing",
  "terraform/examples",
  "machines/hosts",
  "terraform/backup",
  "machines/shipping",
  "checks/benchmarks",
  "machines",
  "terraform",
  "virtual-machine",
];

/** Suites that need files which are not part of the project. They run only if these variables name the files. */
const NEEDS_VARIABLES = {
  samples: ["SAMPLES"],
  "machines/real-platform": ["MESOS_DEBS", "DCOS_INSTALLER"],
  "virtual-machine": ["MESOS_DEBS", "VIRTUAL_MACHINE"],
};

/** A quick file with one of these words runs again in `ci`, with its blocks that need root or a Debian package, and with Python 2.7. */
const HAS_CI_PARTS = /\b(describeUnless|PYTHONS)\b/;

/** @typedef {"quick" | "ci" | "full"} Level */

/** @type {Level[]} */
const LEVELS = ["quick", "ci", "full"];

/** The names of all test files. */
const FILES = readdirSync(__dirname, { recursive: true, encoding: "utf8" }).flatMap(
  (path) => /^(.*)\.test\.ts$/.exec(path)?.[1] ?? [],
);

/** @type {(file: string, suite: string) => boolean} */
const isIn = (file, suite) => `${file}/`.startsWith(`${suite}/`);

/** @type {(file: string) => string} */
const pathOf = (file) => join(__dirname, `${file}.test.ts`);

/** @returns {Array<[suite: string, variables: string[]]>} */
function unavailableSuites() {
  return Object.entries(NEEDS_VARIABLES).filter(([, variables]) => !variables.every((name) => process.env[name]));
}

/**
 * @param {string} file
 * @returns {Level[]} the levels in which tests of the file run
 */
function levelsOf(file) {
  if (CI.some((suite) => isIn(file, suite))) {
    return ["ci"];
  }
  if (FULL.some((suite) => isIn(file, suite))) {
    return ["full"];
  }
  return HAS_CI_PARTS.test(readFileSync(pathOf(file), "utf8")) ? ["quick", "ci"] : ["quick"];
}

/**
 * @param {Level} level
 * @returns {string[]} the files that run in a level
 */
function filesOf(level) {
  const unavailable = unavailableSuites().map(([suite]) => suite);
  return FILES.filter((file) => levelsOf(file).includes(level) && !unavailable.some((suite) => isIn(file, suite)));
}

/** @type {(path: string) => number} The position of a test file in the order of a run. */
function rankOf(path) {
  const file = path.slice(__dirname.length + 1, -".test.ts".length);
  const suites = [...CI, ...FULL];
  const rank = suites.findIndex((suite) => isIn(file, suite));
  return rank < 0 ? suites.length : rank;
}

module.exports = { CI, FILES, filesOf, FULL, isIn, LEVELS, pathOf, rankOf, unavailableSuites };
