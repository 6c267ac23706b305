import { isHttpCheck } from "../../settings/http-check";
import { hasLastingVolume, namesItsHosts } from "../volumes/keeps-data";
import { MarathonApplicationSettings, MarathonVolume } from "./application-options";
import { PUBLIC_LABEL } from "./routes/route-labels";

/** What an application is, as far as its own properties show. All defaults follow from this. */
export interface ApplicationKind {
  /** Where it keeps files that a new version could convert: in a persistent or an external volume, or in a folder of its agent. */
  readonly data?: "volume" | "folder";
  /** Whether it keeps data, and has no route for HTTP. Without `routes`, nothing else may suggest that it wants one. */
  readonly isDatabase: boolean;
  /** Whether it mounts nothing. Any volume could hold data, which a second instance or a newer image could damage. */
  readonly isStateless: boolean;
  /** Whether it is stateless, and answers HTTP requests. A second instance of a worker could do its work twice. */
  readonly canRunTwice: boolean;
  /** Whether it listens on a port. Workers get a port too, so only signs of a server count. */
  readonly isServer: boolean;
}

export function classify(settings: MarathonApplicationSettings): ApplicationKind {
  const { routes = [], healthChecks = [], container, cmd = "", labels } = settings;
  const isServer =
    routes.length > 0 ||
    container?.portMappings !== undefined ||
    /\$\{?PORT0?\b/.test(cmd) ||
    healthChecks.some(({ command }) => command === undefined);

  const hasHttpRoute = routes.some(({ tcpPort }) => tcpPort === undefined);
  const refusesHttp = settings.routes !== undefined && !hasHttpRoute;
  const data = dataOf(settings, isServer && refusesHttp);
  const isStateless = (container?.volumes ?? []).length === 0;
  const speaksHttp = hasHttpRoute || healthChecks.some(isHttpCheck);

  return {
    data,
    isDatabase: data !== undefined && (settings.routes === undefined ? !wantsDefaultRoute(settings) : refusesHttp),
    isStateless,
    canRunTwice: isStateless && speaksHttp && labels?.MARATHON_SINGLE_INSTANCE_APP !== "true",
    isServer,
  };
}

/** A web server or a worker that can run on any agent writes only logs or caches to its folders. Any other server is taken for a database. */
function dataOf(settings: MarathonApplicationSettings, servesWithoutHttp: boolean): ApplicationKind["data"] {
  const written = (settings.container?.volumes ?? []).filter(isWritable);
  if (written.some(({ hostPath }) => hostPath?.startsWith("/")) && namesItsHosts(settings)) {
    return "folder";
  }
  if (hasLastingVolume(settings.container)) {
    return "volume";
  }
  return written.length > 0 && servesWithoutHttp ? "folder" : undefined;
}

function isWritable({ secret, mode = "RW" }: Pick<MarathonVolume, "secret"> & { readonly mode?: string }): boolean {
  return secret === undefined && mode === "RW";
}

function wantsDefaultRoute({ healthChecks = [], readinessChecks = [], labels = {} }: MarathonApplicationSettings): boolean {
  const hasProxyLabel = Object.keys(labels).some((name) => name === PUBLIC_LABEL || /^(traefik\.|HAPROXY_\d+_VHOST)/.test(name));
  return hasProxyLabel || [...healthChecks, ...readinessChecks].some(isHttpCheck);
}
