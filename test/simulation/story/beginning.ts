// The healthy cluster with which a seed begins.
import { DAY, HOUR } from "../runtime/clock";
import { Computer } from "../runtime/computer";
import { Random } from "../runtime/random";
import { Apply } from "../terraform/apply";
import type { Architecture } from "../terraform/code";
import { configurationOf } from "../terraform/configuration";
import { makePlan, WHOLE_STACK } from "../terraform/plan";
import { Machine } from "../world/machine";
import { Application } from "../world/workload";
import { Actor, World } from "../world/world";

export const THREE = [1, 2, 3];
export const FIVE = [1, 2, 3, 4, 5];

const ARCHITECTURES: readonly Architecture[] = [
  { layout: "shared", voters: THREE },
  { layout: "shared", voters: THREE },
  { layout: "shared", voters: THREE, extra: "traefik" },
  { layout: "shared", voters: THREE, extra: "pool without access" },
  { layout: "shared", voters: THREE, zooKeeperVersion: "3.5.8" },
  { layout: "shared", voters: FIVE },
  { layout: "apart", voters: THREE },
  { layout: "apart", voters: FIVE },
  { layout: "hosts", voters: THREE },
];

const FIRST_DEPLOYMENT: Actor = { name: "the first deployment", kind: "fault", isRunning: false, output: "" };

export function newWorld(seed: number, architecture?: Architecture): World {
  const random = new Random(seed);
  const applications: Application[] = [
    { id: "/web", wanted: random.pick([3, 4, 6]), checkedBy: random.pick(["mesos", "marathon"]), failsToStart: false },
    { id: "/api", wanted: 2, checkedBy: random.pick(["mesos", "marathon"]), failsToStart: false },
  ];
  const code = { ...(architecture ?? random.pick(ARCHITECTURES)), voterRevision: 0, agentRevision: 0 };
  const world = new World(random, code, applications);
  world.hasCheckpoints = random.chance(0.7);
  return world;
}

export async function deployFirst(world: World): Promise<void> {
  const { random, clock, cloud, rules } = world;
  const configuration = configurationOf(world.code);
  for (const planned of configuration.machines) {
    if (planned.instance === undefined) {
      const host = new Machine(planned, clock.now);
      for (const service of host.units.keys()) {
        host.volumes.set(service, { id: "its own disk", created: clock.now, tags: {} });
      }
      world.machines.push(host);
      world.boot(host);
    }
  }
  const apply = (targets: readonly string[]) => {
    const plan = makePlan(world, configuration, { ...WHOLE_STACK, targets });
    return new Apply(world, FIRST_DEPLOYMENT, new Computer("pipeline"), plan).run();
  };
  // The first deployment can be interrupted, and finished later.
  const volumes = random.pick(configuration.machines).volumes.map(({ volume }) => volume);
  if (volumes.length > 0 && random.chance(0.6)) {
    await apply(volumes);
    await clock.sleep(random.between(60, DAY));
  }
  await apply([]);
  await clock.sleep(random.between(HOUR, 100 * DAY));
  if (random.chance(0.7)) {
    cloud.backUp();
    await clock.sleep(random.between(60, DAY));
  }
  if (random.chance(0.4)) {
    rules.serversOfTasks = configuration.servers;
  }
  rules.acceptApplications();
  world.history.length = 0;
  const { layout, voters } = world.code;
  world.note(`the layout is ${layout}, with ${voters.length} masters, ${world.hasCheckpoints ? "with" : "without"} checkpoints`);
}
