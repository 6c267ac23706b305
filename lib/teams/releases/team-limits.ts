// The machine enforces a team's share. These checks only report the usual refusals before an apply.
import { MAX_REQUEST_SECONDS } from "../../contracts/teams/request";
import { ConfigurationError, ErrorDetails, throwAll } from "../../core/errors";
import { isUnresolved } from "../../machine/unresolved";
import { MarathonApplicationProps } from "../../marathon";
import { MetronomeJobProps } from "../../metronome";

export type TeamApplicationProps = Omit<MarathonApplicationProps, "marathon">;
export type TeamJobProps = Omit<MetronomeJobProps, "metronome">;

const FIXES: Readonly<Record<string, string | undefined>> = {
  pool: "remove it, and ask the platform to set pool in addTeam()",
  secrets: "use secretEnv",
  fetch: "put the files into the image",
  artifacts: "put the files into the image",
  dependencies: "combine the commands in one job, because a dependent job makes the releases of other jobs restart Metronome",
  user: "set USER in the image",
  readinessChecks: "use healthCheckPath",
  "healthChecks.port": "use portIndex",
  "a health check that Marathon runs": "use a protocol that starts with MESOS_",
  "a label that starts with traefik.": "use routes",
  "Secret.fromFile() in secretEnv": "use Secret.fromParameter()",
};

export function checkTeamApplication(path: string, team: string, props: TeamApplicationProps): void {
  const { id, container = {}, routes = [], healthChecks = [], labels = {}, dependencies = [] } = props;
  const { docker, portMappings = [] } = container;
  const features = {
    ...commonFeatures(props),
    ...pick(props, "acceptedResourceRoles", "executor", "executorResources", "fetch", "force", "readinessChecks", "role"),
    ...pick(props, "check", "tty"),
    "container.volumes": container.volumes,
    "container.linuxInfo": container.linuxInfo,
    "container.docker.parameters": docker?.parameters,
    "container.docker.privileged": docker?.privileged,
    "container.docker.pullConfig": docker?.pullConfig,
    "container.portMappings.hostPort": portMappings.some(({ hostPort }) => hostPort),
    "container.portMappings.servicePort": portMappings.some(({ servicePort }) => servicePort),
    "routes.tcpPort": routes.some(({ tcpPort }) => tcpPort),
    "routes.middlewares": routes.flatMap(({ middlewares = [] }) => middlewares),
    "healthChecks.port": healthChecks.some(({ port }) => port),
    "a health check that Marathon runs": healthChecks.some(({ protocol = "" }) => /^(HTTPS?|TCP)$/.test(protocol)),
    "a label that starts with traefik.": Object.keys(labels).some((name) => /^traefik\./i.test(name)),
  };

  report(path, [
    ...foreignIds("id", `/${team}/`, [id]),
    ...foreignIds(
      "the ID of a dependency",
      `/${team}/`,
      dependencies.map(({ applicationId }) => applicationId),
    ),
    ...containerErrors(props, docker !== undefined && container.type !== "MESOS"),
    ...timeoutErrors(props),
    ...unavailable(features, "addApplication()"),
  ]);
}

export function checkTeamJob(path: string, team: string, props: TeamJobProps): void {
  const { id, docker } = props;
  const features = {
    ...commonFeatures(props),
    ...pick(props, "artifacts", "dependencies", "volumes"),
    "docker.parameters": docker?.parameters,
    "docker.privileged": docker?.privileged,
  };

  report(path, [
    ...foreignIds("id", `${team}.`, [id]),
    ...containerErrors(props, docker !== undefined),
    ...timeoutErrors(props),
    ...unavailable(features, "addJob()"),
  ]);
}

function commonFeatures({ pool, gpus, user, secrets = {}, secretEnv = {} }: TeamApplicationProps | TeamJobProps): object {
  return {
    pool,
    gpus,
    user,
    secrets: Object.keys(secrets),
    "Secret.fromFile() in secretEnv": Object.values(secretEnv).some(({ _reference }) => _reference.kind === "file"),
  };
}

function pick<Props>(props: Props, ...names: Array<keyof Props>): object {
  return Object.fromEntries(names.map((name) => [name, props[name]]));
}

function foreignIds(property: string, prefix: string, ids: readonly string[]): ErrorDetails[] {
  return ids
    .filter((id) => isUnresolved(id) || !id.startsWith(prefix))
    .map((got) => ({
      what: `${property} must be a literal that starts with the team's prefix ${prefix}`,
      got,
      fix: `use an ID such as ${prefix}worker`,
    }));
}

function containerErrors({ networks = [] }: TeamApplicationProps | TeamJobProps, usesDocker: boolean): ErrorDetails[] {
  if (usesDocker && networks.length === 1 && networks[0]._mode === "container/bridge") {
    return [];
  }
  return [
    {
      what: "a team's tasks must run an image in the Docker engine, in a bridge network",
      fix: "set image, and remove networks and any other type of container",
    },
  ];
}

function timeoutErrors({ timeout }: TeamApplicationProps | TeamJobProps): ErrorDetails[] {
  const got = timeout?.toSeconds() ?? 0;
  const what = `timeout of a team must be at most ${MAX_REQUEST_SECONDS} seconds`;
  return got > MAX_REQUEST_SECONDS ? [{ what, got, fix: "shorten it" }] : [];
}

function unavailable(features: object, method: string): ErrorDetails[] {
  return Object.entries(features)
    .filter(([, value]) => (Array.isArray(value) ? value.length > 0 : Boolean(value)))
    .map(([name]) => ({
      what: `${name} is not available to a team`,
      fix: FIXES[name] ?? `remove it, or ask the platform to run this with its own ${method}`,
    }));
}

function report(path: string, errors: readonly ErrorDetails[]): void {
  throwAll(errors.map((details) => new ConfigurationError(path, details)));
}
