import { ClusterMachine } from "../cluster/cluster-machine";
import { Advice, deployCommand } from "./advice";
import { ClusterHealth } from "./cluster-health";
import { ifAnswered } from "./reading";
import { MachineReport } from "./reports";

/** The step and the cause of a machine's failed first boot. Undefined if somebody has repaired its services by hand. */
export function bootFailureIn(report: MachineReport | undefined): string | undefined {
  const isBroken = report?.services.some(({ problem }) => problem !== null) === true;
  return isBroken && report.bootFailure !== null ? `the first boot failed: ${report.bootFailure}` : undefined;
}

export function hasFailedBoot(health: ClusterHealth, machine: ClusterMachine): boolean {
  return bootFailureIn(ifAnswered(health.reportOf(machine))) !== undefined;
}

/** A new instance would fail in the same way, and the next deployment repeats the setup. */
export function afterFailedBoot({ cluster }: ClusterHealth): Advice {
  return ([{ nodes }]) => `correct the cause, and run ${deployCommand(cluster, nodes.stack)}`;
}
