const { availableParallelism } = require("node:os");

const isNamed = (folder) => process.argv.some((argument) => argument.includes(folder));

/** Suites that need programs which the project cannot provide. `scripts/test` replaces the ignore patterns, so `testMatch` leaves them out. */
const withoutRealPrograms = [
  ...(isNamed("test/virtual-machine") ? [] : ["!**/test/virtual-machine/**"]),
  ...(process.env.MESOS_DEBS && process.env.DCOS_INSTALLER ? [] : ["!**/test/machines/real-platform.test.ts"]),
];

const typescript = { jsc: { target: "es2022", parser: { syntax: "typescript" } }, module: { type: "commonjs" } };

/** @type {import("jest").Config} */
module.exports = {
  testEnvironment: "<rootDir>/scripts/test-environment.js",
  // Many tests wait for Terraform or for machines that boot.
  maxWorkers: Math.ceil(availableParallelism() * 1.5),
  setupFiles: ["<rootDir>/scripts/property-seed.js"],
  testSequencer: "<rootDir>/scripts/longest-first.js",
  // Ends what hangs; what is only slow on a loaded machine passes.
  testTimeout: 300_000,
  roots: ["<rootDir>/test"],
  testMatch: ["**/*.test.ts", ...withoutRealPrograms],
  // These run only if the command names them: machines take minutes, and samples need their folder.
  testPathIgnorePatterns: ["test/machines", "test/samples"].filter((folder) => !isNamed(folder)).map((folder) => `/${folder}/`),
  transformIgnorePatterns: [],
  transform: {
    "/node_modules/(constructs|cdktf|@cdktf)/.*[.]js$": "<rootDir>/scripts/load-once.js",
    [`${__dirname}/lib/.*[.]ts$`]: "<rootDir>/scripts/load-once.js",
    "[.]ts$": ["@swc/jest", typescript],
  },
};
