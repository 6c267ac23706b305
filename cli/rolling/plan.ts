import { Cluster } from "../cluster/cluster";
import { ClusterMachine } from "../cluster/cluster-machine";
import { namesOf } from "../cluster/names";
import { checkSameStage } from "../cluster/stage-records";
import { Failure } from "../failure";
import { agentsOf, ClusterHealth } from "../health/cluster-health";
import { cdkCommand } from "../launcher";
import { canEndTasks, Impact, needsDrain } from "./impact";
import { Batch } from "./order";
import { refusalOf } from "./refusals";

/**
 * Throws the refusal of the first unsafe step, before the user confirms anything. The guard checks each step again just before it
 * begins.
 *
 * @param restoredFirst the machines that the run returns to service before these steps
 */
export function checkSteps(
  health: ClusterHealth,
  batches: readonly Batch[],
  impactOn: (machine: ClusterMachine) => Impact,
  restoredFirst: Batch = [],
): void {
  checkSameStage(health.cluster);
  checkVotersKnown(health.cluster);
  for (const [index, batch] of batches.entries()) {
    const refusal = refusalOf(health, batch, impactOn, { earlier: [...restoredFirst, ...batches.slice(0, index).flat()] });
    if (refusal !== undefined) {
      throw refusal;
    }
  }
}

/** What a step does to the tasks of its batch, in words. */
export function taskRemarks(
  health: ClusterHealth,
  batch: Batch,
  impactOn: (machine: ClusterMachine) => Impact,
  isDrainedByOperation: (machine: ClusterMachine) => boolean,
): string[] {
  const held = batch.filter((machine) => health.isHeld(machine));
  const withTasksAtRisk = batch.filter((machine) => canEndTasks(health, machine, impactOn(machine)));
  const drained = withTasksAtRisk.filter((machine) =>
    needsDrain(health, machine, impactOn(machine), isDrainedByOperation(machine)),
  );
  const undrained = withTasksAtRisk.filter((machine) => !drained.includes(machine) && health.agentState(machine) !== "drained");
  const drainRemark = agentsOf(batch[0].nodes)?.drains === true ? "drained first" : "tasks end after a maintenance window";
  return [
    ...(drained.some((machine) => !held.includes(machine)) ? [drainRemark] : []),
    ...(undrained.length > 0 ? [`tasks on ${namesOf(undrained)} can end without a drain`] : []),
    ...(held.length > 0 ? [`${namesOf(held)} ${held.length === 1 ? "stays" : "stay"} drained`] : []),
  ];
}

/** Without the voters, a command has no lock, and cannot drain. */
function checkVotersKnown({ absentVoters }: Cluster): void {
  if (absentVoters.length > 0) {
    throw new Failure(
      `the state lacks the hosts of ${absentVoters.join(", ")}, so their deployment is running or has failed`,
      `wait for it or run ${cdkCommand("deploy")}, and run this command again`,
    );
  }
}
