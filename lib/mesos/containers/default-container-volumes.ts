import { normalize } from "node:path/posix";
import { ConfigurationError } from "../../core/errors";
import { checkValue, ValueType } from "../../settings/check-value";
import { AgentFeature } from "../daemon/daemon-feature";

/** Access of a container to a volume. */
export enum ContainerVolumeMode {
  /** The container can read and write. */
  RW = "RW",
  /** The container can only read. */
  RO = "RO",
}

/**
 * A directory that replaces another one in containers. For a private /tmp, use `{ containerPath: "/tmp", hostPath: ".local/tmp" }`.
 */
export interface ContainerVolume {
  /** Absolute path in the container. For containers without an image, it must exist on the machine. */
  readonly containerPath: string;

  /**
   * The directory to mount: a relative path in the container's sandbox, which Mesos creates, or an absolute path on the machine, which must exist.
   */
  readonly hostPath: string;

  /**
   * Access of the container.
   *
   * @default ContainerVolumeMode.RW
   */
  readonly mode?: ContainerVolumeMode;
}

const SHARED = "filesystem/shared";

/**
 * Volumes for every container that has none of its own.
 *
 * @param isolators the isolators in the user's properties and flags
 */
export function defaultContainerVolumesFeature(
  path: string,
  volumes: readonly ContainerVolume[],
  isolators: readonly string[],
): AgentFeature {
  volumes.forEach(({ containerPath, hostPath }, i) => {
    checkValue(path, { [`defaultContainerVolumes[${i}].containerPath`]: containerPath }, CONTAINER_PATH);
    checkValue(path, { [`defaultContainerVolumes[${i}].hostPath`]: hostPath }, HOST_PATH);
    const inner = volumes.find((other, j) => j !== i && `${other.containerPath}/`.startsWith(`${containerPath}/`));
    if (inner !== undefined) {
      throw new ConfigurationError(path, {
        what: "defaultContainerVolumes must not hide each other",
        got: [containerPath, inner.containerPath],
        fix: "use paths that do not contain each other",
      });
    }
  });
  const shared = isolators.includes(SHARED);
  if (shared && volumes.some(({ mode }) => mode === ContainerVolumeMode.RO)) {
    throw new ConfigurationError(path, {
      what: `ContainerVolumeMode.RO has no effect with the isolator ${SHARED}`,
      fix: `remove ${SHARED} to use filesystem/linux, or use ContainerVolumeMode.RW`,
    });
  }
  return {
    property: "defaultContainerVolumes",
    isolators: shared ? [] : ["filesystem/linux"],
    flags: {
      defaultContainerInfo: {
        type: "MESOS",
        volumes: volumes.map(({ containerPath, hostPath, mode = ContainerVolumeMode.RW }) => ({
          mode,
          container_path: containerPath,
          host_path: hostPath,
        })),
      },
    },
  };
}

const CONTAINER_PATH: ValueType = {
  description: "an absolute path without . and ..",
  example: "/tmp",
  accepts: (value) => isNormalized(value) && /^\/[^/]/.test(value),
};

const HOST_PATH: ValueType = {
  description: "a path in the sandbox or an absolute path, without . and ..",
  example: ".local/tmp",
  accepts: isNormalized,
};

function isNormalized(value: unknown): value is string {
  return typeof value === "string" && normalize(value) === value && !/^\.\.?(\/|$)/.test(value);
}
