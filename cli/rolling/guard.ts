import { ClusterMachine } from "../cluster/cluster-machine";
import { namesOf } from "../cluster/names";
import { PoolMember, ScalingPool } from "../cluster/scaling-pool";
import { Failure } from "../failure";
import { agentsOf, ClusterHealth } from "../health/cluster-health";
import { failed, Problem } from "../health/problems";
import { NoAnswer } from "../health/reading";
import { instanceCounts } from "../operation/applications";
import {
  Baseline,
  baselineOf,
  checkLossNames,
  machinesWithNames,
  shortfallsOf,
  withAcceptedLosses,
  withMissingCounts,
  withOutages,
} from "../operation/baseline";
import { FailureSummary } from "../operation/failure-summary";
import { Operation } from "../operation/operation";
import { Action, Outcome } from "./action";
import { Drains } from "./draining";
import { guardedCall, lacksZooKeeperQuorum } from "./guarded-call";
import { Batch, batchesOf, LeadsOf, quorumsOf } from "./order";
import { electionObstacle } from "./releases";
import { isRepair, needsRepair } from "./repairs";
import { ReturnToService } from "./return-to-service";
import { Takedown } from "./takedown";
import { bootSeconds, isUp, obstacleOf, waitFor, waitForBaseline } from "./waiting";

/**
 * Takes batches of machines through a change without costing a quorum or tasks. A command calls `start()`, then `step()` for each
 * of `batches()`, and then `finish()`. `Takedown` is the first half of a step, and `ReturnToService` is the second half.
 */
export class Guard {
  /**
   * @param confirmed the reading behind the plan that the user has confirmed. That plan's drains happen even if later readings
   * differ
   */
  public static async start(confirmed: ClusterHealth, operation: Operation): Promise<Guard> {
    const guard = new Guard(confirmed, await confirmed.again(), operation);
    guard.setBaseline();
    return guard;
  }

  private readonly drains: Drains;
  private readonly returnToService: ReturnToService;
  /** The machines whose steps this run has finished. */
  private readonly finishedMachines: ClusterMachine[] = [];

  private constructor(
    private readonly confirmed: ClusterHealth,
    /** The reading after the last step. */
    public health: ClusterHealth,
    public readonly operation: Operation,
  ) {
    this.drains = new Drains(operation);
    this.returnToService = new ReturnToService(operation, this.drains);
  }

  public get summary(): FailureSummary {
    return this.operation.summary;
  }

  /**
   * Yields the batches, each with a position such as "2 of 5". It chooses each batch after the previous step, because leaders
   * change and machines fail. The machines of an unfinished step come first, unless the usual order starts with broken machines.
   */
  public async *batches(
    machines: Batch,
    findLeaders?: (health: ClusterHealth) => Promise<LeadsOf>,
  ): AsyncGenerator<{ batch: Batch; position: string }> {
    let remaining = machines;
    while (remaining.length > 0) {
      const { health } = this;
      const leadsOf = await findLeaders?.(health);
      const [usualBatch] = batchesOf(health, remaining, leadsOf);
      const unfinished = remaining.filter((machine) => this.operation.obligations.isInStep(machine));
      const isUrgent = usualBatch.every((machine) => !isUp(health, machine));
      const [batch] = isUrgent || unfinished.length === 0 ? [usualBatch] : batchesOf(health, unfinished, leadsOf);
      remaining = remaining.filter((machine) => !batch.includes(machine));
      yield { batch, position: `${machines.length - remaining.length} of ${machines.length}` };
    }
  }

