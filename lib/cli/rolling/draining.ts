import { agentsProgram, DrainCommand, SECONDS_TO_RECOVER, SECONDS_TO_REGISTER } from "../../mesos/operator-api/programs";
import { Cluster } from "../cluster/cluster";
import { ClusterMachine } from "../cluster/cluster-machine";
import { namesOf } from "../cluster/names";
import { runProgram } from "../cluster/remote";
import { Failure } from "../failure";
import { mastersInput } from "../health/reports";
import { agentsOf, Survey } from "../health/survey";
import { withReminders } from "../terminal/progress";
import { Ledger } from "./ledger";
import { Batch, byNodes } from "./order";

/**
 * Drains the agents among the machines of a batch, like a rolling update, and waits for Marathon's applications.
 *
 * @param reason why all tasks end. Without it, only the agents restart, and only those with tasks without checkpoints are drained
 */
export async function drain(survey: Survey, batch: Batch, ledger: Ledger, reason?: string): Promise<void> {
  // An agent can register again after the survey. The drain looks for itself, and skips those that are still away.
  const agents = batch.filter(
    (machine) => isRegistered(survey, machine) || (survey.agentState(machine) !== undefined && !survey.isOff(machine)),
  );
  agents.forEach((agent) => ledger.drained.add(agent));
  await changeAgents("drain", survey, agents, batch, reason);
}

/** Reactivates the registered agents among machines, and waits for Marathon's applications. If no master answers, they stay in the ledger. */
export async function reactivate(survey: Survey, machines: readonly ClusterMachine[], ledger: Ledger): Promise<void> {
  noteDrained(survey, machines, ledger);
  for (const batch of byNodes(machines)) {
    const agents = batch.filter((machine) => isRegistered(survey, machine));
    await changeAgents("undrain", survey, agents, batch);
    agents.forEach((agent) => ledger.drained.delete(agent));
  }
}

/** Takes over the agents that an earlier run can have drained. */
export function noteDrained(survey: Survey, machines: readonly ClusterMachine[], ledger: Ledger): void {
  for (const machine of machines.filter(({ nodes }) => survey.mastersOf(nodes)?.nodes.access !== undefined)) {
    if (survey.agentState(machine)?.startsWith("drain") ?? true) {
      ledger.drained.add(machine);
    }
  }
}

/** Makes a last attempt for the agents in the ledger. Throws an error if one stays drained. */
export async function reactivateRest(cluster: Cluster, ledger: Ledger): Promise<void> {
  if (ledger.drained.size > 0) {
    await reactivate(await Survey.of(cluster), [...ledger.drained], ledger);
  }
  if (ledger.drained.size > 0) {
    throw new Failure(
      `cannot reactivate ${namesOf([...ledger.drained])}, because no master lists these agents`,
      `repair the cluster with the help of ${cluster.command("status")}, and run this command again`,
    );
  }
}

function isRegistered(survey: Survey, machine: ClusterMachine): boolean {
  return /^(active|drain)/.test(survey.agentState(machine) ?? "");
}

/** One master records the applications that lost tasks, so both commands use the first healthy master outside the batch. */
async function changeAgents(command: DrainCommand, survey: Survey, agents: Batch, batch: Batch, reason?: string): Promise<void> {
  const [{ nodes }] = batch;
  const { grace = 0, drains } = agentsOf(nodes) ?? {};
  const { from, nodes: masters } = survey.mastersOf(nodes) ?? {};
  if (agents.length === 0 || from === undefined) {
    return;
  }
  const master = masters?.machines.find((machine) => !batch.includes(machine) && survey.runs(machine, "mesos-master")) ?? from;
  const healthSeconds = nodes.access?.healthSeconds ?? SECONDS_TO_RECOVER;
  const seconds = grace + SECONDS_TO_REGISTER;
  const input = {
    ...{
      masters: mastersInput(master, survey.checksOf(master)),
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
