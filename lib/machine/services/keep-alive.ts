import { WarningDetails } from "../../core/warning-ids";
import { pythonFile } from "../files/python-file";
import { MachineFragment } from "../machine-fragment";
import { OperatingSystem } from "../operating-system";
import { serviceDropIn } from "./setup-unit";

const SCRIPT = "/usr/local/sbin/mesos-keep-alive";

/** Whether the system has Linux 5.6 or later, as all systems with this systemd do. */
export function canKeepAlive(os: OperatingSystem): boolean {
  return os._facts.systemdVersion >= 249;
}

/**
 * Turns on TCP keep-alive for a service that has no setting for it. Security groups forget a connection that is idle for 5 days, or for 350
 * seconds on Nitro v6. Only rules for 0.0.0.0/0 would turn that tracking off.
 */
export function keepAlive(os: OperatingSystem, service: string): MachineFragment {
  if (!canKeepAlive(os)) {
    return {};
  }
  return {
    files: [pythonFile(os, SCRIPT, "installed.keep_alive")],
    // The program stays in the service's control group, and ends with it.
    dropIns: [serviceDropIn(service, "keep-alive", { Service: { ExecStartPost: `-+${SCRIPT} $MAINPID` } })],
  };
}

/** The warning for machines in AWS on which `keepAlive()` does nothing. */
export function idleWarning(os: OperatingSystem, effect: string, fix: string): WarningDetails | undefined {
  return canKeepAlive(os)
    ? undefined
    : {
        id: "idle-connections",
        what: `security groups forget idle connections, which ${os.toString()} cannot keep alive, so ${effect}`,
        fix,
      };
}
