import { agentsProgram, DrainCommand, SECONDS_TO_RECOVER, SECONDS_TO_REGISTER } from "../../mesos/operator-api/programs";
import { Cluster } from "../cluster/cluster";
import { ClusterMachine } from "../cluster/cluster-machine";
import { namesOf } from "../cluster/names";
import { runProgram } from "../cluster/remote";
import { Failure } from "../failure";
import { mastersInput } from "../health/reports";
import { agentsOf, ClusterHealth } from "../health/cluster-health";
import { withReminders } from "../terminal/progress";
import { FailureSummary } from "./failure-summary";
import { Batch, byNodes } from "./order";

/**
 * Drains the agents among the machines of a batch, like a rolling update, and waits for Marathon's applications.
 *
 * @param reason why all tasks end. Without it, only the agents restart, and only those with tasks without checkpoints are drained
 */
export async function drain(health: ClusterHealth, batch: Batch, summary: FailureSummary, reason?: string): Promise<void> {
  // An agent can register again after the reading. The drain looks for itself, and skips those that are still away.
  const agents = batch.filter(
    (machine) => isRegistered(health, machine) || (health.agentState(machine) !== undefined && !health.isOff(machine)),
  );
  agents.forEach((agent) => summary.drained.add(agent));
  await changeAgents("drain", health, agents, batch, reason);
}

/** Reactivates the registered agents among machines, and waits for Marathon's applications. If no master answers, they stay in the summary. */
export async function reactivate(
  health: ClusterHealth,
  machines: readonly ClusterMachine[],
  summary: FailureSummary,
): Promise<void> {
  noteDrained(health, machines, summary);
  for (const batch of byNodes(machines)) {
    const agents = batch.filter((machine) => isRegistered(health, machine));
    await changeAgents("undrain", health, agents, batch);
    agents.forEach((agent) => summary.drained.delete(agent));
  }
}

/** Takes over the agents that an earlier run can have drained. */
export function noteDrained(health: ClusterHealth, machines: readonly ClusterMachine[], summary: FailureSummary): void {
  for (const machine of machines.filter(({ nodes }) => health.mastersOf(nodes)?.nodes.access !== undefined)) {
    if (health.agentState(machine)?.startsWith("drain") ?? true) {
      summary.drained.add(machine);
    }
  }
}

/** Makes a last attempt for the agents in the summary. Throws an error if one stays drained. */
export async function reactivateRest(cluster: Cluster, summary: FailureSummary): Promise<void> {
  if (summary.drained.size > 0) {
    await reactivate(await ClusterHealth.of(cluster), [...summary.drained], summary);
  }
  if (summary.drained.size > 0) {
    throw new Failure(
      `cannot reactivate ${namesOf([...summary.drained])}, because no master lists these agents`,
      `repair the cluster with the help of ${cluster.command("status")}, and run this command again`,
    );
  }
}

function isRegistered(health: ClusterHealth, machine: ClusterMachine): boolean {
  return /^(active|drain)/.test(health.agentState(machine) ?? "");
}

/** One master records the applications that lost tasks, so both commands use the first healthy master outside the batch. */
async function changeAgents(
  command: DrainCommand,
  health: ClusterHealth,
  agents: Batch,
  batch: Batch,
  reason?: string,
): Promise<void> {
  const [{ nodes }] = batch;
  const { grace = 0, drains } = agentsOf(nodes) ?? {};
  const { from, nodes: masters } = health.mastersOf(nodes) ?? {};
  if (agents.length === 0 || from === undefined) {
    return;
  }
  const master = masters?.machines.find((machine) => !batch.includes(machine) && health.runs(machine, "mesos-master")) ?? from;
  const healthSeconds = nodes.access?.healthSeconds ?? SECONDS_TO_RECOVER;
  const seconds = grace + SECONDS_TO_REGISTER;
  const input = {
    ...{
      masters: mastersInput(master, health.checksOf(master)),
      agents: agents.map(({ fqdn }) => fqdn).join(" "),
      what: "agents",
      reason,
    },
    ...{ grace, drains, seconds, healthSeconds },
    acls: drains === true ? ["drainAgents", "reactivateAgents"] : ["getMaintenanceSchedules", "updateMaintenanceSchedules"],
  };
  const text = `${command === "drain" ? "draining" : "reactivating"} ${namesOf(agents)}`;
  // Jobs can finish first. Then agents that share an application are drained one at a time.
  const options = { seconds: grace + (seconds + healthSeconds) * agents.length + 60, showsProgress: true };
  await withReminders(text, () => runProgram(master, { program: agentsProgram(command), input: () => input }, options)).catch(
    ({ message }: Error) => {
      throw new Failure(
        `${text} failed: ${message.replace(/\bapply again\b/g, "try again")}`,
        "run this command again to continue",
      );
    },
  );
}
