import type { Findings } from "../../../core/check-later";
import { ErrorDetails } from "../../../core/errors";
import { WarningDetails } from "../../../core/warning-ids";
import { Json, lazyJson } from "../../../workloads/definitions/definition-catalogue";
import { DefinitionWriter } from "../../../workloads/definitions/definition-writer";
import type { ApplicationRegistry } from "../application-registry";
import { hasPersistentVolume, Workload } from "../placement/workload";
import type { Proxy } from "./proxies";

/** Where clients reach an application over TCP. */
export interface TcpAddress {
  /** ID of the application. */
  readonly id: string;
  /** Undefined for the name that Traefik gives the application. */
  readonly host?: string;
  readonly port: number;
}

/** What the checks need to know about a Marathon. */
interface Service {
  readonly proxies: readonly Proxy[];
  readonly isImported: boolean;
  readonly contents: ApplicationRegistry;
}

/** The host name of an address. It is complete only during synthesis, and undefined if no proxy of this app serves a default name. */
export function tcpHostOf(proxies: readonly Proxy[], { id, host, port }: TcpAddress): string | undefined {
  return host ?? proxies.find(({ tcp }) => tcp.ports.includes(port))?.defaultHost(id, false);
}

/** The variables that give a client the first address of each dependency: `/shop/db` has `SHOP_DB_HOST` and `SHOP_DB_PORT`. */
export function addressVariables(
  writer: DefinitionWriter,
  proxies: readonly Proxy[],
  addresses: readonly TcpAddress[],
): Record<string, Json> {
  const firsts = addresses.filter((address) => addresses.find(({ id }) => id === address.id) === address);
  const prefixOf = ({ id }: TcpAddress) => id.slice(1).replace(/\W/g, "_").toUpperCase();
  writer.checkUnique("the names of the variables for dependencies", firsts.map(prefixOf));
  return Object.fromEntries(
    firsts.flatMap((address) => [
      [`${prefixOf(address)}_HOST`, lazyJson(() => tcpHostOf(proxies, address) ?? "")],
      [`${prefixOf(address)}_PORT`, String(address.port)],
    ]),
  );
}

/** Checks the TCP routes of an application, and its connections to those of its dependencies. */
export function checkTcp(service: Service, application: Workload): Findings {
  const findings = [checkServer(service, application), checkClient(service, application)];
  return {
    errors: findings.flatMap(({ errors = [] }) => errors),
    warnings: [...findings.flatMap(({ warnings = [] }) => warnings), ...unconnectedDependencies(service, application)],
  };
}

function checkServer({ proxies, isImported, contents }: Service, application: Workload): Findings {
  const { id, subject, instances = 1, tcpRoutes = [] } = application;
  const errors = tcpRoutes.map(({ port, property }): ErrorDetails | undefined => {
    const holder = contents.holderOfTcpPort(port);
    if (holder !== id) {
      return {
        what: `${property}.tcpPort of ${subject} must differ from that of the application ${holder}, because Traefik tells them apart only by the port`,
        got: port,
        fix: "use a different port, and add it to tcpPorts of the TraefikDiscovery",
      };
    }
    // A different app can have the Traefik of an imported Marathon.
    return proxies.some(({ tcp }) => tcp.ports.includes(port)) || (isImported && proxies.length === 0)
      ? undefined
      : {
          what: `${property}.tcpPort of ${subject} must be in tcpPorts of a TraefikDiscovery for its Marathon`,
          got: port,
          fix: `${proxies.length === 0 ? "add a TraefikDiscovery with" : "give the TraefikDiscovery"} tcpPorts: [${port}]`,
        };
  });
  const spread: WarningDetails = {
    id: "tcp-route-to-several-volumes",
    what: `Traefik spreads the connections to ${subject} over ${instances} instances, and each has its own persistent volume`,
    fix: "set instances to 1, unless the instances replicate their data",
  };
  return { errors, warnings: tcpRoutes.length > 0 && instances > 1 && hasPersistentVolume(application) ? [spread] : [] };
}

function checkClient({ proxies, isImported }: Service, client: Workload): Findings {
  const { subject, connectsTo = [] } = client;
  const findings = connectsTo.flatMap((address): Findings[] => {
    const { id, host, port } = address;
    if (!isImported || proxies.length > 0) {
      return proxies.filter(({ tcp }) => tcp.ports.includes(port)).map(({ tcp }) => tcp.check(client, address));
    }
    const unknownHost = {
      what: `dependencies of ${subject} require the host name of the application ${id}, and this app has no TraefikDiscovery`,
      fix: `set host in the route of ${id} to its complete name`,
    };
    const unopened: WarningDetails = {
      id: "dependency-without-connection",
      what: `dependencies of ${subject} cannot open the connection to the application ${id}, because this app has no TraefikDiscovery`,
      fix: `in Traefik's app, call traefik.connections.allowFrom() for the agents and Port.tcp(${port})`,
    };
    return [{ errors: host === undefined ? [unknownHost] : [], warnings: [unopened] }];
  });
  return { errors: findings.flatMap(({ errors = [] }) => errors), warnings: findings.flatMap(({ warnings = [] }) => warnings) };
}

/** Dependencies that look like databases, but only order the deployments. */
function unconnectedDependencies({ contents }: Service, { id, subject, connectsTo = [] }: Workload): WarningDetails[] {
  return contents.dependenciesOf(id).flatMap(({ application: server, isNamed }): WarningDetails[] => {
    const { routes = [], tcpRoutes = [] } = server;
    const isDatabase = tcpRoutes.length > 0 || (hasPersistentVolume(server) && routes.length === 0);
    // Not every application that waits for a group is a client of its database.
    const isConnected = isNamed ? connectsTo.some((address) => address.id === server.id) : contents.hasClients(server.id);
    const fix =
      tcpRoutes.length === 0
        ? `give ${server.id} a route with tcpPort, such as routes: [{ tcpPort: 5432 }]`
        : isNamed
          ? `define ${server.id} before its clients`
          : `list ${server.id} itself in the dependencies of each client`;
    const what = `dependencies of ${subject} only wait for ${server.subject}, and open no connection to it`;
    return isDatabase && !isConnected ? [{ id: "dependency-without-connection", what, fix }] : [];
  });
}
