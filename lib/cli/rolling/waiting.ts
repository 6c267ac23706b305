import { setTimeout } from "node:timers/promises";
import { ClusterMachine } from "../cluster/cluster-machine";
import { Failure } from "../failure";
import { failed, healthProblems, listProblems, machineProblems, Problem } from "../health/problems";
import { ClusterHealth } from "../health/cluster-health";
import { printError } from "../terminal/output";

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

/** Waits until the services of new machines are healthy, and their agents have registered. */
export function waitForMachines(before: ClusterHealth, batch: readonly ClusterMachine[]): Promise<ClusterHealth> {
  const status = () => before.cluster.command("status");
  return waitFor(before, batch, (health) =>
    batch.flatMap((machine) => {
      const own = health.quorums.filter(({ members }) => members.has(machine));
      if (
        lacksMembers(health) &&
        own.length > 0 &&
        own.every(({ members }) => members.get(machine) !== "down") &&
        health.reportOf(machine)
      ) {
        return [];
      }
      const isHidden = before.agentState(machine) !== undefined && health.agentState(machine) === undefined;
      return [
        ...machineProblems(health, machine, { allowsDrained: true }),
        ...(isHidden ? [failed(machine, "the masters do not answer", status)] : []),
      ];
    }),
  );
}

/** Waits until everything that was healthy before a step is healthy again: other machines, agents, and applications. */
export function waitForCluster(before: ClusterHealth, batch: readonly ClusterMachine[]): Promise<ClusterHealth> {
  const known = new Set(healthProblems(before).map(({ subject }) => subject));
  // Masters that answer again also report the agents that were drained all along.
  const wasHidden = (health: ClusterHealth, subject: Problem["subject"]) =>
    typeof subject !== "string" && before.agentState(subject) === undefined && isUp(health, subject);
  return waitFor(before, batch, (health) => [
    ...healthProblems(health).filter(
      ({ severity, subject }) => severity === "failed" && !known.has(subject) && !wasHidden(health, subject),
    ),
    ...unlistedApplications(before, health),
  ]);
}

/** A report lists only the first unhealthy applications. Of the other ones, only the number can be compared. */
function unlistedApplications(before: ClusterHealth, { cluster, marathons }: ClusterHealth): Problem[] {
  return marathons.flatMap(({ marathon, report }, index) => {
    const added = (report?.unhealthyCount ?? 0) - (before.marathons[index].report?.unhealthyCount ?? Infinity);
    return added > 0
      ? failed(
          marathon.service,
          `${added} more of its applications are unhealthy`,
          () => cluster.command("status"),
          "application",
        )
      : [];
  });
}

/**
 * Reads the cluster's health until it has none of some problems. Returns that reading.
 *
 * @param limit gets the seconds for a boot of the batch, and returns the seconds to wait
 */
export async function waitFor(
  { cluster }: ClusterHealth,
  batch: readonly ClusterMachine[],
  problemsIn: (health: ClusterHealth) => Problem[] | Promise<Problem[]>,
  limit = (boot: number) => boot,
): Promise<ClusterHealth> {
  const seconds = limit(Math.max(0, ...batch.map(bootSeconds)));
  const end = Date.now() + seconds * 1000;
  for (let printed = ""; ; await setTimeout(PAUSE_MILLISECONDS)) {
    const health = await ClusterHealth.of(cluster, { replaced: batch.filter(({ nodes }) => nodes.kind !== "scaling") });
    const [first] = listProblems(await problemsIn(health));
    if (first === undefined) {
      return health;
    }
    const text = `${first.subject}: ${first.what}`;
    if (Date.now() >= end) {
      throw new Failure(`stopped after waiting ${seconds} seconds for ${text}`, `run ${first.next}. Then run this command again`);
    }
    if (text !== printed) {
      printError(`waiting for ${(printed = text)}`);
    }
  }
}