  /**
   * The guarded step. It waits until the action is safe, drains the agents, and runs the action. Then it reactivates the agents,
   * and waits until the cluster is as healthy as before.
   */
  public async step(batch: Batch, action: Action): Promise<void> {
    const { impactOn } = action;
    const { operation, drains } = this;
    const repairsBatch = action.isSuspect === true || batch.every((machine) => needsRepair(operation, this.health, machine));
    if (operation.isGuest) {
      // A guest may only repair, and its machines may have recovered since its plan.
      operation.admit({ isRepair: isRepair(operation, this.health, batch) });
    } else if (operation.hasBegun && !repairsBatch) {
      // A repair skips this, because the cluster may recover only after the repair.
      this.health = await this.returnToService.finishEarlierSteps(this.health, batch);
    }
    const revert = (machines: Batch) => this.revert(machines);
    const { before, drained } = await new Takedown(
      operation,
      drains,
      this.confirmed,
      this.finishedMachines,
      batch,
      action,
      revert,
    ).run();

    // An Auto Scaling group starts new machines under new names, so its old machines do not return.
    const replaced = batch.filter((machine) => impactOn(machine).replaced !== undefined && !(machine instanceof PoolMember));
    const changed = batch.filter((machine) => impactOn(machine).replaced !== undefined || before.mayRun(machine));
    // The step must reactivate these machines' agents, or renew an operator's drain for an agent with a new ID.
    const toReactivate = changed.filter(
      (machine) => replaced.includes(machine) || (drained.includes(machine) && impactOn(machine).staysDrained !== true),
    );
    // A restart need not cure the problems that a machine had before, so the step does not wait for such a machine.
    const mustBecomeHealthy = toReactivate.filter((machine) => replaced.includes(machine) || isUp(before, machine));
    await this.returnToService.bringBack(before, toReactivate, mustBecomeHealthy, action);
    this.summary.note(changed, action.state);
    this.health = await waitForBaseline(before, this.requiredAfter(before), batch, { mayBeOff: operation.mayBeOff });
    await this.endStep(batch);
  }

  /** A step for an outage that the user has confirmed. Before it, it waits only for releases. Afterwards, it waits as `step()` does. */
  public async stepWithOutage(machines: Batch, action: Outcome & Pick<Action, "impactOn" | "run">): Promise<void> {
    const { operation, confirmed } = this;
    const voters = machines.filter((machine) => quorumsOf(this.health, machine).length > 0);
    const conditions = {
      read: () => this.health.again(),
      obstacleIn: (health: ClusterHealth) =>
        electionObstacle(health, machines, action.impactOn, { confirmed, accepted: operation.acceptedLosses }),
      onSafe: () => operation.beginStep(voters),
      lacksQuorum: lacksZooKeeperQuorum,
      seconds: bootSeconds(machines[0]),
    };
    const before = await guardedCall(operation, conditions, async (health) => {
      await action.run(health, []);
      return health;
    });
    const drained = machines.filter((machine) => this.drains.owns(machine));
    await this.returnToService.bringBack(before, drained, machines, action);
    this.health = await waitForBaseline(before, this.requiredAfter(before), machines);
    await this.endStep(machines);
  }

  /**
   * Waits until the cluster meets the baseline, and then lets Terraform's own step renew a whole pool. That step sees only the
   * health checks that Mesos runs, so this waits for the applications again afterwards.
   *
   * @param check throws an error if the renewal cannot begin
   */
  public async delegateToTerraform(
    pool: ScalingPool,
    check: (health: ClusterHealth) => void,
    apply: () => Promise<void>,
  ): Promise<void> {
    const { operation } = this;
    const baseline = operation.obligations.baseline ?? baselineOf(this.health);
    const conditions = {
      read: () => this.health.again(),
      obstacleIn: (health: ClusterHealth) => {
        check(health);
        return obstacleOf([...silentMarathons(health, pool), ...shortfallsOf(baseline, health)], { canAcceptLoss: true });
      },
      onSafe: (health: ClusterHealth) => {
        operation.obligations.baseline = withMissingCounts(baseline, instanceCounts(health));
        operation.beginStep([]);
      },
      seconds: bootSeconds(pool),
    };
    await guardedCall(operation, conditions, () => operation.withUpdatesAllowed(apply));
    this.health = await waitForBaseline(this.health, operation.obligations.baseline ?? baseline, []);
  }

  /** Completes the step of an earlier run, which has replaced, rebooted, or restarted these machines. */
  public async resumeStep(batch: Batch, outcome: Outcome): Promise<void> {
    await this.returnToService.bringBack(this.health, batch, batch, outcome);
    this.health = await waitForBaseline(this.health, this.requiredAfter(this.health), batch);
    await this.endStep(batch);
  }

