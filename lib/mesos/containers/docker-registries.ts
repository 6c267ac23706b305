import { ConfigurationError, flagOfProperty } from "../../core/errors";
import { systemdUnit } from "../../machine/formats";
import { Base64Text, MachineFragment, SecretFile } from "../../machine/machine-fragment";
import { Secret } from "../../machine/secret";
import { checkUnique, checkValue } from "../../settings/check-value";
import { text } from "../../settings/value-types";
import { AgentFeature, FeatureContext } from "../daemon/daemon-feature";
import type { ContainerSettings } from "./container-features";

/** Credentials for a Docker image registry. */
export interface DockerRegistryCredentials {
  /**
   * The registry as in image names, host or host:port, such as `quay.io`. For Docker Hub, use `https://index.docker.io/v1/`. The agents' security
   * group allows outbound connections to ports 80 and 443 only. For other ports, add a rule.
   */
  readonly registry: string;

  /** Name of the account, without `:`. */
  readonly username: string;

  /** Password or token of the account. */
  readonly password: Secret;
}

const DIRECTORY = "/etc/mesos-constructs/docker";
const FILE = `${DIRECTORY}/config.json`;

/**
 * Writes the credentials to a file that only root can read. Docker's client reads the file itself. The Mesos containerizer needs them in a flag,
 * which the agent shows in its API and log.
 */
export function dockerRegistriesFeature({ path, service }: FeatureContext, settings: ContainerSettings): AgentFeature[] {
  const { dockerRegistries, docker, imageProviders = [], flags = {} } = settings;
  if (dockerRegistries === undefined) {
    return [];
  }
  if (flags.dockerConfig !== undefined) {
    throw flagOfProperty(path, "flags.dockerConfig", "dockerRegistries");
  }
  const withDocker = docker !== undefined || flags.containerizers?.includes("docker") === true;
  const withMesos = [...imageProviders, ...(flags.imageProviders ?? [])].some((name) => name.toUpperCase() === "DOCKER");
  if (!withDocker && !withMesos) {
    throw new ConfigurationError(path, {
      what: "dockerRegistries requires agents that run Docker images",
      fix: "set `docker`, or add ImageProvider.DOCKER to imageProviders",
    });
  }
  checkRegistries(path, dockerRegistries);
  const secretFiles: SecretFile[] = [
    { path: FILE, mode: "0400", owner: "root", content: dockerConfig(dockerRegistries), before: [service] },
  ];
  const environment = systemdUnit({ Service: { Environment: `DOCKER_CONFIG=${DIRECTORY}` } });
  const configure = (): MachineFragment => ({
    secretFiles,
    dropIns: withDocker ? [{ unit: `${service}.service`, name: "docker-registries.conf", content: environment }] : [],
  });
  return [
    {
      property: "dockerRegistries",
      ownFlags: withMesos ? [{ name: "docker_config", value: `file://${FILE}` }] : [],
      showsSecrets: withMesos,
      configure,
    },
  ];
}

function checkRegistries(path: string, registries: readonly DockerRegistryCredentials[]): void {
  registries.forEach(({ registry, username }, i) => {
    checkValue(path, { [`dockerRegistries[${i}].registry`]: registry ?? null }, REGISTRY);
    checkValue(path, { [`dockerRegistries[${i}].username`]: username ?? null }, USERNAME);
  });
  checkUnique(
    path,
    "registries in dockerRegistries",
    registries.map(({ registry }) => registry),
  );
}

/** Docker ignores credentials under the other names of Docker Hub. */
const REGISTRY = text(
  /^(https:\/\/index\.docker\.io\/v1\/|(?!((hub|index|registry-1|registry\.hub)\.)?docker\.(io|com)$)[\w-]+(\.[\w-]+)*(:\d{1,5})?)$/,
  "a host or host:port, or https://index.docker.io/v1/ for Docker Hub",
  "quay.io",
);

const USERNAME = text(/^[^:\s]+$/, "a name without colons and spaces", "ci");

/** Docker's config.json. */
function dockerConfig(registries: readonly DockerRegistryCredentials[]): SecretFile["content"] {
  const entries = registries.flatMap(({ registry, username, password }, i): Array<string | Base64Text> => [
    `${i === 0 ? "" : ","}\n    ${JSON.stringify(registry)}: {"auth": "`,
    { base64: [`${username}:`, { secret: password._reference }] },
    `"}`,
  ]);
  return [`{\n  "auths": {`, ...entries, "\n  }\n}\n"];
}
