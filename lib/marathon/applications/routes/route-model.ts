import { indexOfPort, MAX_PORT } from "../../../core/ports";
import { isUnresolved } from "../../../machine/unresolved";
import { integer, literal, text } from "../../../settings/value-types";
import { DefinitionWriter } from "../../../workloads/definitions/definition-writer";
import { MarathonApplicationOptions } from "../application-options";
import { MarathonRoute } from "./route-options";
import type { TcpAddress } from "./tcp-routes";

/** The port of a task that a route leads to. */
export interface RouteTarget {
  /** The route's place in the options, such as `routes[0]`. */
  readonly property: string;
  /** Index among the ports that a task gets on its agent, if it has one there. */
  readonly hostPortIndex?: number;
  /** The port at the task's own address in a named network. */
  readonly containerPort?: number;
}

/** A route for HTTP, with all defaults applied and all values checked. */
export interface RouteModel extends RouteTarget {
  /** Undefined for the name that Traefik gives the application. */
  readonly host?: string;
  /** Without a slash at the end, and empty for all paths. */
  readonly path: string;
  readonly internetFacing: boolean;
  readonly middlewares: readonly string[];
}

/** A route with `tcpPort`. */
export type TcpRouteModel = RouteTarget & TcpAddress;

/** Pattern for one label of a host name. */
export const LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";

/** Neither type has a character with a meaning in Traefik's rules. */
const HOST = literal(
  text(
    new RegExp(`^(?=.{1,253}$)${LABEL}(\\.${LABEL})*$`),
    "a lowercase host name, without a port or a wildcard",
    "shop.example.com",
  ),
);
const PATH = literal(
  text(/^(?=\/)(\/(?!\.\.?(\/|$))[\w.~-]+)*\/?$/, "an absolute path of letters, digits, and ._~-, without . and ..", "/api"),
);

const MIDDLEWARE = literal(text(/^[\w-]+(@\w+)?$/, "a name of letters, digits, and _-", "login"));

const TCP_PORT = integer({ min: 1, max: MAX_PORT, example: 5432 });

/** Returns the routes for HTTP. */
export function resolveRoutes(writer: DefinitionWriter, options: MarathonApplicationOptions): RouteModel[] | undefined {
  if (options.routes !== undefined && isUnresolved(options.id)) {
    throw writer.error("routes", "require a literal id, which is part of the names of their labels", "use a literal");
  }
  const routes = options.routes?.flatMap((route, index): RouteModel | [] => {
    if (route.tcpPort !== undefined) {
      return [];
    }
    const { host, path = "/", internetFacing = false, middlewares = [] } = route;
    writer.value(`routes[${index}].host`, host, HOST);
    writer.value(`routes[${index}].path`, path, PATH);
    middlewares.forEach((name) => writer.value(`routes[${index}].middlewares`, name, MIDDLEWARE));
    if (host === undefined && internetFacing && publicLabel(options.id).length > 63) {
      throw writer.error(`routes[${index}].host`, "is required, because a name in DNS has at most 63 characters", "set it");
    }
    return {
      host,
      path: path.replace(/\/$/, ""),
      internetFacing,
      middlewares,
      ...targetOf(writer, `routes[${index}]`, route, options),
    };
  });
  writer.checkUnique(
    "the host and path in routes",
    routes?.map(({ host = "<default host>", path, internetFacing }) => `${internetFacing ? "public " : ""}${host}${path}`) ?? [],
  );
  return routes;
}

export function resolveTcpRoutes(writer: DefinitionWriter, options: MarathonApplicationOptions): TcpRouteModel[] {
  const routes = (options.routes ?? []).flatMap((route, index): TcpRouteModel | [] => {
    const { host, tcpPort, path, internetFacing, middlewares = [] } = route;
    const property = `routes[${index}]`;
    if (tcpPort === undefined) {
      return [];
    }
    writer.value(`${property}.tcpPort`, tcpPort, TCP_PORT);
    writer.value(`${property}.host`, host, HOST);
    const forHttp = { path: path !== undefined, internetFacing, middlewares: middlewares.length > 0 };
    const [other] = Object.entries(forHttp).find(([, isSet]) => isSet === true) ?? [];
    if (other !== undefined) {
      const problem = "cannot be combined with tcpPort, because it applies only to HTTP";
      throw writer.error(`${property}.${other}`, problem, "remove it, or move it to a second route");
    }
    return { id: options.id, host, port: tcpPort, ...targetOf(writer, property, route, options) };
  });
  writer.checkUnique(
    "the tcpPort in routes",
    routes.map(({ port }) => port),
  );
  return routes;
}

/** The default name of an application on the internet. It is one label, because a wildcard certificate covers no more. */
export function publicLabel(id: string): string {
  return id.slice(1).replace(/[/.]/g, "-");
}

/** Traefik has its own rule for an application's name, but cannot add a path to it. Traefik 1 applies it only to a single route. */
export function needsDomain(route: RouteModel, all: readonly RouteModel[]): boolean {
  const isAlone = route.internetFacing || all.filter(({ internetFacing }) => !internetFacing).length === 1;
  return route.host === undefined && (route.path !== "" || !isAlone);
}

function targetOf(
  writer: DefinitionWriter,
  route: string,
  { port = 0 }: MarathonRoute,
  { networks = [], container, portDefinitions = [{ name: "default" }] }: MarathonApplicationOptions,
): RouteTarget {
  const property = `${route}.port`;
  const mode = networks[0]?._mode ?? "host";
  const mappings = container?.portMappings ?? [];
  const [list, ports] = mode === "host" ? ["portDefinitions", portDefinitions] : ["container.portMappings", mappings];
  const index = indexOfPort(ports, port);
  if (!(index in ports)) {
    const choices = ports.map(({ name }, each) => (name === undefined ? each : `"${name}"`));
    const fix =
      choices.length === 0
        ? "add a port there"
        : `use ${choices.join(" or ")}${mode === "host" ? ", and listen on $PORT0 for the first port" : ""}`;
    throw writer.error(property, `must be the name or the index of a port in ${list}`, fix, port);
  }
  if (ports[index].protocol === "udp") {
    throw writer.error(property, "must be a TCP port, because routes do not carry UDP", "use a different port", port);
  }
  if (mode !== "container") {
    return { property: route, hostPortIndex: index };
  }
  const { containerPort, hostPort } = mappings[index];
  if (!containerPort && hostPort === undefined) {
    throw writer.error(property, "must have a containerPort in a named network", "set it in container.portMappings", port);
  }
  // A containerPort of 0 is the same as the port on the agent.
  return {
    property: route,
    containerPort: containerPort || undefined,
    hostPortIndex:
      hostPort === undefined ? undefined : mappings.slice(0, index).filter((each) => each.hostPort !== undefined).length,
  };
}
