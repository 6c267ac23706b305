import { GENERATED, shellVariables } from "../../machine/formats";
import { combineFragments, DropIn, MachineFile, MachineFragment } from "../../machine/machine-fragment";
import { OperatingSystem } from "../../machine/operating-system";
import { MachineFacts } from "../../machine/placeholders";
import { serviceDropIn } from "../../machine/setup-unit";
import { processFragment } from "../../settings/pass-through";
import { ResolvedFlag } from "../flags/resolve-flags";
import { masterUrlOrFile, ZkConnection } from "../security/zk-authentication";
import { DaemonModel } from "./daemon-feature";
import { daemonSoftware } from "./daemon-software";
import { logLimit } from "./log-limit";

/** All packages read the URL of ZooKeeper from this file. */
const ZK_FILE = "/etc/mesos/zk";

/** What differs between the roles of masters and agents. */
export interface Daemon {
  /** `mesos-master`, `mesos-slave`, or `mesos-agent`. The files have the same name. */
  readonly service: string;
  /** The service of the other daemon, which the same packages install. */
  readonly otherService: string;
  readonly masters: ZkConnection;
  /** Variables that the start script turns into flags. */
  readonly variables?: ReadonlyArray<readonly [string, string]>;
  /** The variable for the URL of ZooKeeper. */
  readonly zkVariable: "ZK" | "MASTER";
  /** The flags that the library derives for this daemon only. */
  readonly ownFlags: readonly ResolvedFlag[];
}

/** The part of a role that masters and agents share. */
export function daemonFragment<Flags>(
  path: string,
  os: OperatingSystem,
  model: DaemonModel<Flags>,
  machine: MachineFacts,
  daemon: Daemon,
): MachineFragment {
  const { packages, features, logDir, workDir } = model;
  const { service, otherService } = daemon;
  const logMode = features.some(({ showsSecrets }) => showsSecrets === true) ? "0700" : "0755";
  return combineFragments(
    daemonSoftware(path, os, packages, service),
    daemonFiles(model, machine, daemon),
    processFragment(service, model.process),
    logLimit(os, service, logDir),
    ...features.flatMap((feature) => feature.configure?.(machine) ?? []),
    {
      directories: [
        { path: `/etc/${service}`, mode: "0755", owner: "root", purge: true },
        { path: logDir, mode: logMode, owner: "root" },
      ],
      files: [logRetention(logDir, logMode)],
      dropIns: [restartDropIn(service)],
      services: [
        { name: service, state: "started" },
        { name: otherService, state: "masked" },
        { name: "zookeeper", state: "masked" },
      ],
      volumes: [{ name: service, mountPoint: workDir, mode: "0755", owner: "root", before: service }],
    },
  );
}

/**
 * Files that Mesos' start script turns into flags: one for each flag in /etc/<service>, and variables in /etc/default. The library owns the
 * directories, because the daemon exits after a duplicate flag or an unknown file.
 */
function daemonFiles<Flags>(model: DaemonModel<Flags>, machine: MachineFacts, daemon: Daemon): MachineFragment {
  const { logDir, libprocess, process } = model;
  const { service, masters, variables = [], zkVariable } = daemon;
  const flags = [
    { name: "hostname", value: machine.fqdn },
    { name: "ip", value: machine.privateIp },
    { name: "work_dir", value: model.workDir },
    ...daemon.ownFlags,
    ...model.flags,
  ];
  const { url, secretFiles } = masterUrlOrFile(masters, { path: ZK_FILE, owner: "root", before: [service] });
  const hidden = secretFiles.length > 0;
  const environment = [
    ...variables,
    // The start script would lower the unit's limit to the value in /etc/default/mesos.
    ...(process.limits.nofile === undefined ? [] : [["ULIMIT", `-n ${process.limits.nofile}`] as const]),
    ...libprocess.map(({ name, value }) => [name, value] as const),
    // The start script would pass its own variable as an argument, which all users of the machine can read.
    ...(hidden ? [[`MESOS_${zkVariable}`, url] as const] : []),
  ];
  const fromFile = hidden ? "" : `${zkVariable}="$(cat ${ZK_FILE})"\n`;
  const files = [
    ...(hidden ? [] : [{ path: ZK_FILE, content: `${url}\n` }]),
    {
      path: "/etc/default/mesos",
      // glog uses $USER in file names, but systemd does not set it for system services.
      content: shellVariables([
        ["LOGS", logDir],
        ["ULIMIT", "-n 16384"],
        ["USER", "root"],
      ]),
    },
    { path: `/etc/default/${service}`, content: `${shellVariables(environment)}${fromFile}` },
    ...flags.map(({ name, value }) => ({ path: `/etc/${service}/${name}`, content: `${value}\n` })),
  ];
  return { files, secretFiles };
}

/** Restarts the daemon after 5 seconds instead of 20. */
function restartDropIn(service: string): DropIn {
  return serviceDropIn(service, "restart", {
    Unit: { After: "network-online.target", Wants: "network-online.target" },
    Service: { Restart: "always", RestartSec: 5 },
  });
}

/** Deletes log files after 30 days, but not the links to the current ones. */
function logRetention(logDir: string, mode: string): MachineFile {
  const links = ["INFO", "WARNING", "ERROR"].map((level) => `x ${logDir}/*.${level}`);
  return {
    path: "/etc/tmpfiles.d/mesos-logs.conf",
    content: [`# ${GENERATED}`, `d ${logDir} ${mode} root root 30d`, ...links, ""].join("\n"),
  };
}
