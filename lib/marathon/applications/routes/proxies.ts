import type { Findings } from "../../../core/check-later";
import { ErrorDetails } from "../../../core/errors";
import { WarningDetails } from "../../../core/warning-ids";
import type { Connections } from "../../../network/security-groups/connections";
import { JsonObject } from "../../../workloads/definitions/definition-catalogue";
import type { TaskNeeds } from "../../../workloads/needs/task-needs";
import { Workload } from "../placement/workload";
import { restrictionOf } from "./restrictions";
import { needsDomain, publicLabel, RouteModel } from "./route-model";
import type { TcpAddress } from "./tcp-routes";

/** A Traefik of this app, as the applications of its Marathon see it. */
export interface Proxy {
  /** Whether it connects to the ports on the agents, even if tasks have their own addresses. */
  readonly usesAgents: boolean;
  readonly tcp: TcpProxy;
  /** Gets each application before its step exists. */
  admit?(application: Workload): void;
  /** Opens the ports that `dependencies` from and to an application need. `Routing.needs` must have it. */
  connect?(application: Workload): void;
  /** The name of an application. Undefined for the internet, if the proxy is private. */
  defaultHost(id: string, internetFacing: boolean): string | undefined;
  /** Why clients on the internet cannot use a host name. */
  checkPublicHost(host: string, subject: string): ErrorDetails | undefined;
  /** The addresses of an application, and why requests would fail. */
  serve(application: Workload): Served;
  /** Why an application would harm others, or lose a login or a different restriction. */
  checkLabels?(application: Workload): ErrorDetails[];
  /** The logins and allow lists that an application defines, and that nothing uses. */
  unusedProtections?(application: Workload): WarningDetails[];
  /** Why requests would fail because of names that the whole app defines: those in labels, and those of DNS records. */
  checkNames(application: Workload): WarningDetails[];
}

/** The ports of a proxy for TCP routes. */
export interface TcpProxy {
  readonly ports: readonly number[];
  /** Where clients connect to. */
  readonly entrance: Connections;
  /** Why a client could not connect to an address on one of these ports. */
  check(client: Workload, address: TcpAddress): Findings;
}

export interface Served {
  readonly urls: readonly string[];
  /** Set if the application has no routes, and its labels leave it its default name. */
  readonly defaultName?: string;
  readonly warnings: readonly WarningDetails[];
}

/** The host names of a route. There are none if it has the default name, and no proxy of this app serves it. */
export function hostsOf(proxies: readonly Proxy[], id: string, { host, internetFacing }: RouteModel): string[] {
  return host === undefined ? [...new Set(proxies.flatMap((proxy) => proxy.defaultHost(id, internetFacing) ?? []))] : [host];
}

/** The applications that the proxies of one Marathon can route to. */
export class Routing {
  /** The list grows until the end of the synthesis. */
  public readonly applications: Workload[] = [];

  /** The pools of each application, which get the rules of its `dependencies`. */
  public readonly needs = new Map<Workload, TaskNeeds>();

  /** The application that has each address. */
  public readonly holders = new Map<string, Workload>();
}

interface Service {
  readonly proxies: readonly Proxy[];
  readonly routing: Routing;
  /** Whether a different app can have proxies for this Marathon. */
  readonly isImported: boolean;
}

/** Adds an application or a pod to those of its Marathon. Returns its check for the end of the synthesis. */
export function addToRouting(
  service: Service,
  { workload, definition }: { readonly workload: Workload; readonly definition: JsonObject },
  isPod: boolean,
): () => Findings {
  if (!isPod) {
    service.routing.applications.push(workload);
    service.proxies.forEach((proxy) => proxy.admit?.(workload));
  }
  return () => {
    const routing: Findings = isPod ? {} : checkRouting(service, workload);
    const isServed = !isPod && service.proxies.some((proxy) => proxy.serve(workload).urls.length > 0);
    const unread = unreadLabels(workload, isPod ? definition : { ...definition, labels: {} }, { isPod, isServed });
    return {
      errors: [...(routing.errors ?? []), ...(unread.errors ?? [])],
      risks: routing.risks,
      warnings: [...(routing.warnings ?? []), ...(unread.warnings ?? [])],
    };
  };
}

/** Opens the ports of `dependencies`. The applications of a group can depend on each other, so they are added together. */
export function connectClients({ proxies, routing }: Service, applications: ReadonlyMap<Workload, TaskNeeds>): void {
  applications.forEach((needs, application) => routing.needs.set(application, needs));
  applications.forEach((_, application) => proxies.forEach((proxy) => proxy.connect?.(application)));
}

