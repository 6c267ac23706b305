const { readFileSync } = require("node:fs");
const { join } = require("node:path");
const { inFreshProcess } = require("./measure");
const { comparison } = require("./rows");

const BUILD = join(__dirname, "..", "build");
const ROUNDS = 21;

/** Loading the package against loading what it cannot do without: cdktf and the provider's files. */
function importBenchmark() {
  const provider = readFileSync(join(__dirname, "..", "lib/core/aws.ts"), "utf8").match(/@cdktf\/provider-aws\/lib\/[\w-]+/g);
  // Both values come from one process, because the speed of a machine varies more between processes than the budget allows.
  const load = () => inFreshProcess(join(__dirname, "import-child.js"), BUILD, "constructs", "cdktf", ...new Set(provider));
  const loads = Array.from({ length: ROUNDS }, load);
  const compare = (what, unit, budget) =>
    comparison({
      what,
      unit,
      values: loads.map(([, ours]) => ours[unit]),
      against: loads.map(([theirs]) => theirs[unit]),
      budget,
    });
  return [compare("time", "ms", 1.3), compare("memory", "MiB", 1.5)];
}

module.exports = {
  title: "require() of the package against cdktf and the provider's files, in fresh processes",
  run: importBenchmark,
};
