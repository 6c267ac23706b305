import {
  MarathonApplicationOptions,
  MarathonNetwork,
  MarathonPortMapping,
  MarathonPortProtocol,
  MarathonRoute,
} from "../../../lib";
import { ref, Token } from "../../../lib/core/terraform";
import { resolveApplication } from "../../../lib/marathon/applications/application-model";
import { needsDomain, publicLabel } from "../../../lib/marathon/applications/routes/route-model";
import { casesOf, testValues } from "../../support/inputs/edge-cases";

const LONG_ID = { id: `/${"a".repeat(64)}` };

const resolve = (routes: MarathonRoute[], options: Partial<MarathonApplicationOptions> = {}) =>
  resolveApplication("Stack/Web", { id: "/web", cmd: "serve", routes, ...options }, { version: "1.11.24" }).workload.routes ?? [];
const inOverlay = (portMappings?: MarathonPortMapping[]) => ({
  networks: [MarathonNetwork.container("overlay")],
  container: { docker: { image: "nginx" }, portMappings },
});
const { accepts, rejects } = casesOf(resolve);

testValues("host", (host) => resolve([{ host }]), { valid: ["a", "a-1.example.com"], invalid: ["*.example.com", "a:80", "A"] });
testValues("path", (path) => resolve([{ path }]), {
  valid: ["/", "/api/v1/", "/.well-known", "/..a"],
  invalid: ["api/v1", "", "/a b", "/.", "/a/..", "/../a", "//"],
});
testValues("middlewares", (name) => resolve([{ middlewares: [name] }]), {
  valid: ["log-in", "login@file"],
  invalid: ["a,b", "a@"],
});
testValues("tcpPort", (tcpPort) => resolve([{ tcpPort }]), { valid: [1, 65_535], invalid: [0, 65_536] });
testValues("the length of a public name", (length) => resolve([{ internetFacing: true }], { id: `/${"a".repeat(length)}` }), {
  valid: [63],
  invalid: [64],
});

rejects("an ID that is a reference", [{}], { id: Token.asString(ref("var.id")) });
rejects("a repeated private route", [{ path: "/api" }, { path: "/api/" }]);
rejects("a repeated public route", [{ internetFacing: true }, { internetFacing: true }]);
rejects("a repeated tcpPort", [{ tcpPort: 5432 }, { tcpPort: 5432 }]);
rejects("a wrong host for TCP", [{ tcpPort: 5432, host: "db:5432" }]);
rejects("a path for TCP", [{ tcpPort: 5432, path: "/" }]);
rejects("middlewares for TCP", [{ tcpPort: 5432, middlewares: ["login"] }]);
rejects("a public route for TCP", [{ tcpPort: 5432, internetFacing: true }]);
rejects("an unknown port of the host", [{ port: "admin" }], { portDefinitions: [{ name: "http" }, {}] });
rejects("an unknown port of a container", [{ port: 1 }], inOverlay([{ containerPort: 80 }]));
rejects("a container without ports", [{}], inOverlay());
rejects("a UDP port", [{}], { portDefinitions: [{ protocol: MarathonPortProtocol.UDP }] });
rejects("a mapping without any port", [{}], inOverlay([{ containerPort: 0 }]));

accepts("a long ID without a default public name", [{}, { internetFacing: true, host: "shop.example.com" }], LONG_ID);
accepts("the name of the default port", [{ port: "default" }]);
accepts("several ports for TCP", [{ tcpPort: 5432, internetFacing: false }, { tcpPort: 5433 }]);

test("in a named network, the index counts only the ports on the agent", () => {
  const mappings = [{ containerPort: 80 }, { containerPort: 81, hostPort: 0 }, { containerPort: 0, hostPort: 0 }];
  const routes = resolve(
    [0, 1, 2].map((port) => ({ port, path: `/${port}` })),
    inOverlay(mappings),
  );

  expect(routes.map(({ containerPort }) => containerPort)).toEqual([80, 81, undefined]);
  expect(routes.map(({ hostPortIndex }) => hostPortIndex)).toEqual([undefined, 0, 1]);
});

test("the public name is one label", () => {
  expect(publicLabel("/shop/web.v2")).toBe("shop-web-v2");
});

test.each<[MarathonRoute[], boolean[]]>([
  [
    [{}, { internetFacing: true }],
    [false, false],
  ],
  [[{ path: "/api" }], [true]],
  [
    [{}, { host: "shop" }, { internetFacing: true }],
    [true, false, false],
  ],
])("the rules of %j need Traefik's domain: %j", (given, expected) => {
  const routes = resolve(given);
  expect(routes.map((route) => needsDomain(route, routes))).toEqual(expected);
});
