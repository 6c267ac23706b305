// The labels that an application cannot have beside `routes`, and what to write instead.

/** Labels that decide which requests an application gets. A router without entry points would be public. */
const ROUTING = [
  /^traefik\.(enable$|tcp|udp|http(?!\.middlewares\.))/i,
  /^traefik\.(.+\.)?(port|portIndex|portName|frontend\.(rule|entryPoints))$/,
  /^traefik\.(?!frontend\.|backend\.|http\.).+\.(weight|protocol|backend|frontend\..+)$/,
];

/** An option of Traefik 2 that routes do not set. The groups are the prefix, the name of the router or service, and the option. */
const FURTHER_OPTION = /^(traefik\.http\.(?:routers|services))\.([^.]+)\.(priority|loadbalancer\.(?!server\.port$).*)$/i;

/** An option of a segment in Traefik 1. Without the segment's name, it applies to the whole application. */
const SEGMENT_OPTION = /^traefik\.(?!http\.|tcp\.|udp\.).+?\.(weight|protocol|backend|frontend\..+)$/;

/** What replaces a label. The first match counts. */
const REPLACEMENTS: ReadonlyArray<readonly [label: RegExp, advice: string]> = [
  [/^traefik\.enable$/i, "set `routes` to [] if Traefik must not serve the application"],
  [/^traefik\.tcp\..+\.(rule|entrypoints|service|port)$/i, "set `tcpPort` and `port` of a route"],
  [/^traefik\.(http\.routers\.[^.]+|(.+\.)?frontend)\.rule$/i, "set `host` and `path` of a route"],
  [/^traefik\.(?!udp\.).+\.entrypoints$/i, "set `internetFacing` of a route if it is public"],
  [/^traefik\.http\.routers\.[^.]+\.middlewares$/i, "set `middlewares` of a route"],
  [/^traefik\.http\.routers\.[^.]+\.tls(\.|$)/i, "set `https` or `publicHttps` of Traefik"],
  [/^traefik\.(?!udp\.)(.+\.)?(service|port|portIndex|portName)$/i, "set `port` of a route"],
];

/**
 * The fix for a label that conflicts with routes. Undefined if the label is allowed.
 *
 * @param names the names of the routes' routers and services in Traefik 2
 */
export function fixForRoutingLabel(label: string, names: readonly string[]): string | undefined {
  const [, prefix, name, option] = FURTHER_OPTION.exec(label) ?? [];
  if (!ROUTING.some((pattern) => pattern.test(label)) || names.includes(name)) {
    return undefined;
  }

  if (option !== undefined) {
    const others = names.length > 1 ? ` for the first HTTP route, and use ${names.slice(1).join(", ")} for the others` : "";
    return names.length === 0
      ? "remove this label, or add an HTTP route"
      : `rename it to ${prefix}.${names[0]}.${option}${others}`;
  }

  const [, advice] = REPLACEMENTS.find(([pattern]) => pattern.test(label)) ?? [];
  if (advice !== undefined) {
    return `remove this label, and ${advice}`;
  }

  const [, ofSegment] = SEGMENT_OPTION.exec(label) ?? [];
  return ofSegment === undefined
    ? "remove this label, or replace all routes with labels, because routes have no such option"
    : `rename it to traefik.${ofSegment}`;
}
