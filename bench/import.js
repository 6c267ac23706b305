const { join } = require("node:path");
const { byTurns, inFreshProcess } = require("./measure");
const { comparison } = require("./rows");

const BUILD = join(__dirname, "..", "build");
const ROUNDS = 15;

/**
 * Compares loading the package with loading only cdktf. The package loads the AWS provider's files on first use, so `synth` measures those.
 * `--once` runs all rounds too, because it judges the memory, which varies between processes.
 */
function importBenchmark() {
  const load = (name) => inFreshProcess(join(__dirname, "import-child.js"), name);
  const [ours, theirs] = byTurns(ROUNDS, [() => load(BUILD), () => load("cdktf")]);
  const compare = (what, unit, limits) =>
    comparison({
      what,
      unit,
      values: ours.map((load) => load[unit]),
      against: theirs.map((load) => load[unit]),
      ...limits,
    });
  return [compare("time", "ms", { budget: 1.7, target: 1.6 }), compare("memory", "MiB", { budget: 1.95, target: 1.8 })];
}

module.exports = { title: "require() of the package against cdktf alone, in fresh processes", run: importBenchmark };
