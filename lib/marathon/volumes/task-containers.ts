import { posix } from "node:path";
import { FileJson } from "../../workloads/definitions/definition-file";

/** A folder that a container gets from outside of its image. */
export interface Mount {
  /** A relative path starts at the sandbox. */
  readonly path: string;
  /** Whether the next task gets the same files. */
  readonly persists: boolean;
  /** Name of the persistent or external volume that has the files. */
  readonly volume?: string;
  /** The folder of the agent's machine that has the files. */
  readonly hostPath?: string;
  /** Whether the folder is the top of a file system. */
  readonly isWholeDisk?: boolean;
}

/** The parts of an application, or of one container of a pod, that decide where it writes. */
export interface TaskContainer {
  readonly kind: "docker" | "mesos" | "pod";
  readonly image?: string;
  /** Its shell command, or its arguments. */
  readonly command: readonly string[];
  /** The values of secrets are unknown. */
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Docker's parameter of this name. */
  readonly workdir?: string;
  readonly mounts: readonly Mount[];
}

/** @param definition an application or a pod, as Marathon gets it */
export function containersOf(definition: FileJson): TaskContainer[] {
  return definition.containers?.map((each: FileJson) => podContainer(definition, each)) ?? [applicationContainer(definition)];
}

/** The commands and the values of the variables, in which containers can name other applications. */
export function textsOf(containers: readonly TaskContainer[]): string[] {
  return containers.flatMap(({ command, env }) => [...command, ...Object.values(env).flatMap((value) => value ?? [])]);
}

export function isWithin(path: string, folder: string): boolean {
  return posix.join(path, "/").startsWith(posix.join(folder, "/"));
}

function applicationContainer({ cmd, args = [], env, container = {} }: FileJson): TaskContainer {
  const { type, docker = {}, volumes = [] } = container;
  const parameters = (name: string): string[] =>
    (docker.parameters ?? []).flatMap(({ key, value }: FileJson) => (key === name ? value : []));
  const variables = parameters("env").map((each) => each.split(/=(.*)/s));

  return {
    kind: type === "DOCKER" ? "docker" : "mesos",
    image: docker.image,
    command: [...parameters("entrypoint"), ...(cmd === undefined ? args : [cmd])],
    env: knownValues({ ...env, ...Object.fromEntries(variables) }),
    workdir: parameters("workdir").at(-1),
    mounts: [...volumeMounts(volumes), ...dockerMounts(parameters("volume"), parameters("mount"))],
  };
}

function volumeMounts(volumes: readonly FileJson[]): Mount[] {
  const own = volumes
    .filter(({ persistent, external }) => (persistent ?? external) !== undefined)
    .map(({ containerPath: path, persistent }) => ({ path, persists: true, volume: path, isWholeDisk: isWholeDisk(persistent) }));

  const mapped = volumes
    .filter(({ hostPath }) => hostPath !== undefined)
    .map(({ containerPath: path, hostPath }): Mount => {
      if (posix.isAbsolute(hostPath)) {
        return { path, persists: true, hostPath };
      }

      // Mesos looks for a relative hostPath in the sandbox, and creates it there if no volume has that name.
      const source = own.find((each) => isWithin(hostPath, each.path));
      return source === undefined
        ? { path, persists: false }
        : { ...source, path, isWholeDisk: source.isWholeDisk && isWithin(source.path, hostPath) };
    });
  return [...own, ...mapped];
}

/** The folders in Docker's options `--volume SOURCE:TARGET` and `--mount source=SOURCE,target=TARGET`. */
function dockerMounts(volumes: readonly string[], mounts: readonly string[]): Mount[] {
  const pairs: Array<Array<string | undefined>> = [
    ...volumes.map((each) => each.split(":")),
    ...mounts.map((each) => [/\b(?:source|src)=([^,]+)/.exec(each)?.[1], /\b(?:target|destination|dst)=([^,]+)/.exec(each)?.[1]]),
  ];
  return pairs.flatMap(([source, path]) =>
    source === undefined || path === undefined
      ? []
      : { path, persists: true, hostPath: posix.isAbsolute(source) ? source : undefined },
  );
}

function podContainer(pod: FileJson, { image, exec, environment, volumeMounts: mounts = [] }: FileJson): TaskContainer {
  const { shell, argv = [] } = exec?.command ?? {};
  return {
    kind: "pod",
    image: image?.id,
    command: shell === undefined ? argv : [shell],
    env: knownValues({ ...pod.environment, ...environment }),
    mounts: mounts.map(({ name, mountPath: path = "" }: FileJson): Mount => {
      const { persistent, host } = pod.volumes?.find((each: FileJson) => each.name === name) ?? {};
      return persistent === undefined
        ? { path, persists: host !== undefined, hostPath: host }
        : { path, persists: true, volume: name, isWholeDisk: isWholeDisk(persistent) };
    }),
  };
}

function isWholeDisk(persistent?: FileJson): boolean {
  return persistent?.type?.toLowerCase() === "mount";
}

function knownValues(env: FileJson): TaskContainer["env"] {
  return Object.fromEntries(Object.entries(env).map(([name, value]) => [name, typeof value === "string" ? value : undefined]));
}
