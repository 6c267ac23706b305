import { Duration, Size } from "../../core";
import { Secret } from "../../machine/secrets/secret";
import type { IMesosAgentPool } from "../../mesos/cluster";
import {
  ApplicationFields,
  CheckFields,
  MarathonDocker,
  MarathonExecutorResources,
  MarathonExternalVolume,
  MarathonFetch,
  MarathonHealthCheck,
  MarathonLinuxInfo,
  MarathonPersistentVolume,
  MarathonPortDefinition,
  MarathonPortMapping,
  MarathonReadinessCheck,
  VolumeFields,
} from "./application-fields";
import { MarathonContainerType } from "./field-types";
import { MarathonNetwork } from "./network";
import { MarathonConstraint } from "./placement/constraint";
import { MarathonRoute } from "./routes/route-options";

/**
 * Definition of an application, by Marathon's names. All versions since 1.3 support the properties, unless stated otherwise. A property that the
 * version does not support is an error.
 *
 * @see https://mesosphere.github.io/marathon/api-console/index.html
 */
export interface MarathonApplicationOptions extends MarathonApplicationSettings {
  /**
   * Path of the application, such as `/web/server`. Names can have lowercase letters, digits, dashes, and dots. Changing the ID replaces the
   * application.
   */
  readonly id: string;
}

/** The definition of an application, without its ID. */
export interface MarathonApplicationSettings extends ApplicationFields {
  /**
   * Environment variables with values from Parameter Store or Secrets Manager. Unlike `envSecrets` and `secrets`, this needs no plugin.
   * A machine of Marathon fetches the values during the deployment, so plans and the state contain only the references. Clients of its API can
   * read the values. Outside of the service's stack, its `allowedSecrets` must cover them.
   *
   * If a secret is missing or unreadable, the application keeps its previous definition. A release waits for a
   * `SecretsmanagerSecretVersion` or an `SsmParameter` of its stack.
   *
   * @default - none
   */
  readonly secretEnv?: Record<string, Secret>;

  /**
   * Most users want `secretEnv` instead. This property needs a secret store of Mesos, and names an entry of `secrets` for each variable.
   *
   * @default - none
   */
  readonly envSecrets?: Record<string, string>;

  /**
   * Resources that an instance can use beyond `cpus` and `mem`. Since Marathon 1.10.
   *
   * @default - none
   */
  readonly resourceLimits?: MarathonResourceLimits;

  /**
   * Additional resources for the executor. Since Marathon 1.6.352.
   *
   * @default - Marathon decides
   */
  readonly executorResources?: MarathonExecutorResources;

  /**
   * Container of each instance. For a Docker image, set `container: { docker: { image } }`.
   *
   * @default - a container of Mesos with the file system of the machine
   */
  readonly container?: MarathonContainer;

  /**
   * Networks: the network of the machine, a bridge, or named networks. More than one named network requires Marathon 1.5.
   *
   * @default - a bridge for an image with `container.portMappings`, and for every container of the Docker engine in a hardened cluster.
   * Otherwise, the network of the machine
   */
  readonly networks?: MarathonNetwork[];

  /**
   * Ports in the network of the machine. Instances read them from `$PORT0`, `$PORT1`, and so on. In the default bridge of a hardened
   * cluster, each becomes a mapping from port 0 to port 0, which keeps these variables.
   *
   * @default - one port that the machine assigns; none in other networks, which use `container.portMappings`
   */
  readonly portDefinitions?: MarathonPortDefinition[];

  /**
   * Addresses at which Traefik serves the application, instead of its default name. They add labels for Traefik 1.7 and 2.11. With an empty
   * list, Traefik ignores the application.
   *
   * With routes, `labels` must not add routers. They can set a router's `priority` and the `loadbalancer` options, by names such
   * as `shop_web_1` for the second route of `/shop/web`. Sticky cookies of Traefik 1.7 need the label
   * `traefik.backend.loadbalancer.stickiness`.
   *
   * A release connects to the routes' ports from Marathon's machine. If healthy instances refuse that, it fails within seconds if
   * Mesos checks the same port, and otherwise at its timeout. It only warns if some agents are existing hosts or imported, and
   * for an application in its agent's network that has only its default name.
   *
   * @default - Traefik follows `labels`, or routes the application's name to its first port. With `resilientApplications`, an application
   * with data gets no route, unless it has an HTTP check
   */
  readonly routes?: MarathonRoute[];

  /**
   * Health checks. A deployment waits until all instances pass them.
   *
   * @default - with `resilientApplications`, a TCP check for a server. Otherwise, a running instance is healthy
   */
  readonly healthChecks?: MarathonHealthCheck[];

  /**
   * A check whose result Marathon only reports. Since Marathon 1.8.
   *
   * @default - none
   */
  readonly check?: MarathonCheck;

  /**
   * Readiness check of new instances. At most one.
   *
   * @default - none; a healthy instance is ready
   */
  readonly readinessChecks?: MarathonReadinessCheck[];

  /**
   * The only agent pool that runs the instances. It must be defined in this app.
   *
   * If it is an autoscaling pool that is not `dedicated`, it gets the attribute `agent_pool`, which replaces its machines once.
   *
   * On a `NodeGroup` or on existing hosts, the resulting constraint lists the members, so a new member starts a release. An
   * autoscaling pool also replaces its machines when the last workload stops naming it. A persistent volume does not move to a
   * new pool.
   *
   * @default - every pool that fits, except for dedicated ones
   */
  readonly pool?: IMesosAgentPool;

  /**
   * Rules for the agents that can run instances.
   *
   * `hostname` is the agent's full name. A definition with its own constraint on `dedicated_pool` gets none from the library.
   *
   * @default - every agent can
   */
  readonly constraints?: MarathonConstraint[];

