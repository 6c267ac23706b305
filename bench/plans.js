const { spawnSync } = require("node:child_process");
const { readFileSync } = require("node:fs");
const { join } = require("node:path");
const { EmulatedStack } = require("./stacks/emulated-stack");
const { planStack } = require("./stacks/plan-stacks");
const { comparison } = require("./rows");
const { synthesized } = require("./synthesized");

/**
 * Each case has a stack, its baseline, and the budgets. A stack is a kind of `plan-stacks.js` and a number of agents.
 * The budgets of pools grow with their size, because Terraform searches its graph in quadratic time.
 *
 * @type {Record<string, { what: string, stacks: Array<["pool" | "loop" | "hosts", number]>, time: number, memory?: number, isDeployed?: boolean }>}
 */
const CASES = {
  100: { what: "first plan, 100 agents against a loop", ...poolOf(100) },
  300: { what: "first plan, 300 agents against a loop", ...poolOf(300), time: 1.4 },
  1000: { what: "first plan, 1,000 agents against a loop", ...poolOf(1000), time: 2.3 },
  unchanged: { what: "plan without changes, 300 agents against a loop", ...poolOf(300), memory: 2, isDeployed: true },
  hosts: { what: "first plan, 300 existing hosts against 100", ...hosts() },
  "unchanged-hosts": { what: "plan without changes, 300 existing hosts against 100", ...hosts(), isDeployed: true },
};

/** The number of agents in a run that only shows that the benchmark works. */
const FEW = 2;

function poolOf(size) {
  return { stacks: ["pool", "loop"].map((kind) => [kind, size]), time: 1.3, memory: 1.5 };
}

function hosts() {
  return { stacks: [300, 100].map((size) => ["hosts", size]), time: 3.5 };
}

/**
 * Compares the plans of many agents with their baselines. The variable `PLANS` selects cases, such as `300,hosts`.
 *
 * @param {boolean} once
 */
async function plansBenchmark(once) {
  const names = process.env.PLANS?.split(",") ?? (once ? ["unchanged-hosts"] : Object.keys(CASES));
  const unknown = names.filter((name) => !(name in CASES));
  if (unknown.length > 0) {
    throw new Error(`PLANS must list some of ${Object.keys(CASES).join(", ")}, got ${unknown.join(", ")}`);
  }
  const rows = [];
  for (const { what, stacks, time, memory, isDeployed = false } of names.map((name) => CASES[name])) {
    const plans = [];
    for (const [kind, size] of stacks) {
      plans.push(await measurePlan(kind, once ? FEW : size, isDeployed));
    }
    const row = (figure, unit, budget) => {
      const [values, against] = plans.map((plan) => [plan[figure]]);
      return comparison({ what: `${figure}, ${what}`, unit, values, against, budget });
    };
    rows.push(row("time", "ms", time), ...(memory === undefined ? [] : [row("memory", "MB", memory)]));
  }
  return rows;
}

/** Returns the processor time of a plan with its providers, and the peak memory of its largest process. Each plan has its own empty AWS. */
function measurePlan(kind, size, isDeployed) {
  return EmulatedStack.with(synthesized(planStack(kind, size)), (stack) => {
    if (isDeployed) {
      stack.deploy();
    }
    const time = stack.plan(["env", "time", "--format=%M", "--output=kilobytes"]);
    return { time, memory: Number(readFileSync(join(stack.cwd, "kilobytes"), "utf8")) / 1024 };
  });
}

function missing() {
  return spawnSync("time", ["--format=%M", "true"]).status === 0 ? [] : ["GNU time is not installed"];
}

module.exports = { title: "plan hundreds of agents, in processor time and peak memory", missing, run: plansBenchmark };
