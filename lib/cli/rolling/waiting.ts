import { setTimeout } from "node:timers/promises";
import { ClusterMachine } from "../cluster/cluster-machine";
import { Failure } from "../failure";
import { failed, healthProblems, listProblems, machineProblems, Problem } from "../health/problems";
import { Survey } from "../health/survey";
import { printError } from "../terminal/output";

const PAUSE_MILLISECONDS = 5000;

/** The same limit as that of `ready`. */
export function bootSeconds({ nodes }: Pick<ClusterMachine, "nodes">): number {
  return nodes.access?.healthSeconds ?? 900;
}

/** Whether a machine has no problem, except for a drained agent. */
export function isUp(survey: Survey, machine: ClusterMachine): boolean {
  return machineProblems(survey, machine, { allowsDrained: true }).length === 0;
}

/** Whether so many members are down that one new machine cannot become healthy. */
export function lacksMembers({ quorums }: Survey): boolean {
  return quorums.some(({ members, needed }) => [...members.values()].filter((state) => state !== "down").length < needed);
}

/** Waits until the services of new machines are healthy, and their agents have registered. */
export function waitForMachines(before: Survey, batch: readonly ClusterMachine[]): Promise<Survey> {
  const status = () => before.cluster.command("status");
  return waitFor(before, batch, (survey) =>
    batch.flatMap((machine) => {
      const own = survey.quorums.filter(({ members }) => members.has(machine));
      if (
        lacksMembers(survey) &&
        own.length > 0 &&
        own.every(({ members }) => members.get(machine) !== "down") &&
        survey.reportOf(machine)
      ) {
        return [];
      }
      const isHidden = before.agentState(machine) !== undefined && survey.agentState(machine) === undefined;
      return [
        ...machineProblems(survey, machine, { allowsDrained: true }),
        ...(isHidden ? [failed(machine, "the masters do not answer", status)] : []),
      ];
    }),
  );
}

/** Waits until everything that was healthy before a step is healthy again: other machines, agents, and applications. */
export function waitForCluster(before: Survey, batch: readonly ClusterMachine[]): Promise<Survey> {
  const known = new Set(healthProblems(before).map(({ subject }) => subject));
  // Masters that answer again also report the agents that were drained all along.
  const wasHidden = (survey: Survey, subject: Problem["subject"]) =>
    typeof subject !== "string" && before.agentState(subject) === undefined && isUp(survey, subject);
  return waitFor(before, batch, (survey) => [
    ...healthProblems(survey).filter(
      ({ severity, subject }) => severity === "failed" && !known.has(subject) && !wasHidden(survey, subject),
    ),
    ...unlistedApplications(before, survey),
  ]);
}

/** A report lists only the first unhealthy applications. Of the other ones, only the number can be compared. */
function unlistedApplications(before: Survey, { cluster, marathons }: Survey): Problem[] {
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
 * Surveys the cluster until it has none of some problems. Returns that survey.
 *
 * @param limit gets the seconds for a boot of the batch, and returns the seconds to wait
 */
export async function waitFor(
  { cluster }: Survey,
  batch: readonly ClusterMachine[],
  problemsIn: (survey: Survey) => Problem[] | Promise<Problem[]>,
  limit = (boot: number) => boot,
): Promise<Survey> {
  const seconds = limit(Math.max(0, ...batch.map(bootSeconds)));
  const end = Date.now() + seconds * 1000;
  for (let printed = ""; ; await setTimeout(PAUSE_MILLISECONDS)) {
    const survey = await Survey.of(cluster, { replaced: batch.filter(({ nodes }) => nodes.kind !== "scaling") });
    const [first] = listProblems(await problemsIn(survey));
    if (first === undefined) {
      return survey;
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
