import { Nodes } from "../cluster/cluster";
import { ClusterMachine } from "../cluster/cluster-machine";
import { namesOf } from "../cluster/names";
import { Failure } from "../failure";
import { machineProblems, replacing } from "../health/problems";
import { agentsOf, areServers, Quorum, ClusterHealth } from "../health/cluster-health";

/** Machines of one group or pool that change together. */
export type Batch = readonly ClusterMachine[];

/** The steps in their order: ZooKeeper, masters, other services, and then agents. Broken machines come first, and leaders last. */
export function batchesOf(health: ClusterHealth, machines: readonly ClusterMachine[]): Batch[] {
  return health.cluster.allNodes.flatMap((nodes) => {
    const own = machines
      .filter((machine) => machine.nodes === nodes)
      .map((machine) => ({ machine, rank: rankOf(health, machine) }))
      .sort((a, b) => a.rank - b.rank)
      .map(({ machine }) => machine);
    const size = batchSizeOf(health, nodes);
    return Array.from({ length: Math.ceil(own.length / size) }, (_, index) => own.slice(index * size, (index + 1) * size));
  });
}

/** The machines of each group or pool. */
export function byNodes(machines: readonly ClusterMachine[]): Batch[] {
  return [...new Set(machines.map(({ nodes }) => nodes))].map((nodes) => machines.filter((machine) => machine.nodes === nodes));
}

/** Like a change of its configuration, a command changes a tenth of a pool with `scaling` at a time. */
function batchSizeOf(health: ClusterHealth, nodes: Nodes): number {
  const pool = health.cluster.pools.find((each) => each.nodes === nodes);
  if (pool !== undefined) {
    return Math.ceil((health.groupOf(pool)?.desired ?? 0) / 10) || 1;
  }
  return areServers(nodes) ? 1 : nodes.batchSize;
}

function rankOf(health: ClusterHealth, machine: ClusterMachine): number {
  const quorums = quorumsOf(health, machine);
  if (quorums.some(({ voting }) => !voting.includes(machine))) {
    return -1 - quorums.filter(({ members }) => members.get(machine) === "down").length;
  }
  // A new leading master costs more than a new leader of ZooKeeper, because all agents and frameworks register again.
  const weights = leadersOn(health, machine).map((name) => ({ Masters: 4, ZooKeeper: 2 })[name] ?? 1);
  return weights.reduce((sum, weight) => sum + weight, 0) || (machineProblems(health, machine).length > 0 ? -0.5 : 0);
}

/** The names of the services that a machine leads. */
export function leadersOn(health: ClusterHealth, machine: ClusterMachine): string[] {
  const leadsMarathon = health.marathons.some(
    ({ report }) => report?.leader === machine.fqdn || report?.leader === machine.address,
  );
  return [
    ...health.quorums.filter(({ leader }) => leader === machine).map(({ name }) => name),
    ...(leadsMarathon ? ["Marathon"] : []),
  ];
}

export function quorumsOf({ quorums }: ClusterHealth, machine: ClusterMachine): Quorum[] {
  return quorums.filter(({ members }) => members.has(machine));
}

/**
 * Throws an error if a step would cost a quorum, acknowledged writes, or tasks without a drain.
 *
 * @param volumes names of the volumes that are replaced too
 * @param earlier machines that will be healthy by then
 */
export function checkStep(health: ClusterHealth, batch: Batch, volumes: readonly string[], earlier: Batch = []): void {
  const [machine] = batch;
  const { hostname, nodes } = machine;
  for (const { name, service, needed, members, voting } of quorumsOf(health, machine)) {
    const others = [...members.keys()].filter((other) => other !== machine);
    const absent = others.filter((other) => !voting.includes(other) && !earlier.includes(other));
    const hasQuorum = others.length - absent.length >= needed;
    const repair = () => `first repair ${namesOf(absent)}, for example with ${replacing(health, absent)}`;
    if (!hasQuorum && volumes.includes(service)) {
      throw new Failure(
        `cannot replace the volume ${service} of ${hostname}, because the other members have no quorum to copy its data from`,
        others.length < needed ? "restore it from a snapshot" : `${repair()}, or restore all members from snapshots`,
      );
    }
    if (!hasQuorum && members.get(machine) !== "down") {
      throw new Failure(
        `replacing ${hostname} would cost the quorum of ${name}, which needs ${needed} of ${members.size} members`,
        others.length < needed
          ? `add members, or accept an outage with ${nodes.stack.terraform.command} apply -replace='${machine.resource}'`
          : repair(),
      );
    }
  }
  const masters = health.mastersOf(nodes);
  const running = batch.filter((each) => !health.isOff(each) && !(health.reports.get(each) instanceof Error));
  if (
    agentsOf(nodes) !== undefined &&
    running.length > 0 &&
    masters?.report === undefined &&
    !earlier.some((each) => each.nodes === masters?.nodes)
  ) {
    throw new Failure(
      `cannot drain ${namesOf(running)}, because ${masters === undefined ? "this app does not deploy the masters" : `the masters do not answer: ${masters.error}`}`,
      `repair or deploy the masters with \`access\`, or lose the tasks with ${nodes.stack.terraform.command} apply -replace='${machine.resource}'`,
    );
  }
}
