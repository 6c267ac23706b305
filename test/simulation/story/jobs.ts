// What operators want to do. A job prepares its reason, and returns its command line.
import { TRAEFIK } from "../world/machine";
import { AGENT } from "../world/workload";
import { FAULT, World } from "../world/world";
import { FIVE, THREE } from "./beginning";
import { DEPLOY, STATUS } from "./run";

const JOBS = { drain, restart, reboot, replace, rotate, repairDrift, deploy, reconfigure, restore, check };

export type Job = keyof typeof JOBS;

export function pickJob({ random, code, machines }: World, { isSecondOperator = false } = {}): Job {
  const isOnHosts = code.layout === "hosts";
  const hasHosts = machines.some(({ instanceId }) => instanceId === undefined);
  const isRare = (weight: number) => (isSecondOperator ? 0 : weight);
  return random.weighted<Job>({
    drain: 2,
    restart: 3,
    reboot: 4,
    replace: isOnHosts ? 0 : 3,
    rotate: 1,
    repairDrift: 1,
    deploy: isSecondOperator ? 5 : 1,
    reconfigure: isRare(isOnHosts ? 25 : 4),
    restore: isRare(hasHosts ? 0 : 3),
    check: 2,
  });
}

export function prepareJob(world: World, job: Job): string {
  return JOBS[job](world);
}

/** One or two host names of machines that run a service, or any service. */
function someNames({ machines, random }: World, service?: string): string {
  const candidates = machines.filter((machine) =>
    [...machine.units.keys()].some((each) => each === (service ?? each) && machine.isEnabled(each)),
  );
  const names = Array.from({ length: random.pick([1, 1, 2]) }, () => random.pick(candidates)?.hostname ?? "node-1");
  return [...new Set(names)].sort().join(" ");
}

/** The operator then follows the advice. */
function check(): string {
  return STATUS;
}

function drain(world: World): string {
  const held = world.workload.registered.filter((agent) => agent.drain?.isHeld);
  if (held.length > 0) {
    return `drain --undo ${held.map(({ machine }) => machine.hostname).join(" ")}`;
  }
  return `drain ${someNames(world, AGENT)}`;
}

function restart(world: World): string {
  const proxies = world.code.extra === "traefik" ? [TRAEFIK, TRAEFIK] : [];
  const service = world.random.pick(["zookeeper", "zookeeper", "mesos-master", "mesos-master", "marathon", AGENT, ...proxies]);
  return world.random.chance(0.5) ? `restart ${service}` : `restart ${service} ${someNames(world, service)}`;
}

function reboot(world: World): string {
  const { random, machines } = world;
  const form = random.pick(["all", "named", "named", "upgrade", "needed"]);
  for (const machine of machines.filter(() => random.chance(0.4))) {
    machine.pendingUpdates += Number(form === "upgrade");
    machine.needsReboot ||= form === "needed";
  }
  return { all: "reboot --all", named: `reboot ${someNames(world)}`, upgrade: "reboot --upgrade" }[form] ?? "reboot";
}

function replace(world: World): string {
  if (world.random.chance(0.2)) {
    const service = world.random.pick(["zookeeper", "mesos-master"]);
    return `replace ${someNames(world, service).split(" ")[0]} --volume ${service}`;
  }
  return `replace ${someNames(world)}`;
}

function rotate({ machines }: World): string {
  machines.forEach((machine) => (machine.hasOldSecret = true));
  return "rotate";
}

function repairDrift({ machines, random }: World): string {
  for (const machine of machines.filter(() => random.chance(0.4))) {
    machine.drifted = random.pick([...machine.units.keys()]);
  }
  return "drift --repair";
}

function deploy(world: World): string {
  const { code, random } = world;
  const changed = random.pick(["voterRevision", "agentRevision"] as const);
  world.code = { ...code, [changed]: code[changed] + 1 };
  world.note(`the code gets a new ${changed}`);
  return DEPLOY;
}

function reconfigure(world: World): string {
  const { code, random } = world;
  if (code.layout === "hosts") {
    world.code = { ...code, layout: "moved" };
    if (random.chance(0.3)) {
      world.note("the new Marathon gets a wrong path in ZooKeeper");
      world.hasWrongZkPath = ({ instanceId }) => instanceId !== undefined;
    }
  } else if (code.layout !== "moved") {
    const isRenamed = code.voters[0] !== 1;
    const others = code.voters.length === 5 ? [THREE] : [FIVE, FIVE, [4, 5, 6]];
    world.code = { ...code, voters: isRenamed ? THREE : random.pick(others) };
  }
  world.note(`the code gets the layout ${world.code.layout}, with the voters ${world.code.voters.join(", ")}`);
  return "reconfigure";
}

/** A majority of a quorum loses its machines and its volumes. */
function restore(world: World): string {
  const { random } = world;
  const { members } = random.pick(world.quorums);
  const spared = Array.from({ length: random.chance(0.8) ? Math.floor(members.length / 2) : 0 }, () => random.pick(members));
  destroy(world, ...members.filter((member) => !spared.includes(member)).map(({ hostname }) => hostname));
  const survivor = spared.length > 0 && random.chance(0.5) ? ` --survivor ${spared[0].hostname}` : "";
  const backup = random.chance(0.2) ? ` --backup ${random.pick(world.quorums).service}` : "";
  return `restore --lost-quorum${survivor}${backup}`;
}

/** Terminates instances, and deletes their volumes. */
export function destroy(world: World, ...hostnames: string[]): void {
  for (const machine of world.machines.filter(({ hostname }) => hostnames.includes(hostname))) {
    world.shutDown(FAULT, machine, "terminated");
    machine.volumes.forEach(({ id }) => world.cloud.volumes.delete(id));
  }
  world.rules.noteLostVolumes();
}
