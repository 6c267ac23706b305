// Generated from catalogue.json by npm run generate: change that, not this.
/* eslint-disable max-lines */
import { Duration, Size } from "../../core";
import {
  MarathonDiskType,
  MarathonDockerParameter,
  MarathonHealthCheckProtocol,
  MarathonHttpScheme,
  MarathonIpProtocol,
  MarathonIpcMode,
  MarathonKillSelection,
  MarathonPortProtocol,
  MarathonVolumeMode,
} from "./field-types";

/**
 * Fields of an application that need no code. `MarathonApplicationOptions` has them as properties.
 *
 * @internal
 */
export interface ApplicationFields {
  /**
   * Roles whose resources the application can use: `*` and the role of Marathon.
   *
   * @default - Marathon decides, see `MarathonService.options`
   */
  readonly acceptedResourceRoles?: string[];

  /**
   * Command and its arguments, run without a shell. If the image has an entry point, these are its arguments.
   *
   * @default - `cmd`, or the command of the container's image
   */
  readonly args?: string[];

  /**
   * Time before Marathon restarts a failed instance. Each further failure multiplies it by `backoffFactor`.
   *
   * Whole seconds.
   *
   * @default - 1 second
   */
  readonly backoff?: Duration;

  /**
   * Factor that `backoff` grows by with each failure.
   *
   * At least 1.
   *
   * @default - 1.15
   */
  readonly backoffFactor?: number;

  /**
   * Command that a shell runs, at least two characters. Excludes `args`. In the Docker engine, `/bin/sh` replaces the entry
   * point of the image.
   *
   * @default - `args`, or the command of the container's image
   */
  readonly cmd?: string;

  /**
   * CPUs of each instance.
   *
   * At least 0.001.
   *
   * @default - 1
   */
  readonly cpus?: number;

  /**
   * Disk space of each instance.
   *
   * Whole MiB.
   *
   * @default - 0 MiB
   */
  readonly disk?: Size;

  /**
   * Environment variables. Plans and the state contain them, so use `secretEnv` for passwords.
   *
   * @default - only the variables that Mesos and Marathon set
   */
  readonly env?: Record<string, string>;

  /**
   * Executor that runs the instances: `//cmd`, or the path of a custom executor.
   *
   * @default - the executor of Mesos
   */
  readonly executor?: string;

  /**
   * GPUs of each instance. Containers of the Docker engine cannot use GPUs. Marathon needs the feature `gpu_resources`.
   *
   * @default - 0
   */
  readonly gpus?: number;

  /**
   * Number of instances.
   *
   * @default - 1. With `resilientApplications`, 2 if it has an HTTP check or route, and no volume
   */
  readonly instances?: number;

  /**
   * Instances that Marathon stops first when it scales down.
   *
   * Since Marathon 1.4.0.
   *
   * @default - MarathonKillSelection.YOUNGEST_FIRST
   */
  readonly killSelection?: MarathonKillSelection;

  /**
   * Labels of the application. Traefik and other tools read them.
   *
   * @default - none
   */
  readonly labels?: Record<string, string>;

  /**
   * Longest time before Marathon restarts a failed instance. A delay above 248 days stops Marathon from starting any task, so a
   * `backoff` that can get there is an error.
   *
   * Whole seconds.
   *
   * @default - 5 minutes; 1 hour before Marathon 1.8
   */
  readonly maxLaunchDelay?: Duration;

  /**
   * Memory of each instance.
   *
   * Whole MiB, at least 1.
   *
   * @default - 128 MiB
   */
  readonly mem?: Size;

  /**
   * Whether instances need exactly the ports in `portDefinitions` on their machine.
   *
   * @default - false
   */
  readonly requirePorts?: boolean;

  /**
   * Role of the application: the role of Marathon, or the name of the top-level group. Removing this property does not change
   * the role of a running application.
   *
   * Since Marathon 1.9.0.
   *
   * @default - Marathon decides, see `MarathonService.options`
   */
  readonly role?: string;

  /**
   * Most users want `secretEnv` instead. This property needs a secret store of Mesos, and gives the `source` of each secret a
   * name of your choice. Marathon needs the feature `secrets` and a plugin.
   *
   * @default - none
   */
  readonly secrets?: Record<string, string>;

  /**
   * Time between SIGTERM and SIGKILL when Marathon stops an instance.
   *
   * Whole seconds.
   *
   * @default - the agents decide
   */
  readonly taskKillGracePeriod?: Duration;

