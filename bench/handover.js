require("./jest-globals");
const { setTimeout } = require("node:timers/promises");
const { LoopbackCluster } = require("../test/support/masters/loopback-cluster");
const { missingServer } = require("../test/support/zookeeper/members");
const { median } = require("./measure");
const { spread } = require("./rows");

const BUDGET_MILLISECONDS = 2000;
const ROUNDS = 100;
const CONTROL_ROUNDS = 10;

/** Less than any apply or command takes from one healthy master to the stop of the next. */
const PAUSE_MILLISECONDS = 500;

/** @param {boolean} once */
async function handoverBenchmark(once) {
  const cluster = new LoopbackCluster("127.93.0");
  try {
    await cluster.start();
    const ours = await handovers(cluster, once ? 1 : ROUNDS);
    cluster.masters.forEach((master) => (master.without = ["handover.conf"]));
    return rowsOf(ours, await handovers(cluster, once ? 1 : CONTROL_ROUNDS));
  } finally {
    await cluster.stop();
  }
}

async function handovers(cluster, rounds) {
  const results = [];
  for (let round = 0; round < rounds; round++) {
    await setTimeout(PAUSE_MILLISECONDS);
    results.push(await cluster.handOver(round % 2 === 0 ? "restart" : "reboot"));
  }
  return { times: results.map(({ milliseconds }) => milliseconds), aborted: results.filter(({ aborts }) => aborts > 0).length };
}

function rowsOf(ours, control) {
  const ratio = (median(ours.times) / median(control.times)).toFixed(2);
  const share = ({ aborted, times }) => `${aborted} of ${times.length}`;
  return [
    {
      cells: [
        "without a leader",
        spread(ours.times, "ms"),
        spread(control.times, "ms"),
        ratio,
        `under ${BUDGET_MILLISECONDS} ms`,
      ],
      met: median(ours.times) < BUDGET_MILLISECONDS,
      isTime: true,
    },
    { cells: ["handovers with an abort", share(ours), share(control), "", "none"], met: ours.aborted === 0 },
  ];
}

module.exports = {
  title: "planned handovers of three real masters with TLS, against masters whose znodes expire",
  missing: () => [...missingServer, ...(process.env.MESOS_DEBS ? [] : ["MESOS_DEBS must name real packages"])],
  run: handoverBenchmark,
};
