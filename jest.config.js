const { availableParallelism } = require("node:os");
const SWC_OPTIONS = require("./scripts/test-runner/swc-options.json");
const { filesOf, LEVELS, pathOf } = require("./test/levels");

const RUNNER = "<rootDir>/scripts/test-runner";

/** @type {import("jest").Config} */
module.exports = {
  // Many tests wait for Terraform or for machines that boot.
  maxWorkers: Math.ceil(availableParallelism() * 1.5),
  testSequencer: `${RUNNER}/longest-first.js`,
  // Ends what hangs; what is only slow on a loaded machine passes.
  testTimeout: 300_000,
  projects: LEVELS.map((level) => ({
    displayName: level,
    roots: ["<rootDir>/test"],
    testMatch: filesOf(level).map(pathOf),
    testEnvironment: `${RUNNER}/test-environment.js`,
    setupFiles: [`${RUNNER}/property-seed.js`],
    transformIgnorePatterns: [],
    transform: {
      "/node_modules/(constructs|cdktf|@cdktf|commander)/.*[.]js$": `${RUNNER}/load-once.js`,
      [`${__dirname}/(lib|cli)/.*[.]ts$`]: `${RUNNER}/load-once.js`,
      // fast-check has only ES modules, which jest cannot require. So does commander, which Node.js loads above.
      "/node_modules/fast-check/.*[.]js$": ["@swc/jest", SWC_OPTIONS],
      "[.]ts$": ["@swc/jest", SWC_OPTIONS],
    },
  })),
};
