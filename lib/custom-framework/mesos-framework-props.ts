import { Secret } from "../machine/secrets/secret";
import { IMesosMasters } from "../mesos/cluster";
import { MesosCredential } from "../mesos/security/mesos-credential";
import { ZkAuthentication } from "../mesos/security/zk-authentication";
import { IClusterNetwork } from "../network/cluster-network";
import { MachineOptions } from "../nodes/machine-options";
import { INamedNodes } from "../nodes/nodes";
import { DataVolumeProps } from "../nodes/volumes/data-volume-props";
import { FrameworkProgram } from "./framework-program";

/** Properties of `MesosFramework`. */
export interface MesosFrameworkProps extends MachineOptions {
  /** Masters that the framework registers with. */
  readonly masters: IMesosMasters;

  /**
   * Program that machines install in the scheduler's working directory, `/opt/framework-<frameworkName>`.
   *
   * @default - none; `command` must name a program of the image or of `packages`
   */
  readonly program?: FrameworkProgram;

  /**
   * Command and arguments, such as `["node", "scheduler.js"]` or `["bin/scheduler", "--verbose"]`. The process must stay in the foreground.
   * Arguments are literal. To expand variables, use `["sh", "-c", "exec ..."]`.
   *
   * @default - the file of `program`, without arguments
   */
  readonly command?: string[];

  /**
   * Packages from the machines' repositories, such as `nodejs`.
   *
   * With OpenJDK, `JDK_JAVA_OPTIONS` has `-Djdk.lang.Process.launchMechanism=FORK`, so that the scheduler can still start
   * processes after an update of Java.
   *
   * @default - none
   */
  readonly packages?: string[];

  /**
   * Additional environment variables. They cannot replace the library's variables. For passwords, use `secretEnvironment` instead.
   *
   * @default - only the library's variables
   */
  readonly environment?: Record<string, string>;

  /**
   * Environment variables with secret values, like `secretEnv` of an application. Each value must be one line; for a key or a certificate, use
   * `secretFiles` instead.
   *
   * @default - none
   */
  readonly secretEnvironment?: Record<string, Secret>;

  /**
   * Secrets in files that only the scheduler can read. Each key names the environment variable with the file's path, such as `API_KEY_FILE`.
   *
   * @default - none
   */
  readonly secretFiles?: Record<string, Secret>;

  /**
   * Name of the framework (`MESOS_FRAMEWORK_NAME`): up to 22 lowercase letters, digits, `_`, and `-`. It must be unique in the cluster. The
   * scheduler's systemd unit and its unprivileged user are both named `framework-<frameworkName>`.
   *
   * With `MachineCertificates.fromParameters()`, that is also the service in the path of its certificate.
   *
   * @default - the construct ID in lowercase
   */
  readonly frameworkName?: string;

  /**
   * User that the framework's tasks run as (`MESOS_FRAMEWORK_USER`). It must exist on the agents. Mesos ignores a change while the
   * framework keeps its ID.
   *
   * @default - the masters' `taskUser`, or `nobody`
   */
  readonly user?: string;

  /**
   * Role that the framework registers with (`MESOS_FRAMEWORK_ROLE`).
   *
   * @default - `*`, which all frameworks share
   */
  readonly role?: string;

  /**
   * Principal and secret for the masters (`MESOS_FRAMEWORK_PRINCIPAL`, `MESOS_FRAMEWORK_SECRET_FILE`). The masters accept the credential
   * automatically, unless they are imported. Mesos refuses a registered framework whose principal changes.
   *
   * @default - in a hardened cluster, `frameworkName` with a generated secret; otherwise none, which is an error if the masters require authentication
   */
  readonly authentication?: MesosCredential;

  /**
   * Whether to add ACLs to the masters that allow `role` for this principal and deny it to all others. If it is false, the masters' `acls` decide.
   *
   * Set it to false if frameworks outside this app use the role too.
   *
   * @default - true with `authentication` and a role other than `*`
   */
  readonly exclusiveRole?: boolean;

  /**
   * Port of the scheduler's own API (`PORT`), from 1024 to 65535. The scheduler must listen on the machine's address, or on all addresses.
   *
   * @default - the scheduler has no API
   */
  readonly port?: number;

  /**
   * Whether the scheduler serves `port` with TLS. It determines the scheme of `endpoints` and of the health check.
   *
   * @default false
   */
  readonly https?: boolean;

  /**
   * Path on `port` that rolling updates and `ready` request with GET, such as `/health`. The statuses 404 and 500 or higher mean unhealthy.
   * Instances on standby must be healthy too.
   *
   * If the scheduler can become healthy only after all masters are updated, remove this property for one apply.
   *
   * @default - `port` must accept connections; without `port`, the process must run for 10 seconds
   */
  readonly healthCheckPath?: string;

  /**
   * IPv4 networks that can access `port`.
   *
   * @default - none
   */
  readonly operatorCidrs?: string[];

  /**
   * Port on which masters and agents call a scheduler that uses libmesos (`LIBPROCESS_PORT`). Install libmesos with `program` or `packages`,
   * unless the machines run Mesos. In a hardened cluster, the firewall of the agents in this stack keeps tasks from this port.
   *
   * If the scheduler's address changes, all these agents therefore get an update.
   *
   * @default - none, because schedulers of the HTTP API accept no connections from the cluster
   */
  readonly libprocessPort?: number;

  /**
   * Volume for the scheduler's state (`STATE_DIRECTORY`), which persists when you replace the machine. `{}` results in 10 GiB. Each instance has
   * a separate volume. Only one framework on a machine can have a volume. Existing hosts use a directory on their own disk.
   *
   * @default - no state directory
   */
  readonly dataVolume?: DataVolumeProps;

  /**
   * Path for the scheduler's state and elections in the masters' ensemble (`STATE_ZK_URL`). It must be unique in the ensemble. The scheduler
   * creates the znode.
   *
   * @default - `/framework-<frameworkName>` with `leaderElection`, otherwise none
   */
  readonly zkPath?: string;

  /**
   * Credential with which the scheduler protects its znodes (`STATE_ZK_USERNAME`, `STATE_ZK_PASSWORD_FILE`).
   *
   * @default - in a hardened cluster, `frameworkName` with a generated password; otherwise none, and any client of ZooKeeper can change the state
   */
  readonly zkAuthentication?: ZkAuthentication;

  /**
   * Whether to run an instance on every machine. Your program must elect a leader, for example below `zkPath`, and only the leader may subscribe.
   *
   * Store the framework ID in ZooKeeper, so that the next leader takes over the tasks.
   *
   * @default - false; one instance runs on the first machine
   */
  readonly leaderElection?: boolean;

  /**
   * Machines to run on. Other components can share them. Set options such as `instanceType` on these nodes, not here.
   *
   * @default - the masters' machines; dedicated machines if `size` is set or the masters are imported
   */
  readonly nodes?: INamedNodes;

  /**
   * Number of dedicated machines. More than one requires `leaderElection`.
   *
   * @default - no dedicated machines; 1 if the masters are imported
   */
  readonly size?: number;

  /**
   * Network of dedicated machines.
   *
   * @default - the masters' network
   */
  readonly network?: IClusterNetwork;

  /**
   * Prefix for the host names of dedicated machines: `batch` results in batch-1, batch-2, and so on.
   *
   * @default - the construct ID in lowercase
   */
  readonly hostnamePrefix?: string;

  /**
   * ID of an existing security group. The library adds the rules that the cluster needs. Rules for other outbound traffic are up to you.
   *
   * @default - a new group
   */
  readonly securityGroupId?: string;
}