  /** Undoes a step whose action did not happen: it starts the services that the step has stopped, and reactivates its agents. */
  public async revert(machines: Batch): Promise<void> {
    if (machines.length > 0) {
      await this.returnToService.undo(this.health, machines);
      this.health = await this.health.again();
    }
  }

  /** Reactivates agents, also those that an operator has drained, and waits for the applications that their drain has moved. */
  public async release(agents: Batch): Promise<void> {
    const withUnknownState = (health: ClusterHealth) => agents.filter((agent) => health.agentState(agent) === "unknown");
    if (withUnknownState(this.health).length > 0) {
      const status = () => this.health.cluster.command("status");
      const problemsIn = (health: ClusterHealth) =>
        withUnknownState(health).map((agent) => failed(agent, "the masters do not answer", status));
      this.health = await waitFor(this.health, agents, problemsIn);
    }
    await this.drains.release(this.health, agents);
    this.health = await this.health.again();
  }

  /**
   * Meets all obligations of the operation, or throws an error. A guest is responsible only for the agents that it has drained
   * itself.
   */
  public async finish(): Promise<void> {
    const { operation, drains } = this;
    if (!operation.isGuest) {
      this.health = await this.returnToService.finishEarlierSteps(this.health);
    }
    const stillDrained = this.health.machines.filter(
      (agent) => drains.owns(agent) && (!operation.isGuest || drains.hasDrained(agent)),
    );
    if (stillDrained.length > 0) {
      throw new Failure(
        `cannot reactivate ${namesOf(stillDrained)}, because no master lists these agents`,
        `repair the cluster with the help of ${this.health.cluster.command("status")}. Then run this command again, with ` +
          `--accept-loss ${stillDrained[0].hostname} if it cannot recover`,
      );
    }
  }

  /**
   * Sets the first baseline, or keeps the baseline of an earlier run. In both cases, it applies the losses that the user has
   * accepted.
   */
  private setBaseline(): void {
    const { health, operation } = this;
    const { obligations, acceptedLosses } = operation;
    checkLossNames(health, acceptedLosses);
    const { baseline = withMissingCounts(baselineOf(health), instanceCounts(this.confirmed)) } = obligations;
    obligations.baseline = withOutages(withAcceptedLosses(baseline, health, acceptedLosses), operation.mayBeDown);
    const lost = machinesWithNames(health, acceptedLosses).filter((machine) => !isUp(health, machine));
    obligations.endStep(lost);
    for (const { fqdn } of lost.filter((machine) => !mayNeedReactivation(health, machine))) {
      obligations.drained.delete(fqdn);
    }
    operation.avoidForRecord((machine) => health.isOff(machine));
  }

  /** The health that must return after a step that began with this reading. */
  private requiredAfter(before: ClusterHealth): Baseline {
    return withOutages(baselineOf(before), this.operation.mayBeDown);
  }

  private async endStep(batch: Batch): Promise<void> {
    const { operation, health } = this;
    this.finishedMachines.push(...batch);
    operation.endStep(batch);
    operation.avoidForRecord((machine) => health.isOff(machine));
    await operation.save();
  }
}

/**
 * A problem for each of the pool's Marathons that did not answer. Without Marathon, nothing shows whether the applications have
 * recovered.
 */
function silentMarathons(health: ClusterHealth, pool: ScalingPool): Problem[] {
  const masters = agentsOf(pool.nodes)?.masters;
  const status = () => health.cluster.command("status");
  return health.marathons.flatMap(({ nodes, marathon, report }) =>
    report instanceof NoAnswer && nodes.access !== undefined && marathon.masters === masters
      ? failed(marathon.service, `no answer: ${report.error.message}`, status)
      : [],
  );
}

/** Whether the agent may still need to be reactivated: the masters report it as active or drained, or they do not answer. */
function mayNeedReactivation(health: ClusterHealth, machine: ClusterMachine): boolean {
  return ["active", "drained", "unknown"].includes(health.agentState(machine) ?? "");
}
