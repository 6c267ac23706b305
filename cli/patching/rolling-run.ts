import { ClusterMachine } from "../cluster/cluster-machine";
import { namesOf } from "../cluster/names";
import { runScript } from "../cluster/remote";
import { PoolMember } from "../cluster/scaling-pool";
import { CONNECTIONS, machineFailure } from "../cluster/update-script";
import { Failure } from "../failure";
import { ClusterHealth } from "../health/cluster-health";
import { RunProgress } from "../health/reports";
import { Operation } from "../operation/operation";
import { Guard } from "../rolling/guard";
import { Batch, batchesOf, byNodes } from "../rolling/order";
import { checkSteps } from "../rolling/plan";
import { isRepair } from "../rolling/repairs";
import { isUp } from "../rolling/waiting";
import { mapConcurrently } from "../subprocess/subprocess";
import { confirm } from "../terminal/confirm";
import { withReminders } from "../terminal/progress";
import { MachineAction } from "./machine-action";
import { PendingWork } from "./pending-work";
import { planLines } from "./plan-text";

/**
 * One run of `reboot` or `restart`. It takes machines through the guarded step, and skips those that an earlier run of the
 * operation has finished.
 */
export class RollingRun {
  public constructor(
    private readonly operation: Operation,
    private readonly health: ClusterHealth,
    private readonly work: PendingWork,
    private readonly action: MachineAction,
  ) {}

  /** Whether a run of any operation has marked the machine, but the reboot or restart has not happened. */
  public isBegun(machine: ClusterMachine): boolean {
    return this.markOn(machine)?.stage === "begun";
  }

  /** Whether an earlier run of this operation has rebooted or restarted the machine, so that this run only has to check it. */
  public isDone(machine: ClusterMachine): boolean {
    const canBeChecked = this.action.verify !== undefined || isUp(this.health, machine);
    const mark = this.markOn(machine);
    return mark?.request === this.operation.id && mark.stage === "done" && canBeChecked;
  }

  /**
   * Shows the plan, and runs it after the user's confirmation. Returns the machines of earlier runs that this run has only
   * checked.
   *
   * @param reasons the machines to work on, each with its reason for the plan
   * @param notes further lines of the plan
   */
  public async run(reasons: ReadonlyMap<ClusterMachine, string>, notes: readonly string[], yes?: boolean): Promise<Batch> {
    const { operation, health, work } = this;
    const { findLeaders, impactOn, state } = this.action;
    const machines = [...reasons.keys()];
    const resumed = [...work.keys()].filter((machine) => !reasons.has(machine) && this.isDone(machine));
    if (machines.length + resumed.length === 0 && !operation.isResumed) {
      return [];
    }
    const operationNotes = operation.admit({ isRepair: isRepair(operation, health, machines) });
    const notUpdated = machines.filter((machine) => !(machine instanceof PoolMember) && work.get(machine)?.isUpdated !== true);
    if (notUpdated.length > 0) {
      throw new Failure(`the last update of ${namesOf(notUpdated)} did not finish`, "deploy the stack first");
    }
    const leadsOf = await findLeaders(health);
    const batches = batchesOf(health, machines, leadsOf);
    const inStep = health.machines.filter((machine) => operation.isResumed && operation.obligations.isInStep(machine));
    checkSteps(health, batches, impactOn, [...resumed, ...inStep]);
    const isDrained = (machine: ClusterMachine) => operation.obligations.drained.has(machine.fqdn);
    const plan = [
      ...operationNotes,
      ...(resumed.length > 0 ? [`An earlier run has ${state} ${namesOf(resumed)}. This run checks and finishes that.`] : []),
      ...planLines(health, { batches, reasons, leadsOf, impactOn, isDrained }),
      ...notes,
    ];
    await confirm(plan.join("\n"), yes);
    await operation.run(() => this.carryOut(machines, resumed));
    return resumed;
  }

  /**
   * @param machines the machines to reboot or restart
   * @param resumed the machines that an earlier run has rebooted or restarted
   */
  private async carryOut(machines: Batch, resumed: Batch): Promise<void> {
    const { state, impactOn, handsOver, findLeaders, prepare, run, findUnchanged } = this.action;
    const { summary } = this.operation;
    const guard = await Guard.start(this.health, this.operation);
    summary.note(machines, `not ${state}`);
    await this.verify(resumed);
    for (const batch of byNodes(resumed)) {
      await guard.resumeStep(batch, { state });
    }
    for await (const { batch, position } of guard.batches(machines, findLeaders)) {
      await guard.step(batch, {
        state,
        impactOn,
        handsOver,
        prepare: prepare && (() => prepare(batch, summary)),
        run: () => run(batch, position, summary),
        findUnchanged: findUnchanged && (() => findUnchanged(batch)),
      });
    }
    await guard.finish();
  }

  /**
   * Waits for the services of the resumed machines. A machine that stays unhealthy loses its mark, so that the next run repeats
   * it.
   */
  private async verify(resumed: Batch): Promise<void> {
    const { verify, state } = this.action;
    if (verify === undefined || resumed.length === 0) {
      return;
    }
    const check = (machine: ClusterMachine) =>
      verify(machine).catch(async (error: Error) => {
        this.operation.summary.note([machine], `${state}, but not healthy`);
        if (!isUp(await this.health.again(), machine)) {
          await this.removeMark(machine).catch(() => undefined);
        }
        throw error;
      });
    await withReminders(`waiting for the services of ${namesOf(resumed)}`, () => mapConcurrently(resumed, check, CONNECTIONS));
  }

  private async removeMark(machine: ClusterMachine): Promise<void> {
    await runScript(machine, this.action.marksOf(machine).removeCommand, {
      seconds: 60,
      awaits: "the removal of this run's records from",
    }).catch((error: Error) => {
      throw machineFailure(machine, error);
    });
  }

  private markOn(machine: ClusterMachine): RunProgress | undefined {
    return this.work.get(machine)?.runs[this.action.marksOf(machine).name];
  }
}
