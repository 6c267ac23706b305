import { ClusterMachine } from "../../cluster/cluster-machine";
import { namesOf } from "../../cluster/names";
import { ClusterHealth } from "../../health/cluster-health";
import { drain, noteDrained, reactivate } from "../../rolling/draining";
import { FailureSummary } from "../../rolling/failure-summary";
import { roll } from "../../rolling/loop";
import { Batch, byNodes, checkStep, quorumsOf } from "../../rolling/order";
import { isUp, lacksMembers, waitForCluster, waitForMachines } from "../../rolling/waiting";
import { printError } from "../../terminal/output";
import { replaceInstances } from "./applying";
import { handOver, startServices } from "./handover";
import { Selection } from "./selection";

/** Replaces the selected machines outside of Auto Scaling groups. */
export class FixedMachines {
  public constructor(
    private readonly selection: Selection,
    private readonly summary: FailureSummary,
  ) {}

  /** Completes or reverts the work of an earlier run, and then replaces the selected machines. Returns the last reading. */
  public async replace(): Promise<ClusterHealth> {
    const { health: first, reasons, resumed, abandoned } = this.selection;
    const { summary } = this;
    const begun = [...reasons.keys(), ...abandoned].filter((machine) => this.selection.resumeFile.entryOf(machine) !== undefined);
    summary.note([...reasons.keys()], "not replaced");
    begun.forEach((machine) => this.noteStopped(machine));
    noteDrained(
      first,
      [...resumed, ...begun].filter((machine) => !first.isOff(machine)),
      summary,
    );
    await this.putBack(first, abandoned);
    for (const batch of byNodes(resumed)) {
      await this.bringBack(first, batch);
      await waitForCluster(first, batch);
    }
    return roll(await ClusterHealth.of(first.cluster), [...reasons.keys()], async (before, batch, progress) => {
      await this.replaceBatch(before, batch);
      await this.bringBack(before, batch);
      printError(`replaced ${namesOf(batch)} (${progress})`);
    });
  }

  private async replaceBatch(before: ClusterHealth, batch: Batch): Promise<void> {
    const { resumeFile, volumes } = this.selection;
    const { summary } = this;
    checkStep(before, batch, volumes);
    printError(`planning the replacement of ${namesOf(batch)}`);
    await replaceInstances(before, batch, volumes, async (apply) => {
      resumeFile.begin(batch);
      await drain(before, batch, summary, "its instance is replaced");
      try {
        await this.stopServices(before, batch);
        summary.note(batch, "being replaced by Terraform");
        await apply();
      } catch (error) {
        await this.recover(before, batch).catch(({ message }: Error) => printError(message));
        throw error;
      }
    });
  }

  private async stopServices(before: ClusterHealth, batch: Batch): Promise<void> {
    const { resumeFile, volumes } = this.selection;
    // A member can have failed during the plan or the drain, and a leader can have changed.
    const health = quorumsOf(before, batch[0]).length > 0 ? await ClusterHealth.of(before.cluster) : before;
    checkStep(health, batch, volumes);
    for (const machine of batch) {
      await handOver(health, machine, (stopped) => {
        resumeFile.amend([machine], { stopped, wasHealthy: isUp(health, machine) });
        this.noteStopped(machine);
      });
    }
  }

  /** After a failure, returns the instances that Terraform has left alone to the cluster. */
  private async recover({ cluster }: ClusterHealth, batch: Batch): Promise<void> {
    const { resumeFile } = this.selection;
    resumeFile.amend(batch, { stage: "failed" });
    batch.forEach((machine) => this.noteStopped(machine, "unless Terraform has ended the instance"));
    await batch[0].nodes.stack.readState();
    const health = await ClusterHealth.of(cluster);
    const off = batch.filter((machine) => health.isOff(machine));
    const kept = batch.filter(
      (machine) => !off.includes(machine) && resumeFile.entryOf(machine)?.instanceId === machine.instanceId,
    );
    this.summary.note(batch, "replaced, but not checked");
    this.summary.note(off, "not running");
    kept.forEach((machine) => this.noteStopped(machine));
    await this.putBack(health, kept);
  }

  /** Starts the services and reactivates the agents of machines that still have their old instance. */
  private async putBack(health: ClusterHealth, machines: readonly ClusterMachine[]): Promise<void> {
    const { resumeFile } = this.selection;
    const stopped = machines.filter((machine) => resumeFile.entryOf(machine)?.stopped !== undefined);
    for (const machine of stopped) {
      await startServices(machine, resumeFile.entryOf(machine)?.stopped ?? []);
    }
    this.summary.note(machines, "not replaced");
    const healthy = stopped.filter((machine) => resumeFile.entryOf(machine)?.wasHealthy);
    await reactivate(healthy.length > 0 ? await waitForMachines(health, healthy) : health, machines, this.summary);
    resumeFile.end(machines.filter((machine) => !this.summary.drained.has(machine)));
  }

  /** Waits for new machines, and reactivates their agents. */
  private async bringBack(before: ClusterHealth, batch: Batch): Promise<void> {
    this.summary.note(batch, "replaced, but not healthy yet");
    const health = await waitForMachines(before, batch).catch((error) => {
      this.selection.resumeFile.amend(batch, { stage: "failed" });
      throw error;
    });
    if (lacksMembers(health)) {
      printError(`${namesOf(batch)} runs, but too many other members are down for a quorum`);
    }
    this.summary.note(batch, "replaced");
    await reactivate(health, batch, this.summary);
  }

  private noteStopped(machine: ClusterMachine, condition?: string): void {
    const { stopped, instanceId } = this.selection.resumeFile.entryOf(machine) ?? {};
    if (instanceId === machine.instanceId) {
      const state = stopped === undefined ? "not replaced" : `${stopped.join(", ")} stopped`;
      this.summary.note([machine], condition === undefined ? state : `${state}, ${condition}`);
    }
  }
}
