import { Cluster } from "../../cluster/cluster";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { namesOf } from "../../cluster/names";
import { runScript } from "../../cluster/remote";
import { PoolMember } from "../../cluster/scaling-pool";
import { Failure } from "../../failure";
import { ClusterHealth } from "../../health/cluster-health";
import { drain, noteDrained, reactivate, reactivateRest } from "../../rolling/draining";
import { FailureSummary } from "../../rolling/failure-summary";
import { roll } from "../../rolling/loop";
import { batchesOf } from "../../rolling/order";
import { mapConcurrently } from "../../subprocess/subprocess";
import { withReminders } from "../../terminal/progress";
import { DRAINED_MARK, healthSecondsOf, repairingScript } from "./machine-script";
import { CONNECTIONS, MachineRepair } from "./machines";

/** The wait for a different update of the machine, and the installation of packages. */
const SECONDS_TO_INSTALL = 1800;

/** The steps of the repair in words. */
export function machinePlan(health: ClusterHealth, repairs: readonly MachineRepair[]): string[] {
  const byMachine = new Map(repairs.map((repair) => [repair.machine, repair]));
  return batchesOf(health, [...byMachine.keys()]).map((batch) => {
    const own = batch.map((machine) => byMachine.get(machine) as MachineRepair);
    const drained = own.filter((repair) => needsDrain(health, repair)).map(({ machine }) => machine);
    const exposed = own
      .filter((repair) => losesTasks(health, repair) && !needsDrain(health, repair) && canHaveTasks(health, repair.machine))
      .map(({ machine }) => machine);
    const restarts = [...new Set(own.flatMap((repair) => repair.restarts))];
    return [
      ...(drained.length > 0 ? [`drain ${namesOf(drained)}`] : []),
      `restore ${namesOf(batch)}`,
      restarts.length > 0 ? `restart ${restarts.join(", ")}` : "restart nothing",
      ...(exposed.length > 0 ? [`this can end tasks on ${namesOf(exposed)} without a drain`] : []),
    ].join("; ");
  });
}

/** Repairs machines in the order of a rolling update, and with its health checks. */
export async function repairMachines(
  cluster: Cluster,
  repairs: readonly MachineRepair[],
  summary: FailureSummary,
): Promise<void> {
  if (repairs.length === 0) {
    return;
  }
  const byMachine = new Map(repairs.map((repair) => [repair.machine, repair]));
  const first = await ClusterHealth.of(cluster, { checkpoints: true });
  const withoutTasks = new Set(repairs.filter(({ isDrained }) => isDrained).map(({ machine }) => machine));
  noteDrained(first, [...withoutTasks], summary);
  await roll(first, [...byMachine.keys()], async (health, batch, progress) => {
    const own = batch.map((machine) => byMachine.get(machine) as MachineRepair);
    const toDrain = own.filter((repair) => needsDrain(health, repair, first));
    await mark(
      toDrain.map(({ machine }) => machine),
      "touch",
    );
    for (const reason of new Set(toDrain.map(({ endsTasks }) => endsTasks))) {
      const agents = toDrain.filter(({ endsTasks }) => endsTasks === reason).map(({ machine }) => machine);
      agents.forEach((agent) => withoutTasks.add(agent));
      await drain(health, agents, summary, reason);
    }
    summary.note(batch, "partly repaired, and its services can be down");
    await withReminders(`repairing ${namesOf(batch)} (${progress})`, () =>
      mapConcurrently(own, (repair) => repairMachine(repair, withoutTasks.has(repair.machine)), CONNECTIONS),
    );
    summary.note(batch, "repaired");
    await reactivate(
      health,
      batch.filter((machine) => withoutTasks.has(machine)),
      summary,
    );
  });
  await reactivateRest(cluster, summary);
  await mark([...withoutTasks], "rm -f");
}

/** @param first the reading that knows the frameworks without checkpoints */
function losesTasks(first: ClusterHealth, { machine, restartsAgent, endsTasks }: MachineRepair): boolean {
  const hasFragileTasks = (first.mastersOf(machine.nodes)?.report?.withoutCheckpoints.length ?? 0) > 0;
  return endsTasks !== undefined || (restartsAgent && hasFragileTasks);
}

function canHaveTasks(health: ClusterHealth, machine: ClusterMachine): boolean {
  const isEmpty = health.agentState(machine) === "drained" && !health.isDraining(machine);
  return machine.checks.some(({ kind }) => kind === "mesos-agent") && !isEmpty;
}

/** An agent that an operator has drained stays as it is. */
function needsDrain(health: ClusterHealth, repair: MachineRepair, first = health): boolean {
  const { machine, isDrained } = repair;
  return losesTasks(first, repair) && !(machine instanceof PoolMember) && (health.agentState(machine) === "active" || isDrained);
}

async function mark(machines: readonly ClusterMachine[], command: "touch" | "rm -f"): Promise<void> {
  await mapConcurrently(machines, (machine) => run(machine, `${command} ${DRAINED_MARK}`, 60), CONNECTIONS);
}

function repairMachine({ machine, deployed, differences, restarts }: MachineRepair, isDrained: boolean): Promise<void> {
  // A package can replace any file, and an interrupted repair can have noted any file as changed.
  const needsAll = differences.some(({ kind }) => kind !== "file");
  const files = deployed.files.filter(({ path }) => needsAll || differences.some(({ name }) => name === path));
  // A restart waits for the quorum, for systemd, and for health.
  const seconds = SECONDS_TO_INSTALL + 3 * restarts.length * healthSecondsOf(machine);
  return run(machine, repairingScript(machine, deployed, files, isDrained), seconds);
}

async function run(machine: ClusterMachine, script: string, seconds: number): Promise<void> {
  await runScript(machine, script, { seconds }).catch(({ message }: Error) => {
    throw new Failure(
      `${machine.hostname}: ${message.replaceAll(`${machine.hostname}: `, "").replace(/\bapply again\b/g, "try again")}`,
      "correct this, and run the command again to continue",
    );
  });
}
