import { ConfigurationError, flagOfProperty } from "../../core/errors";
import { jsonText } from "../../machine/files/reference-escapes";
import { Base64Text, MachineFragment, SecretFile } from "../../machine/machine-fragment";
import { Secret } from "../../machine/secrets/secret";
import { secretFile } from "../../machine/secrets/secret-files";
import { serviceDropIn } from "../../machine/services/setup-unit";
import { checkUnique, checkValue, conflicts } from "../../settings/check-value";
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
 * which the agent shows in its API and log. The same file names the registries for which the client calls ECR's credential helper.
 */
export function dockerRegistriesFeature(
  { path, service }: FeatureContext,
  settings: ContainerSettings,
): AgentFeature | undefined {
  const { dockerRegistries, ecrRegistries = [], flags = {} } = settings;
  if (dockerRegistries === undefined && ecrRegistries.length === 0) {
    return undefined;
  }
  const property = dockerRegistries === undefined ? "ecrRepositories" : "dockerRegistries";
  if (flags.dockerConfig !== undefined) {
    throw flagOfProperty(path, "flags.dockerConfig", property);
  }
  const { withDocker, withMesos } = imagePullers(path, property, settings);
  checkRegistries(path, dockerRegistries ?? [], ecrRegistries);
  const content = dockerConfig(dockerRegistries ?? [], withDocker ? ecrRegistries : []);
  const file: MachineFragment =
    dockerRegistries === undefined
      ? { files: withDocker ? [{ path: FILE, content: content.join("") }] : [] }
      : { secretFiles: [secretFile(service, "root", FILE, content)] };
  const dropIn = serviceDropIn(service, "docker-registries", { Service: { Environment: `DOCKER_CONFIG=${DIRECTORY}` } });
  const hasFlag = withMesos && dockerRegistries !== undefined;
  return {
    property,
    ownFlags: hasFlag ? [{ name: "docker_config", value: `file://${FILE}` }] : [],
    showsSecrets: hasFlag,
    variables: ["DOCKER_CONFIG"],
    configure: () => ({ ...file, dropIns: withDocker ? [dropIn] : [] }),
  };
}

/** Which containerizers pull Docker images. Throws an error for a property that neither would use. */
export function imagePullers(
  path: string,
  property: string,
  { docker, imageProviders = [], flags = {} }: ContainerSettings,
): { readonly withDocker: boolean; readonly withMesos: boolean } {
  const withDocker = docker !== undefined || flags.containerizers?.includes("docker") === true;
  const withMesos = [...imageProviders, ...(flags.imageProviders ?? [])].some((name) => name.toUpperCase() === "DOCKER");
  if (!withDocker && !withMesos) {
    throw new ConfigurationError(path, {
      what: `${property} requires agents that run Docker images`,
      fix: "set `docker`, or add ImageProvider.DOCKER to imageProviders",
    });
  }
  return { withDocker, withMesos };
}

function checkRegistries(path: string, registries: readonly DockerRegistryCredentials[], ecrRegistries: readonly string[]): void {
  registries.forEach(({ registry, username }, i) => {
    checkValue(path, { [`dockerRegistries[${i}].registry`]: registry ?? null }, REGISTRY);
    checkValue(path, { [`dockerRegistries[${i}].username`]: username ?? null }, USERNAME);
    if (ecrRegistries.includes(registry)) {
      throw conflicts(path, `${registry} in dockerRegistries`, "ecrRepositories");
    }
  });
  checkUnique(path, "registries in dockerRegistries", registries, ({ registry }) => registry);
}

/** Docker ignores credentials under the other names of Docker Hub. */
const REGISTRY = text(
  /^(https:\/\/index\.docker\.io\/v1\/|(?!((hub|index|registry-1|registry\.hub)\.)?docker\.(io|com)$)[\w-]+(\.[\w-]+)*(:\d{1,5})?)$/,
  "a host or host:port, or https://index.docker.io/v1/ for Docker Hub",
  "quay.io",
);

const USERNAME = text(/^[^:\s]+$/, "a name without colons and spaces", "ci");

/** Docker's config.json. */
function dockerConfig(registries: readonly DockerRegistryCredentials[], ecrRegistries: readonly string[]): SecretFile["content"] {
  const entries = registries.flatMap(({ registry, username, password }, i): Array<string | Base64Text> => [
    `${i === 0 ? "" : ","}\n    ${jsonText(registry)}: {"auth": "`,
    { base64: [`${username}:`, { secret: password._reference }] },
    `"}`,
  ]);
  const helpers = ecrRegistries.map((registry) => `\n    "${registry}": "ecr-login"`).join(",");
  return [`{\n  "auths": {`, ...entries, `\n  }${helpers && `,\n  "credHelpers": {${helpers}\n  }`}\n}\n`];
}
