import satisfies from "semver/functions/satisfies";
import { Duration } from "../../core/duration";
import { indexOfPort } from "../../core/ports";
import { isUnresolved } from "../../machine/unresolved";
import { STORE_ATTRIBUTE } from "../../mesos/agents/disks/instance-store";
import { namesDockerNetwork } from "../../mesos/security/docker-root";
import { ANY_EC2_NAME } from "../../nodes/auto-scaling/possible-names";
import { isLatest } from "../../settings/image-tags";
import { FROM_FILE } from "../../workloads/definitions/file-properties";
import { MarathonHealthCheck } from "./application-fields";
import { ApplicationKind, classify } from "./application-kind";
import { MarathonApplicationOptions, MarathonUpgradeStrategy } from "./application-options";
import { MarathonHealthCheckProtocol, MarathonPortProtocol } from "./field-types";
import { MESOS_CHECKS } from "./health-definition";
import { MarathonNetwork } from "./network";
import { MarathonConstraint } from "./placement/constraint";
import { isPinnedByVolume } from "./placement/workload";

export type ApplicationOptions = MarathonApplicationOptions & { readonly autoscaled?: boolean };

/** What the defaults of an application depend on, besides its own properties. */
export interface Surroundings {
  /** Version of Marathon. */
  readonly version: string;
  /** Whether Marathon has `resilientApplications`. */
  readonly isResilient: boolean;
  readonly isHardened: boolean;
}

export interface CompletedApplication {
  readonly given: ApplicationOptions;
  readonly kind: ApplicationKind;
  /** The options with all defaults that do not depend on the agents. */
  readonly options: ApplicationOptions;
}

/** Mesos has no value for "never", and kills at the first failure with 0. */
const MOST_FAILURES = 2 ** 31 - 1;

const CHECK_SECONDS = 10;

/** Adds the library's defaults to an application. Its own values always take precedence. */
export function completeApplication(given: ApplicationOptions, surroundings: Surroundings): CompletedApplication {
  const kind = classify(given);
  const networked = withNetwork(given, surroundings.isHardened);
  if (!surroundings.isResilient) {
    return { given, kind, options: networked };
  }

  // A file was written for Marathon, so an omitted number or flag has Marathon's meaning.
  const sized = FROM_FILE in given ? networked : withBetterValues(networked, kind);
  const options = {
    ...sized,
    labels: kind.isDatabase && given.routes === undefined ? withoutDefaultRoute(sized) : sized.labels,
    taskKillGracePeriod: sized.taskKillGracePeriod ?? Duration.seconds(kind.data === undefined ? 10 : 60),
    healthChecks: healthChecksOf(sized, kind, surroundings.version),
    upgradeStrategy: upgradeStrategyOf(sized, kind),
    constraints: constraintsOf(sized),
  };
  return { given, kind, options };
}

/** Whether a container of the Docker engine would silently run in the network of its machine. */
export function namesNoNetwork({ networks = [], container: { docker, type } = {} }: MarathonApplicationOptions): boolean {
  return networks.length === 0 && docker !== undefined && type !== "MESOS" && !namesDockerNetwork(docker);
}

/** In a bridge, even an image that runs as root stays behind the firewall of its agent. */
export function withNetwork<Options extends MarathonApplicationOptions>(options: Options, isHardened: boolean): Options {
  const { container, networks, portDefinitions = [{ name: "default" }] } = options;
  if (container?.docker !== undefined && (container.portMappings ?? []).length > 0) {
    return { ...options, networks: networks ?? [MarathonNetwork.bridge()] };
  }
  if (!isHardened || !namesNoNetwork(options)) {
    return options;
  }

  // With port 0, the container listens on the same port as its agent, so `$PORT0` keeps its meaning.
  const portMappings = portDefinitions.map(({ port, ...rest }) => ({
    ...rest,
    containerPort: 0,
    hostPort: 0,
    servicePort: port,
  }));
  return {
    ...options,
    networks: [MarathonNetwork.bridge()],
    container: { ...container, portMappings },
    portDefinitions: undefined,
  };
}

/** Replaces Marathon's defaults for the number of instances, the pull, and the times of checks. */
function withBetterValues(options: ApplicationOptions, kind: ApplicationKind): ApplicationOptions {
  const { container, healthChecks } = options;
  const docker = container?.docker;
  const pulls = docker !== undefined && kind.isStateless && isLatest(docker.image);
  return {
    ...options,
    instances: options.instances ?? (kind.canRunTwice ? 2 : undefined),
    container: pulls ? { ...container, docker: { ...docker, forcePullImage: docker.forcePullImage ?? true } } : container,
    healthChecks: healthChecks?.map((check) => (kind.isDatabase && check.path === undefined ? check : withCheckTimes(check))),
  };
}