  /**
   * Whether to allocate a terminal for each instance.
   *
   * Since Marathon 1.5.0.
   *
   * @default - false
   */
  readonly tty?: boolean;

  /**
   * User that runs the instances. The user must exist on the agents.
   *
   * @default - the user in `MarathonService.options.mesosUser`
   */
  readonly user?: string;
}

/**
 * Fields of `MarathonCheck` that need no code.
 *
 * @internal
 */
export interface CheckFields {
  /**
   * Time between the start of an instance and its first check.
   *
   * Whole seconds. Since Marathon 1.8.0.
   *
   * @default - 15 seconds
   */
  readonly delay?: Duration;

  /**
   * Time between two checks.
   *
   * Whole seconds, at least 1. Since Marathon 1.8.0.
   *
   * @default - 60 seconds
   */
  readonly interval?: Duration;

  /**
   * Time after which a check fails.
   *
   * Whole seconds. Since Marathon 1.8.0.
   *
   * @default - 20 seconds
   */
  readonly timeout?: Duration;
}

/** The Docker image of a container. */
export interface MarathonDocker {
  /**
   * Whether to pull the image even if the agent has it.
   *
   * @default - false. With `resilientApplications`, true for the tag `latest` or no tag, unless the application has a volume
   */
  readonly forcePullImage?: boolean;

  /** Name of the image, such as `nginx:1.27`. */
  readonly image: string;

  /**
   * More parameters of `docker run`. Only for containers of the Docker engine.
   *
   * @default - none
   */
  readonly parameters?: MarathonDockerParameter[];

  /**
   * Whether to run the container in privileged mode. Only for containers of the Docker engine.
   *
   * @default - false
   */
  readonly privileged?: boolean;

  /**
   * Name of a secret in `secrets` that holds a `config.json` of Docker with credentials for the registry. Only for containers
   * of Mesos.
   *
   * Since Marathon 1.5.0.
   *
   * @default - the credentials of the agents, `MesosAgentPool.dockerRegistries`
   */
  readonly pullConfig?: string;
}

/** Linux settings of a container that Mesos runs. */
export interface MarathonLinuxInfo {
  /**
   * Shared memory that the container can use.
   *
   * Since Marathon 1.9.32.
   *
   * @default - the agent decides; with `shmSize`, MarathonIpcMode.PRIVATE
   */
  readonly ipcMode?: MarathonIpcMode;

  /**
   * Name of the seccomp profile, which is a file on the agents.
   *
   * Since Marathon 1.8.0.
   *
   * @default - the agent decides
   */
  readonly seccompProfileName?: string;

  /**
   * Whether to run the container without a seccomp profile.
   *
   * Since Marathon 1.8.0.
   *
   * @default - the agent decides
   */
  readonly seccompUnconfined?: boolean;

  /**
   * Size of the container's private shared memory.
   *
   * Whole MiB, at least 1. Since Marathon 1.9.32.
   *
   * @default - the agent decides
   */
  readonly shmSize?: Size;
}

/** A port of an application in a bridge or a named network, and the port of the machine that leads to it. */
export interface MarathonPortMapping {
  /**
   * Port in the container. 0 means the same number as the port of the machine.
   *
   * From 0 to 65535.
   *
   * @default - 0
   */
  readonly containerPort?: number;

  /**
   * Port of the machine that leads to the container. 0 means any port that the agent offers.
   *
   * From 0 to 65535.
   *
   * @default - 0 in a bridge; no port in other networks
   */
  readonly hostPort?: number;

  /**
   * Labels of the port.
   *
   * @default - none
   */
  readonly labels?: Record<string, string>;

  /**
   * Name of the port, for readiness checks and service discovery: lowercase letters, digits, and dashes.
   *
   * @default - none
   */
  readonly name?: string;

  /**
   * Names of the networks that have the port. If the application has several networks, a port with a `hostPort` needs exactly
   * one.
   *
   * Since Marathon 1.5.0.
   *
   * @default - all networks of the application
   */
  readonly networkNames?: string[];

  /**
   * Protocol of the port.
   *
   * @default - MarathonPortProtocol.TCP
   */
  readonly protocol?: MarathonPortProtocol;

  /**
   * Port number that Marathon reserves for load balancers.
   *
   * From 0 to 65535.
   *
   * @default - Marathon assigns a number
   */
  readonly servicePort?: number;
}

