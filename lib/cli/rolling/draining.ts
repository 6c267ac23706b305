import { agentsProgram, DrainCommand, SECONDS_TO_RECOVER, SECONDS_TO_REGISTER } from "../../mesos/operator-api/programs";
import { ClusterMachine } from "../cluster/cluster-machine";
import { namesOf } from "../cluster/names";
import { runProgram, runScript } from "../cluster/remote";
import { CONNECTIONS, machineFailure } from "../cluster/update-script";
import { Failure, TRY_AGAIN } from "../failure";
import { commandFor } from "../health/advice";
import { agentsOf, ClusterHealth } from "../health/cluster-health";
import { mastersInput } from "../health/reports";
import { mapConcurrently } from "../subprocess/subprocess";
import { withReminders } from "../terminal/progress";
import { FailureSummary } from "./failure-summary";
import { Impact } from "./impact";
import { Batch, byNodes } from "./order";

/** This file on a machine says that a command has drained its agent. It tells the next run to reactivate the agent. */
const DRAINED_MARK = "/var/lib/mesos-constructs/drained";

/** The agents that a run has drained, and must reactivate. Only the guarded step uses this. */
export class Drains {
  /** The machines with the mark. */
  public readonly marked = new Set<ClusterMachine>();
  /** The agents that no master listed when it was time to reactivate them. */
  public readonly overdue = new Set<ClusterMachine>();

  public constructor(private readonly summary: FailureSummary) {}

  /** Notes the agents that can be drained now. */
  public note(health: ClusterHealth, machines: Batch): void {
    machines
      .filter((machine) => ["drained", "unknown"].includes(health.agentState(machine) ?? "") && !health.isHeld(machine))
      .forEach((machine) => this.summary.drained.add(machine));
  }

  /** Drains agents of a batch like a rolling update. Unless all tasks end, this skips the agents whose tasks all use checkpoints. */
  public async drain(
    health: ClusterHealth,
    agents: Batch,
    batch: Batch,
    impactOn: (machine: ClusterMachine) => Impact,
  ): Promise<void> {
    const returning = agents.filter((agent) => impactOn(agent).staysDrained !== true && !health.isHeld(agent));
    // The mark would end with the instance.
    await this.mark(
      returning.filter((agent) => impactOn(agent).replaced === undefined),
      true,
    );
    returning.forEach((agent) => this.summary.drained.add(agent));
    for (const reason of new Set(agents.map((agent) => impactOn(agent).endsTasks))) {
      const own = agents.filter((agent) => impactOn(agent).endsTasks === reason);
      const undo = commandFor(health, "drain --undo", own);
      const advice = `Add agents or scale down the applications that do not fit, and ${TRY_AGAIN}, or bring the agents back with ${undo}`;
      await changeAgents("drain", health, own, batch, { reason, ...(impactOn(own[0]).staysDrained && { held: true, advice }) });
    }
  }

  /** Reactivates the registered agents among machines, unless an operator has drained them. It waits for the applications that have moved. */
  public async reactivate(health: ClusterHealth, machines: Batch): Promise<void> {
    const { drained } = this.summary;
    this.note(health, machines);
    for (const batch of byNodes(machines)) {
      const agents = batch.filter((machine) => ["active", "drained"].includes(health.agentState(machine) ?? ""));
      if (agents.length > 0) {
        await changeAgents("undrain", health, agents, batch);
      }
      agents.forEach((agent) => drained.delete(agent));
      batch.forEach((machine) => this.overdue[drained.has(machine) ? "add" : "delete"](machine));
      await this.mark(
        batch.filter((machine) => this.marked.has(machine) && !drained.has(machine)),
        false,
      );
    }
  }

  /** Reverts the drains of operators. */
  public async release(health: ClusterHealth, agents: Batch): Promise<void> {
    for (const batch of byNodes(agents)) {
      await changeAgents("undrain", health, batch, batch, { held: true });
    }
  }

  private async mark(machines: Batch, isDrained: boolean): Promise<void> {
    const change = async (machine: ClusterMachine) => {
      await runScript(machine, `${isDrained ? "touch" : "rm -f"} ${DRAINED_MARK}`, { seconds: 60 }).catch((error: Error) =>
        Promise.reject(machineFailure(machine, error)),
      );
      this.marked[isDrained ? "add" : "delete"](machine);
    };
    await mapConcurrently(machines, change, CONNECTIONS);
  }
}

/** One master records the applications that lost tasks, so both commands use the first healthy master outside the batch. */
export async function changeAgents(
  command: DrainCommand,
  health: ClusterHealth,
  agents: Batch,
  batch: Batch,
  purpose: { readonly reason?: string; readonly held?: boolean; readonly advice?: string } = {},
): Promise<void> {
  const [{ nodes }] = batch;
  const { grace = 0, drains } = agentsOf(nodes) ?? {};
  const healthy = health.mastersOf(nodes)?.nodes.machines.filter((machine) => health.runs(machine, "mesos-master")) ?? [];
  const master = healthy.find((machine) => !batch.includes(machine)) ?? healthy[0];
  const healthSeconds = nodes.access?.healthSeconds ?? SECONDS_TO_RECOVER;
  const seconds = grace + SECONDS_TO_REGISTER;
  const input = {
    masters: mastersInput(master, health.checksOf(master)),
    agents: agents.map(({ fqdn }) => fqdn).join(" "),
    what: "agents",
    ...purpose,
    ...{ grace, drains, seconds, healthSeconds },
    again: TRY_AGAIN,
    acls: drains === true ? ["drainAgents", "reactivateAgents"] : ["getMaintenanceSchedules", "updateMaintenanceSchedules"],
  };
  const text = `${command === "drain" ? "draining" : "reactivating"} ${namesOf(agents)}`;
  // Jobs can finish first. Then agents that share an application are drained one at a time.
  const options = {
    seconds: grace + (seconds + healthSeconds) * agents.length + (purpose.held ? healthSeconds : 0) + 60,
    showsProgress: true,
  };
  await withReminders(text, () => runProgram(master, { program: agentsProgram(command), input: () => input }, options)).catch(
    ({ message }: Error) => {
      throw new Failure(`${text} failed: ${message}`, "run this command again to continue");
    },
  );
}
