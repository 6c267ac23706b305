import { Duration } from "../core";
import { indexOfPort } from "../core/ports";
import { MarathonApplicationSettings, MarathonContainer, MarathonHealthCheck, MarathonNetwork } from "../marathon";
import { listeningVariables } from "./listening-variables";
import { isLatest, TASK_RESOURCES } from "./task-defaults";

const CHECK_SECONDS = 10;

/** Adds the defaults of `addApplication()` to the long form, field by field. */
export function withApplicationDefaults<Settings extends MarathonApplicationSettings>(settings: Settings): Settings {
  const { container, networks, healthChecks, env } = settings;
  const variables = listeningVariables(settings, servingPortIndex(settings));
  const mapsPorts = container?.docker !== undefined && (container.portMappings ?? []).length > 0;

  return {
    ...TASK_RESOURCES,
    ...settings,
    container: container && withPullDefault(container),
    networks: networks ?? (mapsPorts ? [MarathonNetwork.bridge()] : undefined),
    healthChecks: healthChecks?.map(withCheckTimes),
    env: Object.keys(variables).length === 0 ? env : { ...variables, ...env },
  };
}

/** The port of the first HTTP route, or else the first port. The application itself refuses a route to an unknown port. */
export function servingPortIndex({ routes = [], container, portDefinitions = [] }: MarathonApplicationSettings): number {
  const routed = routes.find(({ tcpPort }) => tcpPort === undefined)?.port ?? 0;
  return Math.max(0, indexOfPort(container?.portMappings ?? portDefinitions, routed));
}

/** A restart must not upgrade a database, whose new version could convert or refuse its files. */
function withPullDefault(container: MarathonContainer): MarathonContainer {
  const { docker, volumes = [] } = container;
  const canKeepData = volumes.some(({ secret, mode = "RW" }) => secret === undefined && mode === "RW");
  if (docker === undefined || !isLatest(docker.image) || canKeepData) {
    return container;
  }
  return { ...container, docker: { ...docker, forcePullImage: docker.forcePullImage ?? true } };
}

/** With Marathon's interval, each step of a release would wait for up to a minute. A command can be too expensive to run more often. */
function withCheckTimes(check: MarathonHealthCheck): MarathonHealthCheck {
  const { command, interval, timeout = Duration.seconds(CHECK_SECONDS - 1) } = check;
  if (command !== undefined || interval !== undefined || timeout.toSeconds() >= CHECK_SECONDS) {
    return check;
  }
  return { ...check, interval: Duration.seconds(CHECK_SECONDS), timeout };
}
