import { ClusterMachine } from "../../cluster/cluster-machine";
import { namesOf } from "../../cluster/names";
import { ClusterHealth } from "../../health/cluster-health";
import { Guard } from "../../rolling/guard";
import { handOver, startServices } from "../../rolling/handover";
import { replacement } from "../../rolling/impact";
import { Batch, byNodes } from "../../rolling/order";
import { isUp } from "../../rolling/waiting";
import { printError } from "../../terminal/output";
import { replaceInstances } from "./applying";
import { Selection } from "./selection";

/** Replaces the selected machines outside of Auto Scaling groups. */
export class FixedMachines {
  public constructor(
    private readonly selection: Selection,
    private readonly guard: Guard,
  ) {}

  /** Completes or reverts the work of an earlier run, and then replaces the selected machines. */
  public async replace(): Promise<void> {
    const { guard } = this;
    const { resumeFile, reasons, resumed, abandoned, volumes } = this.selection;
    const begun = [...reasons.keys(), ...abandoned].filter((machine) => resumeFile.entryOf(machine) !== undefined);
    guard.summary.note([...reasons.keys()], "not replaced");
    begun.forEach((machine) => this.noteStopped(machine));
    guard.takeOver(
      [...resumed, ...begun].filter((machine) => !guard.health.isOff(machine)),
      { areMarked: false },
    );
    await this.putBack(abandoned);
    const outcomeOf = (batch: Batch) => ({ state: "replaced", onUnhealthy: () => resumeFile.amend(batch, { stage: "failed" }) });
    for (const batch of byNodes(resumed)) {
      await guard.resume(batch, outcomeOf(batch));
    }
    for (const { batch, progress } of guard.batches([...reasons.keys()])) {
      printError(`planning the replacement of ${namesOf(batch)}`);
      await replaceInstances(guard.health, batch, volumes, (apply) =>
        guard.step(batch, {
          ...outcomeOf(batch),
          impactOn: () => replacement(volumes),
          onBegin: () => resumeFile.begin(batch),
          run: (before) => this.replaceBatch(before, batch, apply),
        }),
      );
      printError(`replaced ${namesOf(batch)} (${progress})`);
    }
  }

  private async replaceBatch(before: ClusterHealth, batch: Batch, apply: () => Promise<void>): Promise<void> {
    try {
      await this.stopServices(before, batch);
      this.guard.summary.note(batch, "being replaced by Terraform");
      await apply();
    } catch (error) {
      await this.recover(batch).catch(({ message }: Error) => printError(message));
      throw error;
    }
    await batch[0].nodes.stack.readState();
  }

  private async stopServices(health: ClusterHealth, batch: Batch): Promise<void> {
    const { resumeFile } = this.selection;
    for (const machine of batch) {
      await handOver(health, machine, (stopped) => {
        resumeFile.amend([machine], { stopped, wasHealthy: isUp(health, machine) });
        this.noteStopped(machine);
      });
    }
  }

  /** After a failure, returns the instances that Terraform has left alone to the cluster. */
  private async recover(batch: Batch): Promise<void> {
    const { resumeFile } = this.selection;
    resumeFile.amend(batch, { stage: "failed" });
    batch.forEach((machine) => this.noteStopped(machine, "unless Terraform has ended the instance"));
    await batch[0].nodes.stack.readState();
    const health = await this.guard.health.again();
    const off = batch.filter((machine) => health.isOff(machine));
    const kept = batch.filter(
      (machine) => !off.includes(machine) && resumeFile.entryOf(machine)?.instanceId === machine.instanceId,
    );
    this.guard.summary.note(batch, "replaced, but not checked");
    this.guard.summary.note(off, "not running");
    kept.forEach((machine) => this.noteStopped(machine));
    await this.putBack(kept);
  }

  /** Starts the services and reactivates the agents of machines that still have their old instance. */
  private async putBack(machines: readonly ClusterMachine[]): Promise<void> {
    const { resumeFile } = this.selection;
    const stopped = machines.filter((machine) => resumeFile.entryOf(machine)?.stopped !== undefined);
    for (const machine of stopped) {
      await startServices(machine, resumeFile.entryOf(machine)?.stopped ?? []);
    }
    this.guard.summary.note(machines, "not replaced");
    const healthy = stopped.filter((machine) => resumeFile.entryOf(machine)?.wasHealthy);
    await this.guard.revert(machines, healthy);
    resumeFile.end(machines.filter((machine) => !this.guard.summary.drained.has(machine)));
  }

  private noteStopped(machine: ClusterMachine, condition?: string): void {
    const { stopped, instanceId } = this.selection.resumeFile.entryOf(machine) ?? {};
    if (instanceId === machine.instanceId) {
      const state = stopped === undefined ? "not replaced" : `${stopped.join(", ")} stopped`;
      this.guard.summary.note([machine], condition === undefined ? state : `${state}, ${condition}`);
    }
  }
}
