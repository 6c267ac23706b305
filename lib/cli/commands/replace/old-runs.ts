import { Guard } from "../../rolling/guard";
import { Selection } from "./selection";

/** Makes the operation answer for what a `replace` of version 0.2.0 has left unfinished: stopped services, drained agents, and applications. */
export async function takeOverOldRun(guard: Guard, { replacements, resumed }: Selection): Promise<void> {
  const { health, operation } = guard;
  const { obligations } = operation;
  const begun = health.cluster.machines.filter(({ fqdn }) => replacements.oldEntries.has(fqdn));
  for (const machine of begun) {
    const { stopped, instanceId } = replacements.oldEntries.get(machine.fqdn) ?? {};
    if (stopped !== undefined && instanceId === machine.instanceId) {
      obligations.setStopped(machine, stopped);
    }
  }
  // A run on a different computer has left no file here, but the state shows its new instances. A run with a record has listed its own drains.
  const drained = [...begun, ...(operation.isResumed ? [] : resumed)].filter((machine) => !health.isOff(machine));
  guard.takeOver(drained, { areMarked: false });
  for (const { instances } of replacements.oldEntries.values()) {
    if (instances !== undefined) {
      guard.requireInstances(instances);
    }
  }
  await replacements.takeOverOldFiles();
}
