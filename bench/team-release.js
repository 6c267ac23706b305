require("./jest-globals");
const { Platform } = require("../test/e2e/machines/teams/platform");
const { releasesByTurns } = require("../test/e2e/machines/teams/release-times");
const { missingForRealServices } = require("./real-services");
const { comparison } = require("./rows");

const ROUNDS = 3;

/** @param {boolean} once */
async function releaseBenchmark(once) {
  const platform = new Platform();
  await platform.create();
  try {
    await platform.boot();
    const { ours, byHand, crashing } = await releasesByTurns(platform, once ? 1 : ROUNDS);
    return [
      comparison({ what: "terraform apply", unit: "ms", values: ours, against: byHand, budget: 2.3, target: 1.5 }),
      comparison({
        what: "a crash and its rollback, against a good release",
        unit: "ms",
        values: crashing,
        against: ours,
        budget: 1,
      }),
    ];
  } finally {
    await platform.remove();
  }
}

module.exports = {
  title: "a team's release of two instances against one null_resource that sends the same definition over SSH, and waits",
  missing: missingForRealServices,
  run: releaseBenchmark,
};
