import { ClusterMachine } from "../cluster/cluster-machine";
import { namesOf } from "../cluster/names";
import { ClusterHealth } from "../health/cluster-health";
import { Impact } from "../rolling/impact";
import { Batch, LeadsOf } from "../rolling/order";
import { interruptionLines } from "../rolling/outages";
import { taskRemarks } from "../rolling/plan";
import { shortList } from "../terminal/formats";
import { columns } from "../terminal/output";

interface Steps {
  readonly batches: readonly Batch[];
  readonly reasons: ReadonlyMap<ClusterMachine, string>;
  readonly leadsOf: LeadsOf;
  readonly impactOn: (machine: ClusterMachine) => Impact;
  /** Whether an earlier run has drained the machine's agent. */
  readonly isDrained: (machine: ClusterMachine) => boolean;
}

/** The table of steps, and the interruptions that they cause. */
export function planLines(health: ClusterHealth, { batches, reasons, leadsOf, impactOn, isDrained }: Steps): string[] {
  const rows = batches.map((batch, index) => {
    const leads = batch.flatMap(leadsOf);
    const remarks = [
      ...taskRemarks(health, batch, impactOn, isDrained),
      ...(leads.length > 0 ? [`leads ${leads.join(", ")}`] : []),
    ];
    const why = shortList([...new Set(batch.map((machine) => String(reasons.get(machine))))]);
    return [String(index + 1), namesOf(batch), why, remarks.join("; ")];
  });
  return [
    ...(rows.length > 0 ? columns([["Step", "Machines", "Reason", ""], ...rows]) : []),
    ...interruptionLines(health, batches, impactOn, { leadsOf }),
  ];
}