  /**
   * Files that Mesos downloads before an instance starts. Jobs call them `artifacts`.
   *
   * @default - none
   */
  readonly fetch?: MarathonFetch[];

  /**
   * How a deployment replaces instances. At an election during a release, Marathon kills an old instance for each additional one, which with
   * its own default means all. To lose only one of two or more instances, set `maximumOverCapacity` to 1.5 divided by `instances`.
   *
   * @default - with `resilientApplications`, one instance at a time, or a tenth. Otherwise, all new instances start before old ones stop
   */
  readonly upgradeStrategy?: MarathonUpgradeStrategy;

  /**
   * What Marathon does with instances on unreachable agents. Since Marathon 1.4.
   *
   * @default - it replaces them; with persistent volumes, it waits for the agents
   */
  readonly unreachableStrategy?: MarathonUnreachableStrategy;
}

/** The container of an application. */
export interface MarathonContainer {
  /**
   * What runs the container.
   *
   * @default - MarathonContainerType.DOCKER with `docker`; otherwise MESOS
   */
  readonly type?: MarathonContainerType;

  /**
   * Docker image.
   *
   * @default - the file system of the machine
   */
  readonly docker?: MarathonDocker;

  /**
   * Volumes.
   *
   * @default - none
   */
  readonly volumes?: MarathonVolume[];

  /**
   * Ports of the container, unless it is in the network of the machine.
   *
   * @default - none
   */
  readonly portMappings?: MarathonPortMapping[];

  /**
   * Linux settings. Only for containers of Mesos, since Marathon 1.8.
   *
   * @default - the agents decide
   */
  readonly linuxInfo?: MarathonLinuxInfo;
}

/** A volume of a container: exactly one of `hostPath`, `persistent`, `external`, and `secret`. */
export interface MarathonVolume extends VolumeFields {
  /**
   * A volume that Mesos reserves on one agent.
   *
   * Marathon refuses to add, change, or remove it in a deployed application. It keeps the volumes of stopped instances if you
   * lower `instances`, even to 0. It places the largest volume first, so several volumes that barely fit can pass synthesis and
   * still wait. Synthesis does not check a volume with `profileName`.
   *
   * @default - the volume is of another kind
   */
  readonly persistent?: MarathonPersistentVolume;

  /**
   * A volume of an external provider.
   *
   * @default - the volume is of another kind
   */
  readonly external?: MarathonExternalVolume;
}

/** A check that agents run. Marathon only reports the result. Exactly one of `command`, `httpPath`, and `tcp`. */
export interface MarathonCheck extends CheckFields {
  /**
   * Command that a shell runs.
   *
   * @default - none
   */
  readonly command?: string;

  /**
   * Path of an HTTP request.
   *
   * @default - none
   */
  readonly httpPath?: string;

  /**
   * Whether to open a TCP connection.
   *
   * @default false
   */
  readonly tcp?: boolean;

  /**
   * Index of the application's port to check.
   *
   * @default 0
   */
  readonly portIndex?: number;

  /**
   * Fixed port to check, in place of `portIndex`.
   *
   * @default - the port at `portIndex`
   */
  readonly port?: number;
}

/** Resources that an instance can use beyond its reservation if the agent has them. Since Marathon 1.10. */
export interface MarathonResourceLimits {
  /**
   * Maximum number of CPUs, at least `cpus` of the application.
   *
   * @default - `cpus` of the application, unless `unlimitedCpus` is set
   */
  readonly cpus?: number;

  /**
   * Whether instances can use all free CPUs.
   *
   * @default false
   */
  readonly unlimitedCpus?: boolean;

  /**
   * Maximum memory in whole MiB, at least `mem` of the application.
   *
   * @default - `mem` of the application, unless `unlimitedMem` is set
   */
  readonly mem?: Size;

  /**
   * Whether instances can use all free memory.
   *
   * @default false
   */
  readonly unlimitedMem?: boolean;
}

/** How a deployment replaces instances. */
export interface MarathonUpgradeStrategy {
  /**
   * Share of the instances that stay healthy during a deployment, from 0 to 1.
   *
   * @default - 1; with persistent or external volumes, 0.5
   */
  readonly minimumHealthCapacity?: number;

  /**
   * Share of additional instances that can run during a deployment, from 0 to 1. Marathon rounds their number down. If that is 0, a rollback
   * or a repair can have to wait until an unhealthy instance ends.
   *
   * @default - 1; with persistent or external volumes, 0
   */
  readonly maximumOverCapacity?: number;
}

/** When Marathon replaces instances on unreachable agents. */
export interface MarathonUnreachableTimes {
  /**
   * Time after which Marathon starts a replacement, in whole seconds.
   *
   * @default Duration.seconds(0)
   */
  readonly inactiveAfter?: Duration;

  /**
   * Time after which Marathon expunges the instance, in whole seconds, at least `inactiveAfter`. If the agent comes back later, Marathon kills the
   * instance.
   *
   * @default - the value of `inactiveAfter`
   */
  readonly expungeAfter?: Duration;
}

/** What Marathon does with instances on unreachable agents. Since Marathon 1.4. */
export class MarathonUnreachableStrategy {
  /** Waits until the agents come back. For applications with persistent volumes. Since Marathon 1.4.2. */
  public static disabled(): MarathonUnreachableStrategy {
    return new MarathonUnreachableStrategy();
  }

  /**
   * Replaces the instances.
   *
   * @param times when to replace them
   */
  public static replace(times: MarathonUnreachableTimes = {}): MarathonUnreachableStrategy {
    return new MarathonUnreachableStrategy(times);
  }

  private constructor(
    /** @internal */
    public readonly _times?: MarathonUnreachableTimes,
  ) {}
}
