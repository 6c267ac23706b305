import { program } from "../../bundler/program";
import { shellQuote, systemdUnit } from "../../machine/files/formats";
import { MachineFragment } from "../../machine/machine-fragment";
import { OperatingSystem } from "../../machine/operating-system";
import { OUTPUT_LIMIT } from "../../machine/services/restart-triggers";
import { sandbox } from "../../machine/services/sandbox";
import { serviceDropIn } from "../../machine/services/setup-unit";

const NAME = "mesos-output-limit";
const PROGRAM = program("installed/limit-task-output.sh");

/** Keeps the output of tasks from filling the disk. Unlike `containerLogger`, this needs no process for each task, and covers running tasks. */
export function taskOutputLimit(os: OperatingSystem, service: string, workDir: string): MachineFragment {
  if (os._hasUpstart) {
    return {};
  }
  // Sandboxes belong to the users of their tasks. The work directory can be under /home or /tmp.
  const limits = { ...sandbox(os, { local: true, capabilities: ["CAP_DAC_OVERRIDE"] }), ProtectHome: false, PrivateTmp: false };
  // Otherwise, systemd logs each run. Versions before 249 always do.
  const quiet = os._facts.systemdVersion >= 249 && { SyslogLevel: "notice", LogLevelMax: "notice" };
  const Unit = { Description: "Limit of the output of Mesos tasks" };
  return {
    files: [{ path: OUTPUT_LIMIT, mode: "0755", content: `#!/bin/sh\nset -- ${shellQuote(workDir)}\n${PROGRAM}` }],
    units: [
      {
        name: `${NAME}.service`,
        content: systemdUnit({
          Unit,
          Service: { Type: "oneshot", ExecStart: OUTPUT_LIMIT, TimeoutStartSec: 300, ...quiet, ...limits },
        }),
      },
      { name: `${NAME}.timer`, content: systemdUnit({ Unit, Timer: { OnCalendar: "minutely", AccuracySec: "5s" } }) },
    ],
    dropIns: [serviceDropIn(service, "output-limit", { Unit: { Wants: `${NAME}.timer` } })],
  };
}
