import { program, pythonProgram } from "../bundler/program";
import { shellQuote } from "../machine/files/formats";
import { jsonText } from "../machine/files/reference-escapes";
import { MachineRole } from "../machine/machine-fragment";
import { OperatingSystem } from "../machine/operating-system";
import { FrameworkMetrics } from "../workloads/framework-api";
import { FrameworkTeams } from "../workloads/framework-teams";
import { frameworkAccess } from "./input-roles";
import { ALARM_METRICS, healthMeasurement, MetricsModel } from "./mesos-metrics-model";
import { DIRECTORY, inputFile } from "./telegraf-role";

const PROGRAM = "/usr/local/sbin/mesos-workload-health";
const EVENTS_PROGRAM = "/usr/local/sbin/mesos-scheduled-events";
const REGISTRAR_PROGRAM = "/usr/local/sbin/mesos-registrar-health";

/** Snap packages are always full, and the others are no disks. */
const IGNORED_FILE_SYSTEMS = ["aufs", "devtmpfs", "efivarfs", "iso9660", "nsfs", "overlay", "squashfs", "tmpfs"];

/** Collects how full the machine's disks are. */
export function diskInputRole(name: string, model: MetricsModel): MachineRole {
  const options = { ignore_fs: IGNORED_FILE_SYSTEMS, fieldinclude: ["used_percent"] };
  return { name, configure: () => ({ files: [inputFile(model, "disk", "disk", options)] }) };
}

/**
 * The options of an input `execd` that repeats a command.
 *
 * No form of the input `exec` suits every Telegraf: versions before 1.39 refuse a list of words, and 1.45 removes the string. Without a
 * `version`, a machine can have either, because it keeps the one of its first boot.
 */
function repeating({ interval }: MetricsModel, command: string): { command: string[]; data_format: string } {
  return { command: ["/bin/sh", "-c", `while :; do timeout 25 ${command}; sleep ${interval}; done`], data_format: "influx" };
}

/** Counts the events that AWS has scheduled for the instance. Prometheus' discovery does not know them, but the instance metadata does. */
export function eventsInputRole(name: string, os: OperatingSystem, model: MetricsModel): MachineRole {
  return {
    name,
    configure: () => ({
      files: [
        { path: EVENTS_PROGRAM, mode: "0755", content: `#!${os._facts.python}\n${pythonProgram("installed.scheduled_events")}` },
        inputFile(model, "scheduled-events", "execd", repeating(model, EVENTS_PROGRAM)),
      ],
    }),
  };
}

/** Reports whether Docker's service has stopped. Telegraf does not ask the engine, because access to its socket would make Telegraf root. */
export function dockerInputRole(name: string, model: MetricsModel): MachineRole {
  const print = (value: number) => `echo ${healthMeasurement("docker")} ${ALARM_METRICS.failing}=${value}i`;
  const options = repeating(model, `systemctl --quiet is-active docker && ${print(0)} || ${print(1)}`);
  return { name, configure: () => ({ files: [inputFile(model, "docker-engine", "execd", options)] }) };
}

/** Reports a leader that cannot write its registry. Mesos has no metric for that, and only logs it. */
export function registrarInputRole(name: string, model: MetricsModel): MachineRole {
  return {
    name,
    configure: () => ({
      files: [
        { path: REGISTRAR_PROGRAM, mode: "0755", content: `#!/bin/sh\n${program("installed/registrar-health.sh")}` },
        inputFile(model, "registrar-health", "execd", repeating(model, REGISTRAR_PROGRAM)),
      ],
    }),
  };
}

/** Counts the applications or jobs that fail, because the frameworks' own metrics do not. Each merge reads the teams again. */
export function healthInputRole(
  name: string,
  os: OperatingSystem,
  model: MetricsModel,
  framework: FrameworkMetrics,
): MachineRole {
  const { serviceName, scheme, port, runs, credentials } = framework;
  const { caFile, passwordFile, secretFiles } = frameworkAccess(model, framework);
  const settings = `${DIRECTORY}/${serviceName}-health.json`;
  const common = { runs, user: credentials?.user, passwordFile, authority: caFile };
  const execd = {
    ...repeating(model, `${PROGRAM} ${shellQuote(settings)}`),
    name_override: healthMeasurement(serviceName),
    tags: model.discovery && { framework: serviceName, product: runs === "applications" ? "marathon" : "metronome" },
  };
  const ofTeams = () => {
    const teams = FrameworkTeams.of(framework).all.sort();
    return teams.length === 0 ? {} : { teams };
  };

  return {
    name,
    configure: ({ fqdn }) => ({
      files: [
        { path: PROGRAM, mode: "0755", content: `#!${os._facts.python}\n${pythonProgram("installed.workload_health")}` },
        { path: settings, content: `${jsonText({ url: `${scheme}://${fqdn}:${port}`, ...common, ...ofTeams() })}\n` },
        inputFile(model, `${serviceName}-health`, "execd", execd),
      ],
      secretFiles,
    }),
  };
}