/** Traefik reads only the labels of an application itself, not those of pods, ports, or Docker's containers. */
function unreadLabels(
  { subject }: Workload,
  unread: JsonObject,
  { isPod, isServed }: Readonly<Record<"isPod" | "isServed", boolean>>,
): Findings {
  const find = (value: unknown, key: string): string[][] => {
    const fields = typeof value === "object" && value !== null ? (value as Record<string, unknown>) : {};
    const ofDocker = fields.key === "label" ? [String(fields.value).split(/=(.*)/s)] : [];
    const own = key === "labels" ? Object.entries(fields).map(([name, text]) => [name, String(text)]) : ofDocker;
    return [...own, ...Object.entries(fields).flatMap(([name, inner]) => find(inner, name))];
  };
  const labels = find(unread, "").filter(([name]) => /^traefik\./i.test(name));
  const restricting = labels.find(([name, value = ""]) => isServed && restrictionOf(name, value) !== undefined);
  const [label] = restricting ?? labels.at(0) ?? [];
  if (label === undefined) {
    return {};
  }

  const [place, fix] = isPod
    ? ["pods", "use a MarathonApplication with routes"]
    : ["ports and containers", "move it to the application's labels, or use routes"];
  const reason = `because Traefik does not read the labels of ${place}`;
  return restricting === undefined
    ? { warnings: [{ id: "unread-traefik-labels", what: `the label ${label} of ${subject} has no effect, ${reason}`, fix }] }
    : { errors: [{ what: `the label ${label} of ${subject} would not restrict access, ${reason}`, fix }] };
}

/** Checks an application against the proxies and the other applications. */
function checkRouting({ proxies, routing, isImported }: Service, application: Workload): Findings {
  const { id, subject, routes = [] } = application;
  const publicProxies = proxies.filter((proxy) => proxy.defaultHost(id, true) !== undefined);
  const hasPublic = publicProxies.length > 0;
  const errors = routes.flatMap((route) => {
    const property = `${route.property}.host of ${subject}`;
    const hosts = hostsOf(proxies, id, route);
    if (hosts.length === 0 && needsDomain(route, routes)) {
      const what = `${property} is required with a path or beside other private routes, because this app has no TraefikDiscovery${route.internetFacing ? " with publicHttps" : ""}`;
      return { what, fix: "set it to the complete name" };
    }
    const { host } = route;
    const refusals =
      route.internetFacing && host !== undefined ? publicProxies.map((proxy) => proxy.checkPublicHost(host, property)) : [];
    const names = hosts.length === 0 && route.internetFacing ? [`${publicLabel(id)}.<domainName>`] : hosts;
    return [
      refusals.includes(undefined) ? undefined : refusals[0],
      ...names.map((name) => claim(routing, application, route, name)),
    ];
  });
  const served = proxies.map((proxy) => proxy.serve(application));
  const defaultNames = served.flatMap(({ defaultName }) => defaultName ?? []);
  const unpublished: WarningDetails = {
    id: "no-public-proxy",
    what: `internetFacing of ${subject} has no effect, because no Traefik of its Marathon has publicHttps`,
    fix: "set publicHttps of the TraefikDiscovery, or remove internetFacing",
  };
  return {
    errors: [
      ...errors,
      ...proxies.flatMap((proxy) => proxy.checkLabels?.(application) ?? []),
      ...defaultNames.map((name) => claim(routing, application, { internetFacing: false, path: "" }, name)),
    ],
    risks: proxies.flatMap((proxy) => proxy.unusedProtections?.(application) ?? []),
    warnings: [
      ...served.flatMap(({ warnings }) => warnings),
      ...proxies.flatMap((proxy) => proxy.checkNames(application)),
      !isImported && !hasPublic && routes.some(({ internetFacing }) => internetFacing) ? unpublished : undefined,
    ],
  };
}

/** Traefik would send all requests to one of two applications with the same address. */
function claim(
  { holders }: Routing,
  application: Workload,
  { internetFacing, path }: Pick<RouteModel, "internetFacing" | "path">,
  host: string,
): ErrorDetails | undefined {
  const key = `${internetFacing} ${host}${path}`;
  const holder = holders.get(key) ?? application;
  holders.set(key, holder);
  const [routed, other] = application.routes === undefined ? [holder, application] : [application, holder];
  const got = `${host}${path}`;
  if (holder.id === application.id) {
    return undefined;
  }
  return routed.routes === undefined
    ? {
        what: `id of ${application.subject} must not result in the default name of ${holder.subject}`,
        got,
        fix: "set routes with a different host, or to [] if it needs none",
      }
    : {
        what: `routes of ${routed.subject} must not have the address of ${other.subject}`,
        got,
        fix: "set a different host or path",
      };
}
