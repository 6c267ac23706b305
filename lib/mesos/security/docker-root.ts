import { WarningDetails } from "../../core/warning-ids";
import type { IMesosMasters } from "../cluster";
import { SecurityModel } from "./security-model";

/** A container of the Docker engine. */
export interface DockerTask {
  /** Whether its definition names a bridge or a different network than the machine's. */
  readonly hasOwnNetwork: boolean;
  readonly privileged?: boolean;
  readonly volumes?: ReadonlyArray<{ readonly hostPath?: string }>;
  readonly parameters?: ReadonlyArray<{ readonly key: string; readonly value: string }>;
}

function valuesOf({ parameters = [] }: Pick<DockerTask, "parameters">, ...keys: string[]): string[] {
  return parameters.flatMap(({ key, value }) => (keys.includes(key) ? value : []));
}

/** Whether a parameter chooses the network of a container. */
export function namesDockerNetwork(docker: Pick<DockerTask, "parameters">): boolean {
  return valuesOf(docker, "net", "network").length > 0;
}

/** The network of a container, as Docker names it. A parameter overrides the definition's networks. */
export function dockerNetworkOf(task: DockerTask): string {
  return valuesOf(task, "net", "network")[0] ?? (task.hasOwnNetwork ? "bridge" : "host");
}

/**
 * Warns about a container that the firewall of a hardened cluster takes for root of the machine. Mesos passes no user to Docker, and a forced user
 * would break images that need root.
 */
export function dockerRootWarning(
  { closed }: SecurityModel,
  subject: string,
  task: DockerTask | undefined,
  fix = "use a bridge network with portMappings, or add the Docker parameter `user` with a user other than root",
): WarningDetails | undefined {
  if (closed?.isEnforced !== true || task === undefined) {
    return undefined;
  }
  const user = valuesOf(task, "user").at(-1) ?? "root";
  return dockerNetworkOf(task) === "host" && /^(root|0)(:|$)/.test(user)
    ? {
        id: "docker-root-on-host-network",
        what: `${subject} can reach ZooKeeper and the masters if its image runs as root, because Docker ignores taskUser and uses the machine's network`,
        fix,
      }
    : undefined;
}

/** Options of `docker run` that can open the machine to a container. */
const OPENING_PARAMETERS = ["privileged", "cap-add", "device", "mount", "pid", "volume", "volumes-from"];

/** Warns about a container of a hardened cluster that can leave its isolation. */
export function dockerPrivilegeWarning(
  { _security }: IMesosMasters,
  subject: string,
  task: DockerTask | undefined,
): WarningDetails | undefined {
  if (_security.closed?.isEnforced !== true || task === undefined) {
    return undefined;
  }

  const { privileged, volumes = [], parameters = [] } = task;
  const causes = [
    ...(privileged === true ? ["`privileged`"] : []),
    ...volumes.filter(({ hostPath }) => hostPath?.startsWith("/")).map(({ hostPath }) => `the hostPath ${hostPath}`),
    ...parameters.filter(({ key }) => OPENING_PARAMETERS.includes(key)).map(({ key }) => `the Docker parameter ${key}`),
  ];
  return causes.length === 0
    ? undefined
    : {
        id: "firewall-gap-docker",
        what: `${subject} may be able to control its agent and read its secrets, through ${causes.join(" and ")}`,
        fix: "remove that, unless you trust the image as you trust root",
      };
}
