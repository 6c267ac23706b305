import { integer, mebibytes, text } from "../../settings/value-types";
import { JsonObject } from "../../workloads/definitions/definition-catalogue";
import { DefinitionWriter, omitUndefined } from "../../workloads/definitions/definition-writer";
import { JAVA_EXPRESSION } from "../../workloads/placement/constraints";
import { volumeEntries } from "../volumes/volume-entries";
import { MarathonLinuxInfo, MarathonPersistentVolume, MarathonPortMapping } from "./application-fields";
import { MarathonContainer, MarathonVolume } from "./application-options";
import { MarathonContainerType, MarathonDiskType, MarathonVolumeMode } from "./field-types";
import { MarathonNetwork } from "./network";

const { DOCKER, MESOS } = MarathonContainerType;

/** Versions with the fields `networks` and `container.portMappings`. Older ones have `ipAddress` and fields in `container.docker`. */
const NETWORKS = ">=1.5.0";

const GIBIBYTES = {
  ...integer({ min: 1 }),
  description: "a Size of whole GiB, at least 1",
  example: "Size.gibibytes(10)",
  inJson: { description: "a number of whole GiB, at least 1", example: 10 },
};

/** Returns the fields `container` and `networks`, or `ipAddress` in old versions. */
export function containerFields(
  writer: DefinitionWriter,
  container: MarathonContainer | undefined,
  networks: readonly MarathonNetwork[],
): JsonObject {
  const { docker, type = docker === undefined ? MESOS : DOCKER, portMappings = [], linuxInfo, volumes } = container ?? {};
  if (type === DOCKER && docker === undefined) {
    throw writer.error("container.docker", "is required for the type DOCKER", "set it, or use MarathonContainerType.MESOS");
  }
  checkNetworks(writer, type, networks, portMappings);
  writer.checkUnique("the names of external volumes", volumes?.flatMap(({ external }) => external?.name ?? []) ?? []);
  const [network] = networks;
  const isHost = network._mode === "host";
  const hasNetworks = writer.supports(NETWORKS);
  const mapped = isHost ? undefined : portMappings.map((port) => portMapping(writer, network, port));
  const dockerNetwork = { host: "HOST", "container/bridge": "BRIDGE", container: "USER" }[network._mode];
  const fields = () =>
    writer.write("container", container ?? {}, {
      type,
      volumes: volumes?.map((volume) => volumeFields(writer, volume)),
      linuxInfo: linuxInfo && linuxFields(writer, type, linuxInfo),
      docker: docker && {
        ...imageFields(writer, type, docker),
        ...(hasNetworks || type === MESOS ? {} : omitUndefined({ network: dockerNetwork, portMappings: mapped })),
      },
      portMappings: hasNetworks ? mapped : undefined,
    });
  return omitUndefined({
    ...(hasNetworks
      ? { networks: networks.map(({ _mode: mode, _name: name, _labels: labels }) => omitUndefined({ mode, name, labels })) }
      : { ipAddress: ipAddress(writer, type, network, portMappings) }),
    container: container === undefined && (isHost || !hasNetworks) ? undefined : fields(),
  });
}

function checkNetworks(
  writer: DefinitionWriter,
  type: MarathonContainerType,
  networks: readonly MarathonNetwork[],
  ports: readonly MarathonPortMapping[],
): void {
  const [{ _mode: mode }] = networks;
  const named = networks.flatMap(({ _name }) => _name ?? []);
  writer.value("the names in networks", named, text(/./, "the name of a network", "overlay"));
  writer.checkUnique("the names in networks", named);
  if (networks.length > 1) {
    if (networks.some(({ _mode }) => _mode !== "container")) {
      throw writer.error("networks", "must all be MarathonNetwork.container() if there are several", "remove the other networks");
    }
    if (type === DOCKER) {
      throw writer.error("networks", "must have one network in the Docker engine", "use MarathonContainerType.MESOS for several");
    }
    writer.checkVersion("more than one item in networks", NETWORKS);
  }
  if (mode === "host" && ports.length > 0) {
    throw writer.error(
      "container.portMappings",
      "require a bridge or a named network",
      "use portDefinitions, or MarathonNetwork.bridge()",
    );
  }
  if (mode === "container/bridge" && type === MESOS) {
    writer.checkVersion("MarathonNetwork.bridge() without the Docker engine", NETWORKS);
  }
  const names = ports.flatMap(({ networkNames = [] }) => networkNames);
  const unknown = names.find((name) => !networks.some(({ _name }) => _name === name));
  if (unknown !== undefined) {
    throw writer.error("container.portMappings.networkNames", "must be names of networks", "add it to networks", unknown);
  }
}

function imageFields(writer: DefinitionWriter, type: MarathonContainerType, docker: NonNullable<MarathonContainer["docker"]>) {
  const { parameters, privileged, pullConfig } = docker;
  const unsupported = type === DOCKER ? { pullConfig } : { privileged, parameters };
  const property = Object.entries(unsupported).find(([, value]) => value !== undefined)?.[0];
  if (property !== undefined) {
    throw writer.error(
      `container.docker.${property}`,
      `requires the container type ${type === DOCKER ? MESOS : DOCKER}`,
      `remove it, or change container.type`,
      type,
    );
  }
  writer.value(
    "the keys in container.docker.parameters",
    parameters?.map(({ key }) => key),
    text(/./, "an option of docker run", "label"),
  );
  return writer.write("container.docker", docker, {
    parameters: parameters?.map(({ key, value }) => ({ key, value })),
    pullConfig: pullConfig === undefined ? undefined : { secret: pullConfig },
  });
}