/**
 * Fields of `MarathonVolume` that need no code.
 *
 * @internal
 */
export interface VolumeFields {
  /**
   * Path in the container. For a persistent volume, a name without slashes, which is a folder of the sandbox. An image usually
   * needs a second volume with its data folder, and with that name as `hostPath`.
   */
  readonly containerPath: string;

  /**
   * Path on the agent's machine, or the `containerPath` of a persistent volume. Any other relative path is a new folder in each
   * sandbox.
   *
   * @default - the volume is of another kind
   */
  readonly hostPath?: string;

  /**
   * Whether the container can write to the volume. Persistent volumes are always writable.
   *
   * @default - MarathonVolumeMode.RW
   */
  readonly mode?: MarathonVolumeMode;

  /**
   * Name of a secret in `secrets`. The container gets it as a file.
   *
   * Since Marathon 1.5.0.
   *
   * @default - the volume is of another kind
   */
  readonly secret?: string;
}

/**
 * A volume of an external provider, attached through the Docker volume driver interface. Marathon needs the feature
 * `external_volumes`.
 */
export interface MarathonExternalVolume {
  /** Name of the volume at the provider. */
  readonly name: string;

  /**
   * Options of the provider. `dvdi/driver` names the driver.
   *
   * @default - none
   */
  readonly options?: Record<string, string>;

  /**
   * Name of the provider.
   *
   * @default - dvdi
   */
  readonly provider?: string;

  /**
   * Whether several applications can use the volume.
   *
   * Since Marathon 1.8.222.
   *
   * @default - false
   */
  readonly shared?: boolean;

  /**
   * Size of a volume that the provider creates. Only for containers of Mesos.
   *
   * Whole GiB, at least 1.
   *
   * @default - the provider decides
   */
  readonly size?: Size;
}

/** A volume that Mesos reserves on one agent. The instance always restarts on this agent. */
export interface MarathonPersistentVolume {
  /**
   * Largest disk that the volume can take. Only for disks of type MOUNT, because a volume takes such a disk as a whole.
   *
   * Whole MiB. Since Marathon 1.4.0.
   *
   * @default - any size
   */
  readonly maxSize?: Size;

  /**
   * Regular expression for the path of the disk on the agent's machine. Only for disks of type PATH and MOUNT.
   *
   * Since Marathon 1.4.0.
   *
   * @default - any path
   */
  readonly pathLike?: string;

  /**
   * Profile of the disk.
   *
   * Since Marathon 1.6.322.
   *
   * @default - any disk
   */
  readonly profileName?: string;

  /**
   * Size of the volume.
   *
   * Whole MiB, at least 1.
   */
  readonly size: Size;

  /**
   * Disk that holds the volume.
   *
   * Since Marathon 1.4.0.
   *
   * @default - MarathonDiskType.ROOT; with `profileName`, MarathonDiskType.MOUNT
   */
  readonly type?: MarathonDiskType;
}

/** Resources that the executor of an instance gets in addition. */
export interface MarathonExecutorResources {
  /**
   * CPUs of the executor.
   *
   * At least 0.1. Since Marathon 1.6.352.
   *
   * @default - 0.1
   */
  readonly cpus?: number;

  /**
   * Disk space of the executor.
   *
   * Whole MiB, at least 10. Since Marathon 1.6.352.
   *
   * @default - 10 MiB
   */
  readonly disk?: Size;

  /**
   * Memory of the executor.
   *
   * Whole MiB, at least 32. Since Marathon 1.6.352.
   *
   * @default - 32 MiB
   */
  readonly mem?: Size;
}

/** A file that Mesos downloads into the sandbox before an instance starts. */
export interface MarathonFetch {
  /**
   * Whether agents cache the file for other instances.
   *
   * @default - false
   */
  readonly cache?: boolean;

  /**
   * Path of the file, relative to the sandbox.
   *
   * Since Marathon 1.4.6.
   *
   * @default - the name of the file
   */
  readonly destPath?: string;

  /**
   * Whether to make the file executable.
   *
   * @default - false
   */
  readonly executable?: boolean;

  /**
   * Whether to unpack the file if it is an archive.
   *
   * @default - true
   */
  readonly extract?: boolean;

  /** URI of the file, at most 1024 characters. */
  readonly uri: string;
}

/**
 * A health check. Marathon kills and replaces instances that fail it too often.
 *
 * @see https://mesosphere.github.io/marathon/docs/health-checks.html
 */
