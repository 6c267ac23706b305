import { isHttpCheck } from "../../settings/http-check";
import { isDatabaseImage } from "../volumes/database-images";
import { hasLastingVolume, namesItsHosts } from "../volumes/keeps-data";
import { MarathonApplicationSettings, MarathonVolume } from "./application-options";
import { PUBLIC_LABEL } from "./routes/route-labels";

/** What an application is, as far as its own properties show. All defaults follow from this. */
export interface ApplicationKind {
  /** Whether it has files that a new version could convert. In doubt, a server that writes to a volume has. */
  readonly keepsData: boolean;
  /** Where a new instance finds those files again: in a persistent or an external volume, or in a folder of its named agent. */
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

/** Options of `docker run` that mount a volume. */
const MOUNTS = ["volume", "v", "mount", "volumes-from"];

export function classify(settings: MarathonApplicationSettings): ApplicationKind {
  const { routes = [], healthChecks = [], container = {}, cmd = "", labels } = settings;
  const { docker, volumes = [] } = container;

  const isServer =
    routes.length > 0 ||
    container.portMappings !== undefined ||
    /\$\{?PORT0?\b/.test(cmd) ||
    healthChecks.some(({ command }) => command === undefined);
  const hasHttpRoute = routes.some(({ tcpPort }) => tcpPort === undefined);
  const speaksHttp = hasHttpRoute || healthChecks.some(isHttpCheck);

  const writes = volumes.some(isWritable);
  const mountsByParameter = docker?.parameters?.some(({ key }) => MOUNTS.includes(key)) === true;
  const isStateless = volumes.length === 0 && !mountsByParameter;

  // A web server or a worker that can run on any agent writes only logs or caches to its folders.
  const data = placeOfData(settings);
  const writesWithoutHttp = writes && settings.routes !== undefined && !hasHttpRoute;
  const keepsData =
    data !== undefined || (writesWithoutHttp && isServer) || ((writes || mountsByParameter) && isDatabaseImage(docker?.image));

  return {
    keepsData,
    data,
    isDatabase: keepsData && (settings.routes === undefined ? !wantsDefaultRoute(settings) : writesWithoutHttp),
    isStateless,
    canRunTwice: isStateless && speaksHttp && labels?.MARATHON_SINGLE_INSTANCE_APP !== "true",
    isServer,
  };
}

function placeOfData(settings: MarathonApplicationSettings): ApplicationKind["data"] {
  const writesToAgent = settings.container?.volumes?.some((each) => isWritable(each) && each.hostPath?.startsWith("/"));
  if (writesToAgent === true && namesItsHosts(settings)) {
    return "folder";
  }
  return hasLastingVolume(settings.container) ? "volume" : undefined;
}

function isWritable({ secret, mode = "RW" }: Pick<MarathonVolume, "secret"> & { readonly mode?: string }): boolean {
  return secret === undefined && mode === "RW";
}

function wantsDefaultRoute({ healthChecks = [], readinessChecks = [], labels = {} }: MarathonApplicationSettings): boolean {
  const hasProxyLabel = Object.keys(labels).some((name) => name === PUBLIC_LABEL || /^(traefik\.|HAPROXY_\d+_VHOST)/.test(name));
  return hasProxyLabel || [...healthChecks, ...readinessChecks].some(isHttpCheck);
}