function portMapping(writer: DefinitionWriter, network: MarathonNetwork, mapping: MarathonPortMapping): JsonObject {
  if (mapping.networkNames !== undefined) {
    writer.checkVersion("container.portMappings.networkNames", NETWORKS);
  }
  const { hostPort = network._mode === "container" ? undefined : 0 } = mapping;
  return writer.write("container.portMappings[]", { ...mapping, hostPort });
}

/** The field of versions before 1.5 for a named network. */
function ipAddress(
  writer: DefinitionWriter,
  type: MarathonContainerType,
  { _mode: mode, _name: networkName, _labels: labels }: MarathonNetwork,
  ports: readonly MarathonPortMapping[],
) {
  if (mode !== "container") {
    return undefined;
  }
  const discovered = ports.map(({ containerPort = 0, name, protocol = "tcp", labels: portLabels, ...others }) => {
    const [unsupported] = Object.entries(others).find(([, value]) => value !== undefined) ?? [];
    if (type === MESOS && unsupported !== undefined) {
      writer.checkVersion(`container.portMappings.${unsupported} without the Docker engine`, NETWORKS);
    }
    if (type === MESOS && name === undefined) {
      throw writer.error("container.portMappings.name", "is required before Marathon 1.5", "set it, or upgrade Marathon");
    }
    return omitUndefined({ number: containerPort, name, protocol, labels: portLabels });
  });
  return omitUndefined({
    networkName,
    labels,
    discovery: type === MESOS && ports.length > 0 ? { ports: discovered } : undefined,
  });
}

function volumeFields(writer: DefinitionWriter, volume: MarathonVolume): JsonObject {
  const { containerPath, mode = MarathonVolumeMode.RW, hostPath, persistent, external, secret } = volume;
  if ([hostPath, persistent, external, secret].filter((kind) => kind !== undefined).length !== 1) {
    throw writer.error(
      "container.volumes",
      "must each have exactly one of hostPath, persistent, external, and secret",
      "set one of them",
      containerPath,
    );
  }
  if (persistent !== undefined) {
    const name = text(/^(?!\.{1,2}$)[^/]+$/, "a name without slashes for a persistent volume", "data");
    if (containerPath.startsWith("/")) {
      const fix = `use the two entries ${volumeEntries("data", containerPath)}`;
      throw writer.error("container.volumes.containerPath", `must be ${name.description}`, fix, containerPath);
    }
    writer.value("container.volumes.containerPath", containerPath, name);
    if (mode !== MarathonVolumeMode.RW) {
      throw writer.error("container.volumes.mode", "must be RW for a persistent volume", "remove it", mode);
    }
  }
  return writer.write("container.volumes[]", volume, {
    mode: secret === undefined ? mode : undefined,
    persistent: persistent && persistentFields(writer, persistent),
    external:
      external &&
      writer.write("container.volumes[].external", external, {
        size: writer.value("container.volumes.external.size", external.size?.toGibibytes(), GIBIBYTES),
      }),
  });
}

function persistentFields(writer: DefinitionWriter, volume: MarathonPersistentVolume): JsonObject {
  const { profileName, pathLike, maxSize, size } = volume;
  const type = volume.type ?? (profileName === undefined ? MarathonDiskType.ROOT : MarathonDiskType.MOUNT);
  if (pathLike !== undefined && type === MarathonDiskType.ROOT) {
    throw writer.error("container.volumes.persistent.pathLike", "requires the disk type PATH or MOUNT", "set type", type);
  }
  writer.value("container.volumes.persistent.pathLike", pathLike, JAVA_EXPRESSION);
  if (maxSize !== undefined && type !== MarathonDiskType.MOUNT) {
    throw writer.error("container.volumes.persistent.maxSize", "requires the disk type MOUNT", "set type", type);
  }
  writer.value("container.volumes.persistent.maxSize", maxSize, mebibytes(size.toMebibytes() + 1));
  return writer.write("container.volumes[].persistent", volume, {
    // Versions with types always report one.
    type: volume.type !== undefined || writer.supports(">=1.4.0") ? type : undefined,
    constraints: pathLike === undefined ? undefined : [["path", "LIKE", pathLike]],
  });
}

function linuxFields(writer: DefinitionWriter, type: MarathonContainerType, linux: MarathonLinuxInfo): JsonObject {
  if (type === DOCKER) {
    throw writer.error("container.linuxInfo", "requires the container type MESOS", "remove it, or change container.type", type);
  }
  const { seccompProfileName, seccompUnconfined, ipcMode, shmSize } = linux;
  if (seccompProfileName !== undefined && seccompUnconfined === true) {
    throw writer.conflict("seccompProfileName and seccompUnconfined");
  }
  if (shmSize !== undefined && ipcMode === "SHARE_PARENT") {
    throw writer.conflict("shmSize and the ipcMode SHARE_PARENT");
  }
  const place = "container.linuxInfo";
  return writer.write(place, linux, {
    seccomp:
      seccompProfileName === undefined && seccompUnconfined === undefined
        ? undefined
        : writer.write(`${place}.seccomp`, linux, { unconfined: seccompUnconfined ?? false }),
    ipcInfo:
      ipcMode === undefined && shmSize === undefined
        ? undefined
        : writer.write(`${place}.ipcInfo`, linux, { mode: ipcMode ?? "PRIVATE" }),
  });
}
