// The emulated AWS is written in TypeScript.
require("tsx/cjs");
const { mkdtempSync, rmSync, writeFileSync } = require("node:fs");
const { tmpdir } = require("node:os");
const { join } = require("node:path");
const { EmbeddedAws } = require("../scripts/embedded-aws/embedded-aws");
const { terraformEnvironment } = require("../scripts/embedded-aws/terraform-environment");
const { byTurns, inFreshProcess } = require("./measure");
const { planner } = require("./terraform/planner");
const { Agents21, Agents1000, Agents1025, Agents9999, Scaling10, Scaling10000 } = require("./stacks/pools");
const { comparison } = require("./rows");
const { synthesized } = require("./synthesized");

const BUDGETS = { size: 1.3, scaling: 1.1 };
const WARM_UP = 10;
const ROUNDS = 40;
const PLANS = 5;
const SCALING = "10,000 agents with scaling against 10";

/**
 * Compares large agent pools with a small one. The maximum is 9,999 with `size`, and 10,000 with `scaling`.
 *
 * @param {boolean} once
 */
async function poolBenchmark(once) {
  const [warmUp, rounds] = once ? [0, 1] : [WARM_UP, ROUNDS];
  const names = ["Agents10", "Agents1000", "Agents9999", "Scaling10", "Scaling10000"];
  const stacks = names.map((name) => `${join(__dirname, "stacks/pools.js")}#${name}`);
  const times = inFreshProcess(join(__dirname, "synth-child.js"), warmUp + rounds, ...stacks);
  const [against, thousand, most, few, many] = times.map((values) => values.slice(warmUp));
  return [
    comparison({ what: "time, 1,000 agents against 10", unit: "ms", values: thousand, against, budget: BUDGETS.size }),
    comparison({ what: "time, 9,999 agents against 10", unit: "ms", values: most, against, budget: BUDGETS.size }),
    // Above 20 machines, the blocks of a pool refer to each other through locals.
    size("size, 1,000 agents against 21", Agents1000, Agents21),
    // Above 1,024 machines, the pool needs a longer expression for their numbers.
    size("size, 9,999 agents against 1,025", Agents9999, Agents1025),
    comparison({ what: `time, ${SCALING}`, unit: "ms", values: many, against: few, budget: BUDGETS.scaling }),
    size(`size, ${SCALING}`, Scaling10000, Scaling10),
    ...(await planRows(once ? 1 : PLANS)),
  ];
}

/** @param {number} rounds */
async function planRows(rounds) {
  const aws = await EmbeddedAws.start();
  const folders = [Scaling10000, Scaling10].map((Stack) => {
    const folder = mkdtempSync(join(tmpdir(), "mesos-constructs-"));
    const { terraform, ...json } = synthesized(Stack);
    writeFileSync(join(folder, "cdk.tf.json"), JSON.stringify({ ...json, terraform: { ...terraform, backend: undefined } }));
    return folder;
  });
  try {
    const env = aws.environment(terraformEnvironment());
    const plans = byTurns(
      rounds,
      folders.map((folder) => planner(folder, env)),
    );
    const [values, against] = plans.map((runs) => runs.map(({ time }) => time));
    const [many, few] = plans.map(([{ resources }]) => resources);
    return [
      comparison({ what: `plan, ${SCALING}`, unit: "ms", values, against, budget: BUDGETS.scaling }),
      { cells: [`resources, ${SCALING}`, `${many}`, `${few}`, (many / few).toFixed(2), "the same"], met: many === few },
    ];
  } finally {
    await aws.stop();
    folders.forEach((folder) => rmSync(folder, { recursive: true }));
  }
}

function size(what, Stack, Small) {
  const [text, small] = [Stack, Small].map((Pool) => JSON.stringify(synthesized(Pool)));
  return {
    cells: [what, `${text.length} bytes`, `${small.length} bytes`, `+${text.length - small.length}`, "digits alone"],
    met: text.replace(/\d+/g, "") === small.replace(/\d+/g, ""),
  };
}

module.exports = { title: "synthesize a pool of agents after warming up, and plan it, in processor time", run: poolBenchmark };
