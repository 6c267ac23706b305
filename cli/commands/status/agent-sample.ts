import { ClusterMachine } from "../../cluster/cluster-machine";
import { CONNECTIONS } from "../../cluster/update-script";
import { inShell } from "../../health/advice";
import { ClusterHealth } from "../../health/cluster-health";
import { Disk, disksOf, ofAgents } from "../../health/disks-and-certificates";
import { Problem, warning } from "../../health/problems";
import { NoAnswer, readingOf } from "../../health/reading";
import { askMachine, MachineReport } from "../../health/reports";
import { byNodes } from "../../rolling/order";
import { mapConcurrently } from "../../subprocess/subprocess";

export const SAMPLED_AGENTS = 10;

interface Sample {
  readonly reports: ReadonlyMap<ClusterMachine, MachineReport>;
  /** The disks of all machines, with the sampled agents' own figures. */
  readonly disks: readonly Disk[];
  readonly problems: readonly Problem[];
}

/**
 * Asks agents what the masters cannot see: their disks, their Docker, and their pending restarts. Each costs a connection, so the default is those with the
 * fullest `workDir` in each group or pool.
 */
export async function sampleAgents(health: ClusterHealth, asksAll: boolean): Promise<Sample> {
  const percents = new Map(ofAgents(health, "disks").map(({ machine, value }) => [machine, value]));
  // An agent that has left the cluster has its own problem, and its connection would probably time out.
  const isAlive = (machine: ClusterMachine) => asksAll || ["active", "drained"].includes(health.agentState(machine) ?? "active");
  const candidates = health.machines.filter(
    (machine) => machine.nodes.access !== undefined && !health.reports.has(machine) && !health.isOff(machine) && isAlive(machine),
  );
  const sample = byNodes(candidates).flatMap((machines) =>
    [...machines].sort((a, b) => (percents.get(b) ?? 0) - (percents.get(a) ?? 0)).slice(0, asksAll ? undefined : SAMPLED_AGENTS),
  );
  const answers = await mapConcurrently(sample, (machine) => readingOf(askMachine(machine)), CONNECTIONS);
  const reports = new Map<ClusterMachine, MachineReport>();
  const problems: Problem[] = [];
  answers.forEach((answer, index) => {
    if (answer instanceof NoAnswer) {
      problems.push(warning(sample[index], `its disks and services were not checked: ${answer.error.message}`, inShell("df -h")));
    } else {
      reports.set(sample[index], answer);
    }
  });
  // The masters' figure for `workDir` counts root's reserve as free. It stays only if it is higher, as for a file system that a report omits.
  const isSuperseded = ({ machine, percent }: Disk) => reports.get(machine)?.disks.some((own) => own.percent >= percent) === true;
  const disks = [
    ...disksOf(health).filter((disk) => !isSuperseded(disk)),
    ...[...reports].flatMap(([machine, report]) => report.disks.map((disk) => ({ machine, ...disk }))),
  ];
  return { reports, disks, problems };
}
