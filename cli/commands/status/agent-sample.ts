import { ClusterMachine } from "../../cluster/cluster-machine";
import { PoolMember } from "../../cluster/scaling-pool";
import { CONNECTIONS } from "../../cluster/update-script";
import { inShell } from "../../health/advice";
import { ClusterHealth } from "../../health/cluster-health";
import { Disk, ofAgents } from "../../health/disks-and-certificates";
import { Problem, warning } from "../../health/problems";
import { NoAnswer, readingOf } from "../../health/reading";
import { askMachine, MachineReport } from "../../health/reports";
import { byNodes } from "../../rolling/order";
import { mapConcurrently } from "../../subprocess/subprocess";

export const SAMPLED_AGENTS = 10;

interface Sample {
  readonly reports: ReadonlyMap<ClusterMachine, MachineReport>;
  readonly disks: readonly Disk[];
  readonly problems: readonly Problem[];
}

/**
 * Asks agents what the masters cannot see: their root disks, and their pending restarts. Each costs a connection, so the default is those with the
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
      problems.push(warning(sample[index], `the root disk was not checked: ${answer.error.message}`, inShell("df -h")));
    } else {
      reports.set(sample[index], answer);
    }
  });
  // With `scaling`, `workDir` is on the root disk, which the masters have reported.
  const disks = [...reports].flatMap(([machine, report]) =>
    report.disks.filter(({ path }) => path === "/" && !(machine instanceof PoolMember)).map((disk) => ({ machine, ...disk })),
  );
  return { reports, disks, problems };
}
