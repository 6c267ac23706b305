import type { DrainInput } from "../../lib/contracts/programs/masters-inputs";
import {
  agentsProgram,
  DrainCommand,
  SECONDS_TO_RECOVER,
  SECONDS_TO_REGISTER,
} from "../../lib/contracts/programs/masters-programs";
import { ClusterMachine } from "../cluster/cluster-machine";
import { namesOf } from "../cluster/names";
import { runProgram } from "../cluster/remote";
import { Failure, TRY_AGAIN } from "../failure";
import { commandFor } from "../health/advice";
import { agentsOf, ClusterHealth } from "../health/cluster-health";
import { mastersInput } from "../health/reports";
import { Operation } from "../operation/operation";
import { withReminders } from "../terminal/progress";
import { guardedCall } from "./guarded-call";
import { Impact } from "./impact";
import { Batch, byNodes } from "./order";

/**
 * How long a reactivation waits for the lock. A waiting deployment has a claim only for a moment, and an election takes a few
 * seconds.
 */
const SECONDS_TO_CONFIRM = 120;

/**
 * Drains and reactivates agents for an operation. A drained agent has one of three owners:
 *
 * - an operator, if the masters report the agent as held
 * - the operation, if its record lists the agent
 * - a deployment, in all other cases
 */
export class Drains {
  private readonly drainedByRun = new Set<ClusterMachine>();

  public constructor(private readonly operation: Operation) {}

  /** Whether the operation must reactivate the agent. */
  public owns({ fqdn }: ClusterMachine): boolean {
    return this.operation.obligations.drained.has(fqdn);
  }

  /** Whether this run has drained the agent, as opposed to an earlier run. */
  public hasDrained(machine: ClusterMachine): boolean {
    return this.drainedByRun.has(machine);
  }

  public isDrainedByDeployment(health: ClusterHealth, machine: ClusterMachine): boolean {
    return health.agentState(machine) === "drained" && !health.isHeld(machine) && !this.owns(machine);
  }

  /**
   * Throws an error if a deployment has drained other agents of the same masters. Waiting would not help, because the deployment
   * needs the lock to reactivate them.
   */
  public checkNoDeployment(health: ClusterHealth, agents: Batch): void {
    const [active] = agents.filter((agent) => health.agentState(agent) === "active");
    const masters = active && health.mastersOf(active.nodes);
    const drainedByDeployment = health.cluster.machines.filter(
      (machine) =>
        masters !== undefined && this.isDrainedByDeployment(health, machine) && health.mastersOf(machine.nodes) === masters,
    );
    if (drainedByDeployment.length > 0) {
      throw new Failure(
        `cannot drain ${active.hostname} while a deployment, or a command that was given up, has drained ${namesOf(drainedByDeployment)}`,
        `finish that deployment, or run ${commandFor(health, "drain --undo", drainedByDeployment)}. Then run this command again`,
      );
    }
  }

  /**
   * Adds the agents that the operation must reactivate to its obligations. The record must have them before their drain begins.
   */
  public takeOwnership(health: ClusterHealth, agents: Batch, impactOn: (machine: ClusterMachine) => Impact): void {
    for (const agent of agents) {
      if (impactOn(agent).staysDrained !== true && !health.isHeld(agent) && !this.isDrainedByDeployment(health, agent)) {
        this.operation.obligations.drained.add(agent.fqdn);
        this.drainedByRun.add(agent);
      }
    }
  }

  /**
   * Removes agents from the obligations, because this run has skipped their drain. If such an agent registers as drained later, a
   * deployment has drained it.
   */
  public disown(agents: Batch): void {
    const inherited = this.operation.earlier?.drained ?? [];
    this.forget(agents.filter(({ fqdn }) => !inherited.includes(fqdn)));
  }

  /**
   * Drains some agents of a batch, as a rolling update does. If the impact only restarts an agent, the program skips it when all
   * of its tasks use checkpoints.
   */
  public async drain(
    health: ClusterHealth,
    agents: Batch,
    batch: Batch,
    impactOn: (machine: ClusterMachine) => Impact,
  ): Promise<void> {
    const { acceptedApplications: accepted, mayBeDown } = this.operation;
    for (const reason of new Set(agents.map((agent) => impactOn(agent).endsTasks))) {
      const sameReason = agents.filter((agent) => impactOn(agent).endsTasks === reason);
      const undo = commandFor(health, "drain --undo", sameReason);
      const advice = `Add agents or scale down the applications that do not fit, and ${TRY_AGAIN}, or bring the agents back with ${undo}`;
      const operatorDrain = impactOn(sameReason[0]).staysDrained === true ? { held: true, advice } : {};
      await changeAgents("drain", health, sameReason, batch, { reason, accepted, mayBeDown, ...operatorDrain });
    }
  }

