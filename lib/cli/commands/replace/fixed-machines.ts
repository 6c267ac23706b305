import { ClusterMachine } from "../../cluster/cluster-machine";
import { namesOf } from "../../cluster/names";
import { Survey } from "../../health/survey";
import { drain, noteDrained, reactivate } from "../../rolling/draining";
import { Ledger } from "../../rolling/ledger";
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
    private readonly ledger: Ledger,
  ) {}

  /** Completes or reverts the work of an earlier run, and then replaces the selected machines. Returns the last survey. */
  public async replace(): Promise<Survey> {
    const { survey: first, reasons, resumed, abandoned } = this.selection;
    const { ledger } = this;
    const begun = [...reasons.keys(), ...abandoned].filter((machine) => this.selection.journal.entryOf(machine) !== undefined);
    ledger.note([...reasons.keys()], "not replaced");
    begun.forEach((machine) => this.noteStopped(machine));
    noteDrained(
      first,
      [...resumed, ...begun].filter((machine) => !first.isOff(machine)),
      ledger,
    );
    await this.putBack(first, abandoned);
    for (const batch of byNodes(resumed)) {
      await this.bringBack(first, batch);
      await waitForCluster(first, batch);
    }
    return roll(await Survey.of(first.cluster), [...reasons.keys()], async (before, batch, progress) => {
      await this.replaceBatch(before, batch);
      await this.bringBack(before, batch);
      printError(`replaced ${namesOf(batch)} (${progress})`);
    });
  }

  private async replaceBatch(before: Survey, batch: Batch): Promise<void> {
    const { journal, volumes } = this.selection;
    const { ledger } = this;
    checkStep(before, batch, volumes);
    printError(`planning the replacement of ${namesOf(batch)}`);
    await replaceInstances(before, batch, volumes, async (apply) => {
      journal.begin(batch);
      await drain(before, batch, ledger, "its instance is replaced");
      try {
        await this.stopServices(before, batch);
        ledger.note(batch, "being replaced by Terraform");
        await apply();
      } catch (error) {
        await this.recover(before, batch).catch(({ message }: Error) => printError(message));
        throw error;
      }
    });
  }

  private async stopServices(before: Survey, batch: Batch): Promise<void> {
    const { journal, volumes } = this.selection;
    // A member can have failed during the plan or the drain, and a leader can have changed.
    const survey = quorumsOf(before, batch[0]).length > 0 ? await Survey.of(before.cluster) : before;
    checkStep(survey, batch, volumes);
    for (const machine of batch) {
      await handOver(survey, machine, (stopped) => {
        journal.amend([machine], { stopped, wasHealthy: isUp(survey, machine) });
        this.noteStopped(machine);
      });
    }
  }

  /** After a failure, returns the instances that Terraform has left alone to the cluster. */
  private async recover({ cluster }: Survey, batch: Batch): Promise<void> {
    const { journal } = this.selection;
    journal.amend(batch, { stage: "failed" });
    batch.forEach((machine) => this.noteStopped(machine, "unless Terraform has ended the instance"));
    await batch[0].nodes.stack.readState();
    const survey = await Survey.of(cluster);
    const off = batch.filter((machine) => survey.isOff(machine));
    const kept = batch.filter((machine) => !off.includes(machine) && journal.entryOf(machine)?.instanceId === machine.instanceId);
    this.ledger.note(batch, "replaced, but not checked");
    this.ledger.note(off, "not running");
    kept.forEach((machine) => this.noteStopped(machine));
    await this.putBack(survey, kept);
  }

  /** Starts the services and reactivates the agents of machines that still have their old instance. */
  private async putBack(survey: Survey, machines: readonly ClusterMachine[]): Promise<void> {
    const { journal } = this.selection;
    const stopped = machines.filter((machine) => journal.entryOf(machine)?.stopped !== undefined);
    for (const machine of stopped) {
      await startServices(machine, journal.entryOf(machine)?.stopped ?? []);
    }
    this.ledger.note(machines, "not replaced");
    const healthy = stopped.filter((machine) => journal.entryOf(machine)?.wasHealthy);
    await reactivate(healthy.length > 0 ? await waitForMachines(survey, healthy) : survey, machines, this.ledger);
    journal.end(machines.filter((machine) => !this.ledger.drained.has(machine)));
  }

  /** Waits for new machines, and reactivates their agents. */
  private async bringBack(before: Survey, batch: Batch): Promise<void> {
    this.ledger.note(batch, "replaced, but not healthy yet");
    const survey = await waitForMachines(before, batch).catch((error) => {
      this.selection.journal.amend(batch, { stage: "failed" });
      throw error;
    });
    if (lacksMembers(survey)) {
      printError(`${namesOf(batch)} runs, but too many other members are down for a quorum`);
    }
    this.ledger.note(batch, "replaced");
    await reactivate(survey, batch, this.ledger);
  }

  private noteStopped(machine: ClusterMachine, condition?: string): void {
    const { stopped, instanceId } = this.selection.journal.entryOf(machine) ?? {};
    if (instanceId === machine.instanceId) {
      const state = stopped === undefined ? "not replaced" : `${stopped.join(", ")} stopped`;
      this.ledger.note([machine], condition === undefined ? state : `${state}, ${condition}`);
    }
  }
}
