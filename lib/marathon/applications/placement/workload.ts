import { ErrorDetails } from "../../../core/errors";
import { DockerTask } from "../../../mesos/security/docker-root";
import { AgentRequirements, cniNetworksOf } from "../../../workloads/placement/matching-agents";
import { VolumeNeeds } from "../../../workloads/placement/matching-disks";
import { isolatorsIf, NeededIsolator } from "../../../workloads/placement/needed-isolators";
import type { ApplicationKind } from "../application-kind";
import { MarathonApplicationOptions, MarathonContainer, MarathonVolume } from "../application-options";
import { MarathonContainerType } from "../field-types";
import { RouteModel, TcpRouteModel } from "../routes/route-model";
import type { TcpAddress } from "../routes/tcp-routes";

/** What the checks of a stack need to know about an application or a pod. */
export interface Workload extends AgentRequirements {
  readonly id: string;
  readonly labels: Readonly<Record<string, string>>;
  /** Whether it has files that a new version could convert. */
  readonly keepsData: boolean;
  /** Its routes for HTTP. Undefined without the property `routes`. */
  readonly routes?: readonly RouteModel[];
  readonly tcpRoutes?: readonly TcpRouteModel[];
  /** The TCP routes of its dependencies. Undefined for a pod, which cannot have any. */
  readonly connectsTo?: readonly TcpAddress[];
  /** Whether it keeps data, and nothing suggests that it speaks HTTP. */
  readonly isDatabase?: boolean;
  readonly role?: string;
  readonly acceptedResourceRoles?: readonly string[];
  /** Whether agents must offer a port that Marathon assigns from its range for services. */
  readonly requiresServicePort?: boolean;
  readonly portCount?: number;
  /** Whether it maps ports of a named network to the machine. */
  readonly hasHostPorts?: boolean;
  /** The first named network. */
  readonly network?: string;
  /** Only for the Docker engine. */
  readonly dockerTask?: DockerTask;
  /** Why a pod has containers that share a cgroup. */
  readonly cgroupSharing?: ErrorDetails;
}

/** @param minimumHealthCapacity of the upgrade strategy that Marathon gets */
export function applicationWorkload(
  options: MarathonApplicationOptions,
  { keepsData, isDatabase }: ApplicationKind,
  bridgeName?: string,
  minimumHealthCapacity = 1,
): Workload {
  const { id, instances = 1, container = {}, networks = [], portDefinitions = [{}], labels = {} } = options;
  const { docker, type = MarathonContainerType.DOCKER, portMappings = [], volumes = [] } = container;
  const image = docker && (type === MarathonContainerType.DOCKER ? "docker" : "mesos");
  const persistent = volumes.flatMap(volumeNeeds);

  const required = options.requirePorts === true ? portDefinitions.map(({ port = 0 }) => port) : [];
  const ports = [...required, ...portMappings.map(({ hostPort = 0 }) => hostPort)];
  const hasOwnNetwork = (networks[0]?._mode ?? "host") !== "host";

  return {
    id,
    subject: `the application ${id}`,
    instances,
    labels,
    keepsData,
    isDatabase,
    image,
    imageNames: docker === undefined || docker.pullConfig !== undefined ? [] : [docker.image],
    resources: {
      cpus: options.cpus ?? 1,
      mem: options.mem?.toMebibytes() ?? 128,
      disk: options.disk?.toMebibytes(),
      gpus: options.gpus,
    },
    pool: options.pool,
    constraints: options.constraints,
    ports: ports.filter((port) => port !== 0),
    requiresServicePort: required.includes(0),
    portCount: (hasOwnNetwork ? portMappings : portDefinitions).length,
    hasHostPorts: portMappings.some(({ hostPort }) => hostPort !== undefined),
    network: networks[0]?._name,
    dockerTask: image === "docker" ? { ...docker, hasOwnNetwork, volumes } : undefined,
    cniNetworks: image === "docker" ? [] : cniNetworksOf(networks, bridgeName),
    volumes: persistent,
    isolators: image === "docker" ? [] : isolatorsOf(container),
    user: options.user,
    role: options.role,
    acceptedResourceRoles: options.acceptedResourceRoles,
    upgrade: persistent.length > 0 ? undefined : { property: "upgradeStrategy", minimumHealthCapacity },
  };
}

function volumeNeeds({ containerPath: name, persistent }: MarathonVolume): VolumeNeeds | [] {
  if (persistent === undefined) {
    return [];
  }
  const { type = "root", profileName, size, maxSize, pathLike } = persistent;
  return {
    name,
    type: profileName === undefined ? type : "profile",
    size: size.toMebibytes(),
    maxSize: maxSize?.toMebibytes(),
    constraints: pathLike === undefined ? [] : [{ _field: "path", _operator: "LIKE", _value: pathLike }],
  };
}

export function hasPersistentVolume({ volumes = [] }: Workload): boolean {
  return volumes.length > 0;
}

/** Without `resilientApplications`, Traefik still gives such a database a default route. The library neither lists nor opens it. */
export function isUnroutedDatabase({ isDatabase, routes }: Workload): boolean {
  return isDatabase === true && routes === undefined;
}

function isolatorsOf({ volumes = [], linuxInfo = {} }: MarathonContainer): NeededIsolator[] {
  return isolatorsIf({
    "docker/volume": volumes.some(({ external }) => external !== undefined && (external.provider ?? "dvdi") === "dvdi"),
    "volume/secret": volumes.some(({ secret }) => secret !== undefined),
    "linux/seccomp": linuxInfo.seccompProfileName !== undefined,
    "namespaces/ipc": (linuxInfo.ipcMode ?? linuxInfo.shmSize) !== undefined,
  });
}

/** Whether a persistent volume ties a container to its agent. */
export function isPinnedByVolume({ volumes = [] }: MarathonContainer = {}): boolean {
  return volumes.some(({ persistent }) => persistent !== undefined);
}
