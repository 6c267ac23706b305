import { Construct } from "constructs";
import { WarningDetails } from "../../../core/warning-ids";
import { JsonObject } from "../../../workloads/definitions/definition-catalogue";
import { poolsFor } from "../../../workloads/placement/matching-agents";
import { addTcpServer, closedPortWarnings, closedServers, namesHost } from "../../../workloads/tcp-servers";
import type { MarathonApi } from "../../marathon-api";
import { containersOf, textsOf } from "../../volumes/task-containers";
import { Workload } from "../placement/workload";
import { tcpHostOf } from "./tcp-routes";

/** Lets the checks of all kinds of clients recognize the host of an application's first TCP route. */
export function addToTcpServers(scope: Construct, { proxies, contents }: MarathonApi, server: Workload): void {
  const { id, routes = [], tcpRoutes = [] } = server;
  if (tcpRoutes.length === 0) {
    return;
  }

  const [route] = tcpRoutes;
  // Beside routes for HTTP, the name alone does not show which port a client uses.
  const writtenHost = () => (routes.length === 0 ? tcpHostOf(proxies, route) : undefined);
  addTcpServer(scope, {
    id,
    port: route.port,
    hosts: () => [contents.readHosts.get(id), writtenHost()].flatMap((host) => host ?? []),
    entrance: () => proxies.find(({ tcp }) => tcp.ports.includes(route.port))?.tcp.entrance,
  });
}

/** Warns about an application or a pod that names the host of a TCP route, which alone opens no connection. */
export function unconnectedHosts(scope: Construct, api: MarathonApi, client: Workload, definition: JsonObject): WarningDetails[] {
  const { id, subject, connectsTo } = client;
  const texts = textsOf(containersOf(definition));
  const pools = () => poolsFor(api.masters, client);
  if (connectsTo === undefined) {
    return closedPortWarnings(scope, subject, texts, pools);
  }

  const read = [...api.contents.readHosts].filter(([, host]) => namesHost(texts, host)).map(([server]) => server);
  const closed = closedServers(scope, texts, pools).map(({ server }) => server.id);
  return [...new Set([...read, ...closed])]
    .filter((server) => server !== id && !connectsTo.some((address) => address.id === server))
    .map((server) => ({
      id: "dependency-without-connection",
      what: `${subject} uses the host of the application ${server}, but that opens no connection to it`,
      fix: `add ${server} to its dependencies`,
    }));
}
