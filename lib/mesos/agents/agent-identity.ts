import { pythonFile } from "../../machine/files/python-file";
import { MachineFragment } from "../../machine/machine-fragment";
import { OperatingSystem } from "../../machine/operating-system";
import { AGENT_IDENTITY } from "../../machine/services/restart-triggers";
import { serviceDropIn } from "../../machine/services/setup-unit";

/** Lets an agent register with a new ID after a change that its checkpoint does not allow. Mesos alone would refuse to start. */
export function agentIdentity(os: OperatingSystem, service: string, workDir: string): MachineFragment {
  return {
    files: [pythonFile(os, AGENT_IDENTITY, "installed.agent_identity")],
    dropIns: [serviceDropIn(service, "identity", { Service: { ExecStartPre: `${AGENT_IDENTITY} /etc/${service} ${workDir}` } })],
  };
}
