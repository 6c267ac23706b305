require("./jest-globals");
const { expect } = require("expect");
const { setTimeout } = require("node:timers/promises");
const { SynthesizedCluster } = require("../lib");
const { FILTER_ENDPOINT } = require("../lib/traefik/daemon/task-filter");
const { eventually } = require("../test/support/eventually");
const { missingForTraefik } = require("../test/support/services/real-traefik");
const { PUBLIC_HTTPS, published } = require("../test/traefik/published");
const { answer, freePorts, LoopbackCluster } = require("../test/traefik/running-traefik");
const { median } = require("./measure");
const { limit } = require("./rows");

const ROUNDS = 5;
const EVENTS = 60;
const APPLICATIONS = 100;

/** @param {boolean} once */
async function eventsBenchmark(once) {
  const ours = await readingsPerBurst(once ? 1 : ROUNDS, true);
  const direct = await readingsPerBurst(1, false);
  const what = `${EVENTS} events, against ${direct} readings without the filter`;
  // Busy cores spread the events, so the count varies as a time does.
  return [{ ...limit({ what, unit: "readings", value: ours, budget: 6 }), isTime: true }];
}

/** @type {(rounds: number, hasFilter: boolean) => Promise<number>} */
async function readingsPerBurst(rounds, hasFilter) {
  const cluster = new LoopbackCluster();
  try {
    await start(cluster, hasFilter);
    const counts = [];
    for (let round = 0; round < rounds; round++) {
      await untilQuiet(cluster);
      cluster.readings = 0;
      cluster.announce(EVENTS);
      await untilQuiet(cluster);
      counts.push(cluster.readings);
    }
    if (counts.includes(0)) {
      throw new Error(`the events have not reached Traefik:\n${cluster.log}`);
    }
    return median(counts);
  } finally {
    await cluster.stop();
  }
}

/** @type {(cluster: LoopbackCluster, hasFilter: boolean) => Promise<void>} Starts both processes of a machine with `publicHttps`. */
async function start(cluster, hasFilter) {
  const httpPort = await freePorts(4);
  const { stack } = published([], { publicHttps: PUBLIC_HTTPS, httpPort, apiPort: httpPort + 1 });
  const machine = SynthesizedCluster.fromStack(stack).machine("traefik-1");
  const ports = [await cluster.task("task")];
  cluster.applications = Array.from({ length: APPLICATIONS }, (_, index) => ({ id: `/app${index}`, ports }));

  const marathon = `127.0.0.1:${await cluster.marathon()}`;
  await cluster.install(Object.fromEntries(machine.files.map(({ path, content }) => [path, content])), {
    "master-1.mesos.example.internal:8444": marathon,
    ...(!hasFilter && { [FILTER_ENDPOINT]: `http://${marathon}` }),
  });
  for (const name of ["traefik", "traefik-public"]) {
    cluster.start(machine.file(`/usr/local/lib/systemd/system/${name}.service`).content);
  }
  await eventually(60, async () => expect(await answer(httpPort, "app0.marathon")).toBe("task"));
}

/** @param {LoopbackCluster} cluster */
async function untilQuiet(cluster) {
  for (let before; before !== cluster.readings;) {
    before = cluster.readings;
    await setTimeout(2000);
  }
}

module.exports = {
  title: "how often the two processes of a real Traefik read all applications after a burst of events",
  missing: missingForTraefik,
  run: eventsBenchmark,
};