  /**
   * Reactivates the registered agents among machines, unless an operator or a deployment has drained them. It waits for the applications that
   * have moved. An agent that no master lists stays in the record, for a later attempt.
   */
  public async reactivate(health: ClusterHealth, machines: Batch): Promise<void> {
    const isListed = (machine: ClusterMachine) => ["active", "drained"].includes(health.agentState(machine) ?? "");
    for (const batch of byNodes(machines)) {
      const agents = batch.filter((machine) => isListed(machine) && !this.isDrainedByDeployment(health, machine));
      if (agents.length > 0) {
        await this.withLock(() =>
          changeAgents("undrain", health, agents, batch, { accepted: this.operation.acceptedApplications }),
        );
      }
      this.forget(batch.filter((machine) => agents.includes(machine) || health.agentState(machine) === undefined));
    }
  }

  /** Reactivates agents regardless of who has drained them. */
  public async release(health: ClusterHealth, agents: Batch): Promise<void> {
    for (const batch of byNodes(agents)) {
      await this.withLock(() =>
        changeAgents("undrain", health, batch, batch, { held: true, accepted: this.operation.acceptedApplications }),
      );
      this.forget(batch);
    }
  }

  /** Confirms the lock before a call. A run that has taken the lock from this one may be in a step with the same agents. */
  private withLock(call: () => Promise<void>): Promise<void> {
    const conditions = { read: async () => undefined, obstacleIn: () => undefined, seconds: SECONDS_TO_CONFIRM };
    return guardedCall(this.operation, conditions, call);
  }

  private forget(agents: Batch): void {
    agents.forEach(({ fqdn }) => this.operation.obligations.drained.delete(fqdn));
  }
}

/** Further input of `programs/api/drain.py` and `undrain.py`. */
interface DrainDetails {
  readonly reason?: string;
  /** Whether the drain is an operator's. */
  readonly held?: boolean;
  readonly advice?: string;
  /** The IDs of the applications that need not recover from earlier drains. */
  readonly accepted?: readonly string[];
  /** See `Operation.mayBeDown`. */
  readonly mayBeDown?: readonly string[];
}

/**
 * Runs the program that drains or reactivates agents. The drain records on one master which applications have lost tasks, and the
 * reactivation reads that. So both use the first healthy master outside the batch.
 */
export async function changeAgents(
  command: DrainCommand,
  health: ClusterHealth,
  agents: Batch,
  batch: Batch,
  details: DrainDetails = {},
): Promise<void> {
  const [{ nodes }] = batch;
  const { grace = 0, drains } = agentsOf(nodes) ?? {};

  const healthyMasters = health.mastersOf(nodes)?.nodes.machines.filter((machine) => health.runs(machine, "mesos-master")) ?? [];
  const master = healthyMasters.find((machine) => !batch.includes(machine)) ?? healthyMasters[0];
  const text = `${command === "drain" ? "draining" : "reactivating"} ${namesOf(agents)}`;
  if (master === undefined) {
    throw new Failure(
      `${text} failed, because no master is healthy`,
      `repair the cluster with the help of ${health.cluster.command("status")}, and run this command again`,
    );
  }

  const healthSeconds = nodes.access?.healthSeconds ?? SECONDS_TO_RECOVER;
  const seconds = grace + SECONDS_TO_REGISTER;
  const input: DrainInput = {
    masters: mastersInput(master, health.checksOf(master)),
    agents: agents.map(({ fqdn }) => fqdn).join(" "),
    what: "agents",
    ...details,
    ...{ grace, drains, seconds, healthSeconds },
    again: TRY_AGAIN,
    isCommand: true,
    acls: drains === true ? ["drainAgents", "reactivateAgents"] : ["getMaintenanceSchedules", "updateMaintenanceSchedules"],
  };

  // Jobs can finish first. Then agents that share an application are drained one at a time.
  const options = {
    seconds: grace + (seconds + healthSeconds) * agents.length + (details.held ? healthSeconds : 0) + 60,
    showsProgress: true,
  };
  await withReminders(text, () => runProgram(master, { program: agentsProgram(command), input: () => input }, options)).catch(
    ({ message }: Error) => {
      throw new Failure(`${text} failed: ${message}`, "run this command again to continue");
    },
  );
}
