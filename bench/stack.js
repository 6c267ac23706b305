// The reader of stored texts is written in TypeScript.
require("tsx/cjs");
const assert = require("node:assert/strict");
const { spawnSync } = require("node:child_process");
const { mkdirSync, readFileSync, writeFileSync } = require("node:fs");
const { join } = require("node:path");
const { Testing } = require("cdktf");
const { transformSync } = require("esbuild");
const { SynthesizedCluster } = require("../build");
const { withoutTextLocals } = require("../lib/contracts/stack/text-locals");
const { EmulatedStack } = require("./stacks/emulated-stack");
const { byTurns } = require("./measure");
const { comparison, limit } = require("./rows");

const PROJECT = join(__dirname, "..");
const WORK = join(PROJECT, "node_modules", ".cache", "bench");

const ROUNDS = 5;
const MAX_BASELINE_TEXT = 8192;
const ONE_FLAG = "masters: { flags: { maxAgentPingTimeouts: 7 } },";

/**
 * Measures what each user of the README's stack reads and waits for.
 *
 * @param {boolean} once
 */
async function stackBenchmark(once) {
  const { stack, text, snapshot } = synthesize("readme", "");
  const changed = synthesize("one-flag", ONE_FLAG);
  const lines = SynthesizedCluster.fromStack(stack).compactText.trimEnd().split("\n").length;
  return [
    limit({ what: "cdk.tf.json", unit: "KB", value: Buffer.byteLength(text) / 1000, budget: 2200, target: 1500 }),
    limit({
      what: "changed lines for one flag",
      unit: "KB",
      value: changedBytes(snapshot, changed.snapshot) / 1000,
      budget: 100,
    }),
    limit({ what: "compactText", unit: "lines", value: lines, budget: 1200 }),
    ...(await planRows(withOwnZone(text), once)),
  ];
}

/**
 * Runs the README's first program, and saves the result of `Testing.synth()`.
 *
 * @param {string} name
 * @param {string} properties more properties of the cluster
 */
function synthesize(name, properties) {
  const outdir = join(WORK, name);
  const [, program] = /^```ts\n([^]*?)^```/m.exec(readFileSync(join(PROJECT, "README.md"), "utf8"));
  const source = program
    .replace('"mesos-constructs"', JSON.stringify(join(PROJECT, "build")))
    .replace("new App()", `new App(${JSON.stringify({ outdir })})`)
    .replace(/new MesosCluster\(.*?\{/, `$& ${properties}`);
  mkdirSync(outdir, { recursive: true });
  writeFileSync(`${outdir}.js`, transformSync(source, { loader: "ts", format: "cjs" }).code);

  const { stack } = require(`${outdir}.js`);
  const snapshot = `${outdir}.snap`;
  writeFileSync(snapshot, Testing.synth(stack));
  return { stack, snapshot, text: readFileSync(join(outdir, "stacks", stack.node.id, "cdk.tf.json"), "utf8") };
}

/** @type {(before: string, after: string) => number} Counts the old and the new lines. */
function changedBytes(before, after) {
  const { status, stdout } = spawnSync("diff", [before, after], { maxBuffer: 2 ** 30 });
  assert.equal(status, 1, "the flag must change the snapshot");
  return stdout.length;
}

/** @param {string} text the emulated AWS lacks its public zone */
function withOwnZone(text) {
  const json = JSON.parse(text.replace(/"zone_id": "Z[0-9A-Z]+"/g, '"zone_id": "${aws_route53_zone.public.zone_id}"'));
  json.resource.aws_route53_zone.public = { name: "example.com" };
  return json;
}

/** @param {object} json its texts return to their places first, or the baseline would keep the long ones in pieces */
function baselineOf(json) {
  const shortened = (key, value) => {
    if (typeof value !== "string" || value.length <= MAX_BASELINE_TEXT || key === "policy") {
      return key === "provisioner" ? undefined : value;
    }
    // This is valid base64 too.
    return "text";
  };
  return JSON.parse(JSON.stringify(withoutTextLocals(json), shortened));
}

/** @type {(json: object, once: boolean) => Promise<object[]>} */
function planRows(json, once) {
  return EmulatedStack.with(json, (ours) =>
    EmulatedStack.with(baselineOf(json), (baseline) => {
      const row = (what, limits) => {
        const [values, against] = byTurns(once ? 1 : ROUNDS, [() => ours.plan(), () => baseline.plan()]);
        return comparison({ what, unit: "ms", values, against, ...limits });
      };
      const first = row("first plan", { budget: 1.2 });
      // The deployments take minutes, and one round of `plans` already shows that they work.
      if (once) {
        return [first];
      }
      ours.deploy();
      baseline.deploy();
      return [first, row("plan without changes", { budget: 1.2 })];
    }),
  );
}

module.exports = {
  title:
    "the README's stack: its sizes, and its plans against the same JSON without provisioners and long texts, in processor time",
  run: stackBenchmark,
};
