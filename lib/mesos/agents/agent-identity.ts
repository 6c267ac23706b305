import { program } from "../../core/program";
import { systemdUnit } from "../../machine/formats";
import { MachineFragment } from "../../machine/machine-fragment";
import { MachineConfig } from "../../machine/merge";
import { OperatingSystem } from "../../machine/operating-system";
import { pythonFile } from "../../machine/python-file";
import { AGENT_IDENTITY } from "../../machine/restart-triggers";

/** Lets an agent register with a new ID after a change that its checkpoint does not allow. Mesos alone would refuse to start. */
export function agentIdentity(os: OperatingSystem, service: string, workDir: string): MachineFragment {
  return {
    files: [pythonFile(os, AGENT_IDENTITY, "installed.agent_identity")],
    dropIns: [
      {
        unit: `${service}.service`,
        name: "identity.conf",
        content: systemdUnit({ Service: { ExecStartPre: `${AGENT_IDENTITY} /etc/${service} ${workDir}` } }),
      },
    ],
  };
}

/**
 * The machine as the digests of an agent's inputs see it. Deployed digests include the first version of this program, and a different digest
 * drains agents with tasks of frameworks without checkpoints. So that version stands for all later ones.
 */
export function withFirstIdentityProgram(machine: MachineConfig): MachineConfig {
  const content = `#!${machine.operatingSystem._facts.python}\n${program("installed/agent-identity-in-digests.txt")}`;
  return {
    ...machine,
    files: machine.files.map((file) => (file.path === AGENT_IDENTITY ? { ...file, content } : file)),
    restartTriggers: machine.restartTriggers.map((each) => ({ ...each, inputs: [...each.inputs, AGENT_IDENTITY] })),
  };
}