/**
 * With Marathon's interval, each step of a release would wait for up to a minute. A command can be too expensive to run more often, and the
 * user's number of failures would be reached sooner.
 */
function withCheckTimes(check: MarathonHealthCheck): MarathonHealthCheck {
  const { command, interval, maxConsecutiveFailures, timeout = Duration.seconds(CHECK_SECONDS - 1) } = check;
  if ((command ?? interval ?? maxConsecutiveFailures) !== undefined || timeout.toSeconds() >= CHECK_SECONDS) {
    return check;
  }
  return { ...check, interval: Duration.seconds(CHECK_SECONDS), timeout };
}

function portsOf({ networks, container, portDefinitions = [{ name: "default" }] }: MarathonApplicationOptions) {
  return (networks?.[0]?._mode ?? "host") === "host" ? portDefinitions : (container?.portMappings ?? []);
}

/** Traefik would let all of its clients send HTTP requests to the first port. Unlike `routes`, the label needs no literal ID. */
function withoutDefaultRoute(options: MarathonApplicationOptions): Record<string, string> | undefined {
  return portsOf(options).length === 0 ? options.labels : { ...options.labels, "traefik.enable": "false" };
}

function healthChecksOf(options: ApplicationOptions, kind: ApplicationKind, version: string): MarathonHealthCheck[] | undefined {
  // A database can need longer for its recovery than any limit that we could choose.
  const patience = kind.data === undefined ? {} : { maxConsecutiveFailures: MOST_FAILURES };
  const checks = options.healthChecks ?? (kind.isServer ? tcpCheck(options, version) : undefined);
  return checks?.map((check) => ({ ...patience, ...check }));
}

/** Without a check, Marathon stops the old instances before the new ones listen. */
function tcpCheck(options: MarathonApplicationOptions, version: string): MarathonHealthCheck[] | undefined {
  const ports = portsOf(options);
  const portIndex = indexOfPort(ports, options.routes?.[0]?.port ?? 0);
  // Before 1.5, ports of a Mesos container with its own address have no index.
  const lacksIndex = satisfies(version, "<1.5.0") && options.networks?.[0]?._name !== undefined && !options.container?.docker;
  if (ports[portIndex] === undefined || ports[portIndex].protocol === MarathonPortProtocol.UDP || lacksIndex) {
    return undefined;
  }

  const { MESOS_TCP, TCP } = MarathonHealthCheckProtocol;
  return [withCheckTimes({ protocol: satisfies(version, MESOS_CHECKS) ? MESOS_TCP : TCP, portIndex })];
}

/** Marathon starts an additional instance whenever all must stay healthy, so a user who asks for an overlap gets none of a database's defaults. */
function upgradeStrategyOf(options: MarathonApplicationOptions, kind: ApplicationKind): MarathonUpgradeStrategy | undefined {
  const { upgradeStrategy: given } = options;
  const defaults = stepwiseUpgrade(options, kind);
  const wantsOverlap = defaults?.maximumOverCapacity === 0 && Object.values(given ?? {}).some((share) => share !== 0);
  return defaults === undefined || wantsOverlap ? given : { ...defaults, ...given };
}

/** An election during a release kills one old instance for each additional one. Marathon rounds down, so 1.5 allows exactly one. */
function stepwiseUpgrade(options: MarathonApplicationOptions, { data }: ApplicationKind): MarathonUpgradeStrategy | undefined {
  const { instances = 1, labels } = options;
  if (instances === 1 && data === "folder") {
    // The old instance must stop before the new one writes to the same folder.
    return { minimumHealthCapacity: 0, maximumOverCapacity: 0 };
  }
  if (data !== undefined || labels?.MARATHON_SINGLE_INSTANCE_APP === "true") {
    return undefined;
  }
  const share = isUnresolved(instances) ? 0.5 : Math.min(1, Math.max(0.1, 1.5 / instances));
  return { minimumHealthCapacity: 1, maximumOverCapacity: Number(share.toFixed(2)) };
}

/** Persistent volumes avoid agents that lose their disks. */
function constraintsOf({ container, constraints }: MarathonApplicationOptions): MarathonConstraint[] | undefined {
  if (!isPinnedByVolume(container)) {
    return constraints;
  }
  const own = constraints ?? [];
  const keepDisks = [MarathonConstraint.unlike("hostname", ANY_EC2_NAME), MarathonConstraint.unlike(STORE_ATTRIBUTE, "true")];
  return [...own, ...keepDisks.filter((added) => !own.some((each) => JSON.stringify(each) === JSON.stringify(added)))];
}
