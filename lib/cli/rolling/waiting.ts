import { setTimeout } from "node:timers/promises";
import { ClusterMachine } from "../cluster/cluster-machine";
import { Failure } from "../failure";
import { ClusterHealth } from "../health/cluster-health";
import { failed, healthProblems, listProblems, machineProblems, Problem } from "../health/problems";
import { ifAnswered, NoAnswer } from "../health/reading";
import { printError } from "../terminal/output";
import { instanceCounts, missingInstances } from "./applications";
import { Batch } from "./order";

const PAUSE_MILLISECONDS = 5000;

/** The same limit as that of `ready`. */
export function bootSeconds({ nodes }: Pick<ClusterMachine, "nodes">): number {
  return nodes.access?.healthSeconds ?? 900;
}

/** Whether a machine has no problem, except for a drained agent. */
export function isUp(health: ClusterHealth, machine: ClusterMachine): boolean {
  return machineProblems(health, machine, { allowsDrained: true }).length === 0;
}

/** Whether so many members are down that one new machine cannot become healthy. */
export function lacksMembers({ quorums }: ClusterHealth): boolean {
  return quorums.some(({ members, needed }) => [...members.values()].filter((state) => state !== "down").length < needed);
}

/**
 * Waits until the services of new machines are healthy, and their agents have registered.
 *
 * @param agents further machines whose agents the masters must report on, so that they can be reactivated
 */
export function waitForMachines(before: ClusterHealth, starting: Batch, agents: Batch = []): Promise<ClusterHealth> {
  const status = () => before.cluster.command("status");
  const all = [...new Set([...starting, ...agents])];
  return waitFor(before, all, (health) =>
    all.flatMap((machine) => {
      const own = health.quorums.filter(({ members }) => members.has(machine));
      if (
        lacksMembers(health) &&
        own.length > 0 &&
        own.every(({ members }) => members.get(machine) !== "down") &&
        !(health.reportOf(machine) instanceof NoAnswer)
      ) {
        return [];
      }
      const isHidden = before.agentState(machine) !== "unknown" && health.agentState(machine) === "unknown";
      return [
        ...(starting.includes(machine) ? machineProblems(health, machine, { allowsDrained: true }) : []),
        ...(isHidden ? [failed(machine, "the masters do not answer", status)] : []),
      ];
    }),
  );
}

/** Waits until everything that was healthy before a step is healthy again: other machines, agents, and the instances of applications. */
export function waitForCluster(before: ClusterHealth, batch: Batch): Promise<ClusterHealth> {
  const known = new Set(healthProblems(before).map(({ subject }) => subject));
  const counts = instanceCounts(before);
  const isNew = (health: ClusterHealth, subject: Problem["subject"]) => {
    if (typeof subject === "string") {
      return !known.has(subject);
    }
    // Masters that answer again also report the agents that were drained all along.
    const mayBeDrained = before.agentState(subject) === "unknown";
    return !(mayBeDrained && isUp(health, subject)) && (!known.has(subject) || hasWorsened(before, health, subject));
  };
  return waitFor(before, batch, (health) => [
    ...healthProblems(health).filter(
      ({ severity, subject, layer }) => severity === "failed" && layer !== "application" && isNew(health, subject),
    ),
    ...silentGroups(before, health),
    ...missingInstances(counts, health),
  ]);
}

/** Whether a machine has lost its agent, or a service that was healthy. */
function hasWorsened(before: ClusterHealth, health: ClusterHealth, machine: ClusterMachine): boolean {
  const { services = [] } = ifAnswered(before.reportOf(machine)) ?? {};
  return (
    (before.agentState(machine) === "active" && health.lacksAgent(machine)) ||
    (health.reports.has(machine) && services.some(({ name, problem }) => problem === null && !health.runs(machine, name)))
  );
}

/** The groups whose machines can no longer be checked. */
function silentGroups(before: ClusterHealth, { cluster, groups }: ClusterHealth): Problem[] {
  return [...groups].flatMap(([pool, group]) =>
    group instanceof NoAnswer && !(before.groupOf(pool) instanceof NoAnswer)
      ? failed(pool.name, `no answer: ${group.error.message}`, () => cluster.command("status"))
      : [],
  );
}

/** Reads the cluster's health until it has none of some problems, and returns it. The default limit is the time for a boot of the batch. */
export function waitFor(
  last: ClusterHealth,
  batch: Batch,
  problemsIn: (health: ClusterHealth) => Problem[] | Promise<Problem[]>,
  seconds = Math.max(0, ...batch.map(bootSeconds)),
): Promise<ClusterHealth> {
  const replaced = batch.filter(({ nodes }) => nodes.kind !== "scaling");
  const obstacleIn = async (health: ClusterHealth) => {
    const [first] = listProblems(await problemsIn(health));
    return first && { what: `${first.subject}: ${first.what}`, fix: `${asAdvice(first.next)}. Then run this command again` };
  };
  return poll(() => last.again(replaced), obstacleIn, seconds);
}

/** The next step of a problem is a command, or a sentence. */
function asAdvice(next: string): string {
  return /^(if|first) /.test(next) ? next : `run ${next}`;
}

type Obstacle = Pick<Failure, "what" | "fix"> | undefined;

/** Reads the cluster's health until it has no obstacle, and returns it. Throws an error at the time limit. */
export async function poll<Health = ClusterHealth>(
  read: () => Promise<Health>,
  obstacleIn: (health: Health) => Obstacle | Promise<Obstacle>,
  seconds: number,
): Promise<Health> {
  const end = Date.now() + seconds * 1000;
  for (let printed = ""; ; await setTimeout(PAUSE_MILLISECONDS)) {
    const health = await read();
    const obstacle = await obstacleIn(health);
    if (obstacle === undefined) {
      return health;
    }
    if (Date.now() >= end) {
      throw new Failure(`stopped after waiting ${seconds} seconds for ${obstacle.what}`, obstacle.fix);
    }
    if (obstacle.what !== printed) {
      printError(`waiting for ${(printed = obstacle.what)}`);
    }
  }
}
