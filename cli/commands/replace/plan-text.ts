import { namesOf } from "../../cluster/names";
import { agentsOf } from "../../health/cluster-health";
import { goneVolumes } from "../../health/lost-data";
import { replacement } from "../../rolling/impact";
import { Batch, batchesOf, servicesLedBy, quorumsOf } from "../../rolling/order";
import { interruptionLines } from "../../rolling/outages";
import { shortList } from "../../terminal/formats";
import { columns } from "../../terminal/output";
import { Selection } from "./selection";

/** What the user confirms. */
export function planText(
  { health, reasons, resumed, abandoned, poolMachines, refilling, renewals, volumes, notes }: Selection,
  batches: readonly Batch[],
): string {
  const fixedRows = batches.map((batch) => {
    const ledServices = servicesLedBy(health, batch[0]);
    const remarks = [
      ...(agentsOf(batch[0].nodes) ? ["drained first"] : []),
      ...(agentsOf(batch[0].nodes)?.hasInstanceStore === true ? ["loses its local disks"] : []),
      ...(ledServices.length > 0 ? [`hands over the lead of ${ledServices.join(", ")} first`] : []),
    ];
    return [namesOf(batch), shortList([...new Set(batch.map((machine) => String(reasons.get(machine))))]), remarks.join("; ")];
  });

  const poolBatches = batchesOf(health, poolMachines);
  const renewed = [...renewals.keys()].flatMap((pool) => health.runningIn(pool));
  const rows = [
    ...fixedRows,
    ...poolBatches.map((batch) => [namesOf(batch), "named", "tasks end before the new machines start"]),
    ...[...renewals].map(([{ name }, { reason, isEmpty }]) => [
      name,
      reason,
      isEmpty ? "empty, so only later launches change" : "a tenth at a time, new machines first",
    ]),
  ].map((row, index) => [String(index + 1), ...row]);

  const losses = batches.flat().flatMap((machine) =>
    machine.volumes
      .filter(({ name }) => [...volumes, ...goneVolumes(health, machine)].includes(name))
      .map(({ name, volume, id }) => {
        const snapshot =
          machine.nodes.stack.state.get(volume)?.final_snapshot === true ? "after a final snapshot" : "without a snapshot";
        const isCopied = quorumsOf(health, machine).some(({ service }) => service === name);
        const oldVolumeText = goneVolumes(health, machine).includes(name)
          ? `The volume ${name} of ${machine.hostname} is gone`
          : `Terraform deletes the volume ${id} ${snapshot}`;
        return `${oldVolumeText}. ${isCopied ? `${machine.hostname} copies its data from the other members.` : "The new volume is empty."}`;
      }),
  );

  return [
    ...(abandoned.length > 0
      ? [`An earlier run did not replace ${namesOf(abandoned)}. This run starts their services, and reactivates their agents.`]
      : []),
    ...refilling.map(({ name }) => `Named machines have left ${name}. This run waits for their replacements.`),
    ...(resumed.length > 0 ? [`An earlier run has replaced ${namesOf(resumed)}. This run checks and finishes that.`] : []),
    ...(rows.length > 0 ? columns([["Step", "Machines", "Reason", ""], ...rows]) : []),
    ...interruptionLines(health, [...batches, ...poolBatches], () => replacement(volumes), { renewed }),
    ...losses,
    ...notes,
  ].join("\n");
}
