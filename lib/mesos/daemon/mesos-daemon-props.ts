import { DataVolumeProps } from "../../nodes/volumes/data-volume-props";
import { MesosPackages } from "../../packages/mesos-packages";
import { AdoptedDaemonProps } from "../../settings/adopted-settings";
import { DaemonProcessProps } from "../../settings/process-props";
import { MesosAcls } from "../acls/mesos-acls";
import { LibprocessFlags } from "../flags/libprocess-flags";
import { MesosModule } from "../modules/mesos-module";

/** Properties that masters and agents share. */
export interface MesosDaemonProps extends DaemonProcessProps, AdoptedDaemonProps {
  /**
   * Mesos packages. They must be available for the operating system of the machines.
   *
   * @default - `MesosPackages.clusterd()` for masters. Agents inherit the masters' packages. On a different operating system or
   * architecture, they inherit archives and clusterd's `version`, but use clusterd's vendor instead of your `repository`
   */
  readonly packages?: MesosPackages;

  /**
   * Settings of libprocess, the network library of Mesos: TLS, threads, and limits.
   *
   * @default - the defaults of libprocess
   */
  readonly libprocess?: LibprocessFlags;

  /**
   * Flags that `flags` lacks, by their names in Mesos, such as `{ new_flag: "true" }`. The library does not check their values, and Mesos
   * exits if it does not know a flag. A flag that has a typed property, or that the library sets, is an error. The exception is a
   * `docker_config` of agents that names a file on the machines, as in `file:///etc/docker/logins.json`.
   *
   * @default - none
   */
  readonly extraFlags?: Record<string, string>;

  /**
   * Access control lists (`acls`) for the built-in authorizer. Masters and agents check different actions.
   *
   * Entries that Mesos would reject or silently ignore are errors. Examples are actions of the other daemon or of later versions, and entries
   * that earlier ones make unreachable.
   *
   * @default - all actions are allowed
   */
  readonly acls?: MesosAcls;

  /**
   * Path of a JSON file with ACLs in Mesos' format, on the computer that synthesizes the stack. An alternative to `acls`, with the same checks.
   *
   * @default - `acls`
   */
  readonly aclsFile?: string;

  /**
   * Modules to load (flag `modules`). To use a module, name it in a flag such as `isolation`, `hooks`, or `authenticators`. Anonymous modules
   * run without a flag. Cannot be combined with the flag `modulesDir`.
   *
   * @default - only modules that other properties require
   */
  readonly modules?: MesosModule[];

  /**
   * Path of a JSON file with further modules in Mesos' format, on the computer that synthesizes the stack. The libraries must be on the machines.
   *
   * @default - only `modules`
   */
  readonly modulesFile?: string;

  /**
   * Paths of existing flags on the computer that synthesizes the stack: directories with one file for each flag, like /etc/mesos-master, or
   * files of variables, like /etc/default/mesos-master.
   *
   * The flags apply unless you set their properties. Synthesis warns about each flag that it does not use, such as `ip` and `zk`.
   *
   * Relative paths start at your project's folder. The values get the same checks as properties. The library does not copy the files that a
   * value names, such as `credentials`.
   *
   * @default - only properties set flags
   */
  readonly flagFiles?: string[];

  /**
   * Directory of log files (`log_dir`, set by LOGS in /etc/default/mesos). Machines delete files after 30 days.
   *
   * They keep about 1 GB for each daemon and level. rsyslog gets only warnings and errors, so it cannot forward the other levels.
   *
   * @default "/var/log/mesos"
   */
  readonly logDir?: string;

  /**
   * Directory for state that persists across restarts (`work_dir`). `workDirVolume` is mounted there.
   *
   * @default "/var/lib/mesos"; agents on the machines of masters use "/var/lib/mesos-agent", and those with `instanceStore` their local disks
   */
  readonly workDir?: string;

  /**
   * Volume for `workDir` on each machine.
   *
   * @default - encrypted gp3, 10 GiB for masters and 50 GiB for agents, with a snapshot before its removal
   */
  readonly workDirVolume?: DataVolumeProps;

  /**
   * IPv4 networks that can connect to the HTTP endpoints and the web UI. Browsers load files of tasks from the agents, so set the same networks
   * for masters and agent pools.
   *
   * @default - none
   */
  readonly operatorCidrs?: string[];

  /**
   * ID of your security group. The library adds the rules of the cluster. Add rules for other outbound traffic yourself.
   *
   * @default - a new group
   */
  readonly securityGroupId?: string;
}
