import { ClusterMachine } from "../../cluster/cluster-machine";
import { PoolMember } from "../../cluster/scaling-pool";
import { historyOf } from "../../cluster/state";
import { CONNECTIONS } from "../../cluster/update-script";
import { ClusterHealth } from "../../health/cluster-health";
import { afterFailedBoot, bootFailureIn } from "../../health/failed-boots";
import { failed, Problem } from "../../health/problems";
import { ifAnswered, readingOf } from "../../health/reading";
import { askMachine } from "../../health/reports";
import { byNodes } from "../../rolling/order";
import { mapConcurrently } from "../../subprocess/subprocess";
import { SAMPLED_AGENTS } from "./agent-sample";

/**
 * The masters see only that an agent is missing. This asks some of the missing ones whose instance no update has finished yet. Other missing
 * agents have booted, and their connection would probably time out.
 */
export async function failedBootsOfAgents(health: ClusterHealth): Promise<Problem[]> {
  const canBeMissing = (machine: ClusterMachine) =>
    ["not registered", "inactive", "unknown"].includes(String(health.agentState(machine)));
  const candidates = health.machines.filter(
    (machine) => canBeMissing(machine) && isNewInstance(machine) && !health.reports.has(machine) && !health.isOff(machine),
  );
  const asked = byNodes(candidates).flatMap((machines) => machines.slice(0, SAMPLED_AGENTS));
  const problems = await mapConcurrently(
    asked,
    async (machine) => {
      const failure = bootFailureIn(ifAnswered(await readingOf(askMachine(machine))));
      return failure === undefined ? [] : [failed(machine, failure, afterFailedBoot(health), "machine")];
    },
    CONNECTIONS,
  );
  return problems.flat();
}

/** An Auto Scaling group terminates a machine after a failed boot. */
function isNewInstance(machine: ClusterMachine): boolean {
  if (machine instanceof PoolMember || machine.nodes.kind === "hosts" || machine.nodes.access === undefined) {
    return false;
  }
  const { step, awaitsUpdateStep } = machine;
  return step === undefined || awaitsUpdateStep || historyOf(step).isTainted;
}
