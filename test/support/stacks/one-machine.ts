import { MachineFragment } from "../../../lib/machine/machine-fragment";
import { MachineConfig, mergeRoles } from "../../../lib/machine/merge";
import { OperatingSystem } from "../../../lib/machine/operating-system";

export const MACHINE = { hostname: "zk-1", fqdn: "zk-1.mesos.example.internal", privateIp: "10.20.0.5" };

/** The operating systems that new machines can use. */
export const ALL_SYSTEMS: readonly OperatingSystem[] = (Object.values(OperatingSystem) as OperatingSystem[]).filter(
  (os) => !os._hasUpstart,
);

/** A machine with one role for each fragment. */
export function machineOf(os: OperatingSystem, ...fragments: MachineFragment[]): MachineConfig {
  const roles = fragments.map((fragment, index) => ({ name: `Stack/Role${index + 1}`, configure: () => fragment }));
  return mergeRoles("Stack/Nodes/zk-1", os, MACHINE, roles);
}
