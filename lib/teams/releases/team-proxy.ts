import { Workload } from "../../marathon/applications/placement/workload";
import { Proxy } from "../../marathon/applications/routes/proxies";
import { publicLabel, RouteModel } from "../../marathon/applications/routes/route-model";
import { Connections } from "../../network/security-groups/connections";
import { PublishedValues } from "./published-values";

type Route = Pick<RouteModel, "host" | "path" | "internetFacing">;

/** The platform's Traefik, as far as a team's stack knows it. The machine checks the host names. */
export function teamProxy(published: PublishedValues, entrance: Connections): Proxy {
  const { domain, publicDomain, scheme, portSuffix } = published.routing;

  const defaultHost = (id: string, internetFacing: boolean) =>
    internetFacing ? `${publicLabel(id)}.${publicDomain}` : `${id.slice(1).replaceAll("/", "-")}.${domain}`;

  const urlOf = (id: string, { internetFacing, path, host = defaultHost(id, internetFacing) }: Route) =>
    internetFacing ? `https://${host}${path}` : `${scheme}://${host}${portSuffix}${path}`;

  return {
    usesAgents: false,
    tcp: { ports: [], entrance, check: () => ({}) },
    defaultHost,
    checkPublicHost: () => undefined,
    checkNames: () => [],

    admit(application) {
      routesOf(application).forEach(({ internetFacing }) => published.require(internetFacing ? "publicDomain" : "domain"));
    },

    serve(application) {
      const { id, routes } = application;
      const urls = routesOf(application).map((route) => urlOf(id, route));
      return { urls, defaultName: routes === undefined && urls.length > 0 ? defaultHost(id, false) : undefined, warnings: [] };
    },
  };
}

function routesOf({ routes, portCount = 0 }: Workload): readonly Route[] {
  return routes ?? (portCount > 0 ? [{ path: "", internetFacing: false }] : []);
}
