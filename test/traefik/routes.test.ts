import { CniNetwork, MarathonNetwork, TraefikDiscovery, TraefikDiscoveryProps } from "../../lib";
import { application, Options, WEB } from "../marathon/applications/applications";
import { deployed } from "../marathon/files/loading";
import { warnings } from "../support/cluster";
import { trustingClients } from "./traefik";

function served(options: Partial<Options>, traefik: Partial<TraefikDiscoveryProps> = {}) {
  const { stack, marathon, pool } = application({ ...WEB, ...options });
  pool("Agents", { cniNetworks: [CniNetwork.portMapper(CniNetwork.bridge("local", { ipam: { subnet: "192.168.0.0/24" } }))] });
  new TraefikDiscovery(stack, "Traefik", { marathon, domain: "marathon", ...traefik });
  return {
    urls: deployed(stack).addresses[WEB.id],
    warnings: warnings(stack)
      .filter((text) => /Traefik (cannot|1)/.test(text))
      .join(),
  };
}

test.each<[Partial<Options>, Partial<TraefikDiscoveryProps>, string[]]>([
  [{}, {}, ["http://web-server.marathon"]],
  [{}, { groupsAsSubDomains: true, httpPort: 8000 }, ["http://server.web.marathon:8000"]],
  [
    { labels: { "traefik.frontend.rule": "Host:a.example,b.example" } },
    { binary: { version: "1.7.33" } },
    ["http://a.example", "http://b.example"],
  ],
  [{ labels: { "traefik.http.routers.a.rule": "Host(`a.example`)" } }, {}, ["http://a.example"]],
  [{}, { exposedByDefault: false }, []],
  [{ portDefinitions: [] }, {}, []],
])("a deployment of %j behind %j prints %j", (options, traefik, urls) => {
  expect(served(options, traefik)).toEqual({ urls, warnings: "" });
});

test("warns about an application on a CNI bridge, unless Traefik uses a port of its agent", () => {
  const options = {
    networks: [MarathonNetwork.container("local")],
    container: { portMappings: [{ containerPort: 80, hostPort: 0 }] },
  };
  expect(served(options).warnings).toContain("Traefik cannot reach the application /web/server");
  expect(served(options, { forceTaskHostname: true }).warnings).toBe("");
});

test("warns about a version that is too old for Marathon", () => {
  expect(served({}, { binary: { version: "1.6.6", sha256: "5".repeat(64) }, extraFlags: trustingClients() }).warnings).toContain(
    "Traefik 1.6.6 does not understand",
  );
});
