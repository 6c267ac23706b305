require("./jest-globals");
const { bootsByTurns, missing, PROCESSORS } = require("./boot/measure");
const { comparison } = require("./rows");

const BUDGET = 1.5;
const ROUNDS = 5;

const SPANS = { cloudInit: "cloud-init", services: "until services run", processors: "processor time of it all" };

/**
 * Compares the boot of a machine that the library configures with the same machine configured by a shell script.
 *
 * @param {boolean} once
 */
async function bootBenchmark(once) {
  const { ours, byHand, loads } = await bootsByTurns(once ? 1 : ROUNDS);
  const [least, most] = [Math.min(...loads), Math.max(...loads)].map((load) => load.toFixed(1));
  console.log(`  ${ours.length} boots of each, load ${least} to ${most} on ${PROCESSORS} processors\n`);
  return Object.entries(SPANS).map(([span, what]) =>
    comparison({
      what,
      unit: "ms",
      values: ours.map((boot) => boot[span]),
      against: byHand.map((boot) => boot[span]),
      budget: BUDGET,
    }),
  );
}

module.exports = {
  title:
    "first boot of a machine with ZooKeeper, master, Marathon, Metronome and TLS against a shell script by hand as user data",
  missing,
  run: bootBenchmark,
};
