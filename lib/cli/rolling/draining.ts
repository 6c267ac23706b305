import { agentsProgram, DrainCommand } from "../../mesos/operator-api/programs";
import { ClusterMachine } from "../cluster/cluster-machine";
import { namesOf } from "../cluster/names";
import { runProgram } from "../cluster/remote";
import { Failure } from "../failure";
import { mastersInput } from "../health/reports";
import { agentsOf, Survey } from "../health/survey";
import { withReminders } from "../progress";

const SECONDS_TO_REGISTER = 600;
const SECONDS_TO_RECOVER = 300;

/**
 * Drains or reactivates the registered agents among machines of one group or pool, like a rolling update. Both wait for Marathon's applications.
 *
 * One master records the applications that lost tasks, so both commands use the first healthy master that stays.
 *
 * @param reason why all tasks end. Without it, only the agents restart, and only those with tasks without checkpoints are drained
 */
export async function changeAgents(
  command: DrainCommand,
  survey: Survey,
  batch: readonly ClusterMachine[],
  reason?: string,
): Promise<void> {
  const agents = batch.filter((machine) => {
    const state = survey.agentState(machine);
    // An agent can register again after the survey. The drain looks for itself, and skips those that are still away.
    const canReturn = command === "drain" && state !== undefined && !survey.isOff(machine);
    return state === "active" || state === "drained" || canReturn;
  });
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