export interface MarathonHealthCheck {
  /**
   * Command that a shell runs. Exit status 0 means healthy. Required for the protocol COMMAND.
   *
   * @default - none
   */
  readonly command?: string;

  /**
   * Time between the start of an instance and its first check. Only for checks that agents run.
   *
   * Whole seconds. Since Marathon 1.4.0.
   *
   * @default - 15 seconds
   */
  readonly delay?: Duration;

  /**
   * Time after the start of an instance in which failures do not count.
   *
   * Whole seconds.
   *
   * @default - 300 seconds
   */
  readonly gracePeriod?: Duration;

  /**
   * Whether to ignore responses with a status from 100 to 199. Only for HTTP and HTTPS.
   *
   * @default - false
   */
  readonly ignoreHttp1xx?: boolean;

  /**
   * Time between two checks.
   *
   * Whole seconds, at least 1.
   *
   * @default - 60 seconds. With `resilientApplications`, usually 10 seconds for a check over the network
   */
  readonly interval?: Duration;

  /**
   * IP version that an agent uses to connect to a container of the Docker engine. Only for MESOS_HTTP, MESOS_HTTPS, and
   * MESOS_TCP.
   *
   * Since Marathon 1.6.322.
   *
   * @default - MarathonIpProtocol.IPV4
   */
  readonly ipProtocol?: MarathonIpProtocol;

  /**
   * Number of consecutive failures after which Marathon kills an instance. 0 means never only for the protocols HTTP, HTTPS,
   * and TCP. With all others, including the default, 0 kills at the first failure.
   *
   * @default - 3
   */
  readonly maxConsecutiveFailures?: number;

  /**
   * Path of the request.
   *
   * @default - `/`
   */
  readonly path?: string;

  /**
   * Port number to check. Excludes `portIndex`.
   *
   * From 1 to 65535.
   *
   * @default - the port with the index `portIndex`
   */
  readonly port?: number;

  /**
   * Index of the application's port to check.
   *
   * @default - 0 without `port`
   */
  readonly portIndex?: number;

  /**
   * Type of the check, and who runs it.
   *
   * @default - MarathonHealthCheckProtocol.COMMAND with `command`; otherwise MESOS_HTTP, or HTTP before Marathon 1.4
   */
  readonly protocol?: MarathonHealthCheckProtocol;

  /**
   * Time after which a check fails.
   *
   * Whole seconds.
   *
   * @default - 20 seconds
   */
  readonly timeout?: Duration;
}

/** A port of an application in the network of the machine. */
export interface MarathonPortDefinition {
  /**
   * Labels of the port.
   *
   * @default - none
   */
  readonly labels?: Record<string, string>;

  /**
   * Name of the port, for readiness checks and service discovery: lowercase letters, digits, and dashes.
   *
   * @default - none
   */
  readonly name?: string;

  /**
   * Port of the machine if `requirePorts` is set. Otherwise, a port number that Marathon reserves for load balancers (service
   * port), and the machine assigns the real port.
   *
   * From 0 to 65535.
   *
   * @default - Marathon assigns a service port
   */
  readonly port?: number;

  /**
   * Protocol of the port.
   *
   * @default - MarathonPortProtocol.TCP
   */
  readonly protocol?: MarathonPortProtocol;
}

/** A check whether a new instance is ready. A deployment does not replace the next instance before that. */
export interface MarathonReadinessCheck {
  /**
   * Status codes of a response that mean ready.
   *
   * @default - 200
   */
  readonly httpStatusCodesForReady?: number[];

  /**
   * Time between two checks.
   *
   * Whole seconds, at least 1.
   *
   * @default - 30 seconds
   */
  readonly interval?: Duration;

  /**
   * Name of the check.
   *
   * @default - readinessCheck
   */
  readonly name?: string;

  /**
   * Path of the request.
   *
   * @default - /
   */
  readonly path?: string;

  /** Name of the port to check, from `portDefinitions` or `portMappings`. */
  readonly portName: string;

  /**
   * Whether Marathon keeps the last response.
   *
   * @default - false
   */
  readonly preserveLastResponse?: boolean;

  /**
   * Protocol of the request.
   *
   * @default - MarathonHttpScheme.HTTP
   */
  readonly protocol?: MarathonHttpScheme;

  /**
   * Time after which a check fails. Must be shorter than `interval`.
   *
   * Whole seconds, at least 1.
   *
   * @default - 10 seconds
   */
  readonly timeout?: Duration;
}
