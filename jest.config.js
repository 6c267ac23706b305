const { availableParallelism } = require("node:os");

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
  testMatch: ["**/*.test.ts"],
  // These run only if the command names them: machines take minutes, and samples need their folder.
  testPathIgnorePatterns: ["test/machines", "test/samples"]
    .filter((folder) => !process.argv.some((argument) => argument.includes(folder)))
    .map((folder) => `/${folder}/`),
  transformIgnorePatterns: [],
  transform: {
    "/node_modules/(constructs|cdktf|@cdktf)/.*[.]js$": "<rootDir>/scripts/load-once.js",
    [`${__dirname}/lib/.*[.]ts$`]: "<rootDir>/scripts/load-once.js",
    "[.]ts$": ["@swc/jest", typescript],
  },
};
