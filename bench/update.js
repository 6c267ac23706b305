require("./jest-globals");
const { missingForMachines } = require("../test/support/machine");
const { comparison } = require("./rows");
const { updatesByTurns } = require("./update/measure");

const BUDGET = 1.7;
const ROUNDS = 3;

/** @param {boolean} once */
async function updateBenchmark(once) {
  const { ours, byHand, profiles } = await updatesByTurns(once ? 1 : ROUNDS);
  console.log(profiles.at(-1));

  return [
    comparison({ what: "from the plan's end to the apply's end", unit: "ms", values: ours, against: byHand, budget: BUDGET }),
  ];
}

module.exports = {
  title: "one flag on three masters and three agents against a script that changes one machine at a time, both over SSH",
  missing: missingForMachines,
  run: updateBenchmark,
};
