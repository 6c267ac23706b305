import { program } from "../../bundler/program";
import { shellQuote, systemdUnit, UnitSections } from "../../machine/files/formats";
import { MachineFragment } from "../../machine/machine-fragment";
import { OperatingSystem } from "../../machine/operating-system";
import { sandbox } from "../../machine/services/sandbox";
import { serviceDropIn } from "../../machine/services/setup-unit";

const NAME = "mesos-log-limit";
const PROGRAM = program("installed/limit-logs.sh");

/** In MB. By default, glog starts a new file at 1,800. */
const FILE_SIZE = "GLOG_max_log_size=100";

/** rsyslog's files rotate by age only. Warnings and errors still reach them, and the journal has its own limit. */
const SYSLOG_FILTER = "if $programname startswith 'mesos-' and re_match($msg, '^ ?I[0-9]+ ') then stop\n";

/** Keeps a busy daemon's logs from filling the root disk. */
export function logLimit(os: OperatingSystem, service: string, logDir: string): MachineFragment {
  const script = os._hasUpstart ? `/etc/cron.hourly/${NAME}` : `/usr/local/sbin/${NAME}`;
  const settings: UnitSections = os._hasUpstart
    ? { Service: { Environment: FILE_SIZE } }
    : {
        Unit: { Wants: `${NAME}.timer` },
        // rsyslog cannot reload its rules.
        Service: { Environment: FILE_SIZE, ExecStartPre: "-/bin/systemctl --no-block try-restart rsyslog.service" },
      };
  const units = [
    {
      name: `${NAME}.service`,
      content: systemdUnit({ Service: { Type: "oneshot", ExecStart: script, ...sandbox(os, { local: true }) } }),
    },
    { name: `${NAME}.timer`, content: systemdUnit({ Timer: { OnCalendar: "hourly" } }) },
  ];
  const files = [
    { path: script, mode: "0755", content: `#!/bin/sh\ncd ${shellQuote(logDir)} || exit\n${PROGRAM}` },
    { path: "/etc/rsyslog.d/49-mesos.conf", content: SYSLOG_FILTER },
  ];
  return { files, units: os._hasUpstart ? [] : units, dropIns: [serviceDropIn(service, "log-limit", settings)] };
}
