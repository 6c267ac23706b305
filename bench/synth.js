const assert = require("node:assert/strict");
const { mkdirSync, readFileSync, writeFileSync } = require("node:fs");
const { join } = require("node:path");
const { transformSync } = require("esbuild");
const { byHand } = require("./by-hand");
const { byTurns, timedProcess } = require("./measure");
const { comparison } = require("./rows");

const PROJECT = join(__dirname, "..");

/** Programs in this folder find cdktf as fast as those in a user's project. */
const WORK = join(PROJECT, "node_modules", ".cache", "bench");

const EXAMPLE = join(PROJECT, "examples", "production");
const STACK = join(PROJECT, "test", "support", "stacks", "dedicated-machines.ts");

const BUDGET = 1.58;
const TARGET = 1.4;
const ROUNDS = 21;

/**
 * Compares a closed cluster of 15 machines with a plain cdktf program that writes the same stack. Both are JavaScript, because the start of a compiler
 * would hide their difference.
 *
 * @param {boolean} once
 */
function synthBenchmark(once) {
  const source = readFileSync(STACK, "utf8");
  const example = transformSync(source.replace("../../../lib", join(PROJECT, "build")), { loader: "ts", format: "cjs" }).code;
  const ours = app("production", example, "DedicatedMachines");
  const first = ours.run();
  const theirs = app("by-hand", byHand(ours.stack()), "Cluster");
  const firstByHand = theirs.run();
  assert.deepEqual(theirs.stack(), ours.stack());
  const [values, against] = once ? [[first], [firstByHand]] : byTurns(ROUNDS, [ours.run, theirs.run]);
  return [comparison({ what: "from start to exit", unit: "ms", values, against, budget: BUDGET, target: TARGET })];
}

/**
 * Saves a module that exports a stack as a program that synthesizes it.
 *
 * @param {string} name
 * @param {string} source
 * @param {string} stackClass
 */
function app(name, source, stackClass) {
  const [file, outdir] = [join(WORK, `${name}.js`), join(WORK, name)];
  const { context } = require(join(EXAMPLE, "cdktf.json"));
  const main = [
    `const app = new (require("cdktf").App)(${JSON.stringify({ outdir, context })});`,
    `new module.exports.${stackClass}(app, "production");`,
    "app.synth();",
  ];
  mkdirSync(WORK, { recursive: true });
  writeFileSync(file, [source, ...main].join("\n"));
  // cdktf's metadata of constructs is not part of the resources.
  const withoutMetadata = (key, value) => (key === "//" ? undefined : value);
  return {
    run: () => timedProcess([process.execPath, "--no-deprecation", file], { cwd: WORK }).time,
    stack: () => JSON.parse(readFileSync(join(outdir, "stacks", "production", "cdk.tf.json"), "utf8"), withoutMetadata),
  };
}

module.exports = {
  title: "a closed cluster of 15 machines against the same resources by hand in cdktf, in processor time of the whole process",
  run: synthBenchmark,
};
