import { mapAtOnce } from "../../cluster/at-once";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { namesOf } from "../../cluster/names";
import { runScript } from "../../cluster/remote";
import { healthSecondsOf, machineFailure } from "../../cluster/update-script";
import { ClusterHealth } from "../../health/cluster-health";
import { Guard } from "../../rolling/guard";
import { canEndTasks, needsDrain } from "../../rolling/impact";
import { batchesOf } from "../../rolling/order";
import { interruptionLines } from "../../rolling/outages";
import { checkRepairs } from "../../rolling/repair-plan";
import { withReminders } from "../../terminal/progress";
import { repairingScript } from "./machine-script";
import { MachineRepair } from "./machines";

/** The wait for a different update of the machine, and the installation of packages. */
const SECONDS_TO_INSTALL = 1800;

/** Throws an error if the guard would refuse a step. */
export function checkMachineRepairs(health: ClusterHealth, repairs: readonly MachineRepair[]): Promise<void> {
  const byMachine = new Map(repairs.map((repair) => [repair.machine, repair]));
  return checkRepairs(health, [...byMachine.keys()], (machine) => byMachine.get(machine) as MachineRepair);
}

/** The steps of the repair in words. */
export function machinePlan(health: ClusterHealth, repairs: readonly MachineRepair[]): string[] {
  const byMachine = new Map(repairs.map((repair) => [repair.machine, repair]));
  return batchesOf(health, [...byMachine.keys()]).map((batch) => {
    const own = batch.map((machine) => byMachine.get(machine) as MachineRepair);
    const drained = own.flatMap((repair) => (needsDrain(health, repair.machine, repair, false) ? repair.machine : []));
    const exposed = own
      .flatMap((repair) => (canEndTasks(health, repair.machine, repair) ? repair.machine : []))
      .filter(
        (machine) => !drained.includes(machine) && (health.agentState(machine) !== "drained" || health.isDraining(machine)),
      );
    const restarts = [...new Set(own.flatMap((repair) => repair.restarts))];
    return [
      ...(drained.length > 0 ? [`drain ${namesOf(drained)}`] : []),
      `restore ${namesOf(batch)}`,
      restarts.length > 0 ? `restart ${restarts.join(", ")}` : "restart nothing",
      ...(exposed.length > 0 ? [`this can kill tasks on ${namesOf(exposed)} without a drain`] : []),
    ].join("; ");
  });
}

/** The elections and the outages that the repair causes, in words. */
export function interruptionPlan(health: ClusterHealth, repairs: readonly MachineRepair[]): string[] {
  const byMachine = new Map(repairs.map((repair) => [repair.machine, repair]));
  return interruptionLines(
    health,
    batchesOf(health, [...byMachine.keys()]),
    (machine) => byMachine.get(machine) as MachineRepair,
  );
}

/** Repairs machines in the order of a rolling update, and with its health checks. */
export async function repairMachines(guard: Guard, repairs: readonly MachineRepair[]): Promise<void> {
  const byMachine = new Map(repairs.map((repair) => [repair.machine, repair]));
  const repairOf = (machine: ClusterMachine) => byMachine.get(machine) as MachineRepair;
  for await (const { batch, position } of guard.batches([...byMachine.keys()])) {
    await guard.step(batch, {
      state: "repaired",
      impactOn: repairOf,
      run: async (_, drained) => {
        guard.summary.note(batch, "partly repaired, and its services can be down");
        await withReminders(`repairing ${namesOf(batch)} (${position})`, () =>
          mapAtOnce(batch, (machine) => repairMachine(repairOf(machine), drained.includes(machine))),
        );
      },
    });
  }
}

async function repairMachine({ machine, deployed, differences, restarts }: MachineRepair, isDrained: boolean): Promise<void> {
  // A package can replace any file, and an interrupted repair can have noted any file as changed.
  const needsAll = differences.some(({ kind }) => kind !== "file");
  const files = deployed.files.filter(({ path }) => needsAll || differences.some(({ name }) => name === path));
  // A restart waits for the quorum, for systemd, and for health.
  const seconds = SECONDS_TO_INSTALL + 3 * restarts.length * healthSecondsOf(machine);
  const script = repairingScript(machine, deployed, files, isDrained);
  await runScript(machine, script, { seconds }).catch((error: Error) => Promise.reject(machineFailure(machine, error)));
}
