import { program } from "../../bundler/program";
import { systemdUnit } from "../../machine/files/formats";
import { combineFragments, MachineFragment } from "../../machine/machine-fragment";
import { OperatingSystem } from "../../machine/operating-system";
import { mesosPackage, MesosPackages } from "../../packages/mesos-packages";

const START = "/usr/local/sbin/start-mesos";
const START_PROGRAM = program("installed/start-mesos.sh");

/** Tasks must survive a restart of their agent, which manages their cgroups itself. */
const AGENT = { KillMode: "process", Delegate: true };

/**
 * Mesos with the unit and the start script of one daemon. Packages contain both, and archives contain neither.
 * On adopted hosts, somebody can have edited those of the packages.
 */
export function daemonSoftware(path: string, os: OperatingSystem, packages: MesosPackages, service: string): MachineFragment {
  const mesos = mesosPackage(path, os, packages);
  if (packages._archive === undefined && !os._isAdopted) {
    return mesos;
  }
  const isAgent = service === packages.agentServiceName;
  // restartDropIn() adds the order and the restarts.
  const content = systemdUnit({
    Unit: { Description: `Mesos ${isAgent ? "agent" : "master"}` },
    Service: {
      ExecStart: `${START} ${packages._prefix} ${service}`,
      SyslogIdentifier: service,
      LimitNOFILE: 16_384,
      ...(isAgent ? AGENT : {}),
    },
    Install: { WantedBy: "multi-user.target" },
  });
  return combineFragments(mesos, {
    files: [{ path: START, mode: "0755", content: `#!/bin/bash\n${START_PROGRAM}` }],
    units: [{ name: `${service}.service`, content }],
  });
}
