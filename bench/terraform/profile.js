/**
 * Prints where each run of Terraform in a recording of Linux's `perf` has spent its processor time, without its providers:
 *   perf record -e cpu-clock -F 100 -g -o <recording> <command>
 *   node bench/terraform/profile.js <recording> <path of terraform>
 */
const { execFileSync } = require("node:child_process");
const { basename } = require("node:path");
const { goFunctions } = require("./go-functions");

/** `perf` prints positions in the program's file, which Linux loads at this address. */
const BASE = 0x400000;

/** Shorter runs, such as `terraform init`, are left out. */
const MIN_SAMPLES = 400;

/** A sample counts for the first of these that its stack has. */
const COSTS = {
  "parsing templates": /hclsyntax\.ParseTemplate/,
  "evaluating for_each": /forEachEvaluator/,
  "searching the graph": /(AttachDependencies|TransitiveReduction|ForcedCBD)Transformer/,
  "building the graph": /GraphBuilder/,
  "evaluating references": /\(\*Scope\)\.evalContext/,
  "validating and planning resources": /walkVertex/,
  "collecting garbage": /gcBgMarkWorker|bgsweep/,
  other: /^/,
};

const [recording, terraform] = process.argv.slice(2);
const functionAt = goFunctions(terraform);
const options = ["--input", recording, "--comms", basename(terraform), "--fields", "pid,ip"];
const samples = execFileSync("perf", ["script", ...options], { encoding: "utf8", maxBuffer: 2 ** 29 }).split("\n\n");

/** @type {Map<string, string[]>} The cost of each sample, by process. */
const runs = new Map();
for (const sample of samples) {
  const [pid, ...positions] = sample.trim().split(/\s+/);
  const stack = positions.map((position) => functionAt(BASE + parseInt(position, 16))).join(" ");
  const costs = runs.get(pid) ?? [];
  costs.push(Object.keys(COSTS).find((name) => COSTS[name].test(stack)));
  runs.set(pid, costs);
}

const long = [...runs].filter(([, costs]) => costs.length >= MIN_SAMPLES);
if (!long.some(([, costs]) => costs.includes("building the graph"))) {
  throw new Error(`${recording} must have a plan of ${terraform} with at least ${MIN_SAMPLES} samples and their stacks`);
}

for (const [pid, costs] of long) {
  console.log(`\nprocess ${pid}, ${costs.length} samples`);
  for (const name of Object.keys(COSTS)) {
    const percent = (100 * costs.filter((each) => each === name).length) / costs.length;
    console.log(`${percent.toFixed(0).padStart(5)}%  ${name}`);
  }
}
