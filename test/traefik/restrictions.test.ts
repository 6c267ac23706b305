import { MarathonApplication, TraefikDiscovery, TraefikDiscoveryProps } from "../../lib";
import { Application, published } from "./published";
import { SHA256, trustingClients } from "./traefik";

const M = "traefik.http.middlewares";
const R = "traefik.http.routers";

const TRAEFIKS = {
  "2.11": {},
  "1.7": { binary: { version: "1.7.33" } },
  "1.6": { binary: { version: "1.6.5", sha256: SHA256 }, extraFlags: trustingClients() },
} satisfies Record<string, Partial<TraefikDiscoveryProps>>;

type Version = keyof typeof TRAEFIKS;
type Case = Omit<Application, "id">;

// One stack for each case would be slow.
const clusters = new Map<Version, ReturnType<typeof published>>();
let count = 0;

/** The errors of an application behind a version of Traefik. */
function errorsOf(version: Version, application: Case): string[] {
  const cluster = clusters.get(version) ?? published([], TRAEFIKS[version]);
  clusters.set(version, cluster);
  const id = `a${count++}`;
  const props = { marathon: cluster.marathon, id: `/${id}`, cmd: "serve", ...application };
  return new MarathonApplication(cluster.stack, id, props).node.findAll().flatMap(({ node }) => node.validate());
}

const LOGIN_IN_1 = { "traefik.frontend.auth.basic.users": "a:b" };
const LOGIN_IN_2 = { [`${M}.login.basicauth.users`]: "a:$2y$b" };
const behind = (middleware: string, labels: Record<string, string> = {}): Case => ({
  routes: [{ middlewares: [middleware] }],
  labels,
});

test.each([
  ["traefik.frontend.auth.basic", "a:b", "login"],
  ["traefik.frontend.auth.basic.users", "a:b", "login"],
  ["traefik.frontend.auth.digest.usersFile", "/users", "login"],
  ["traefik.frontend.auth.forward.address", "https://sso", "login"],
  ["traefik.admin.frontend.auth.basic.users", "a:b", "login"],
  ["traefik.frontend.whiteList.sourceRange", "10.0.0.0/8", "allow list"],
  ["traefik.frontend.whitelistSourceRange", "10.0.0.0/8", "allow list"],
  ["traefik.frontend.rateLimit.rateSet.a.average", "5", "limit"],
  ["traefik.backend.maxconn.amount", "5", "limit"],
  ["traefik.frontend.headers.allowedHosts", "a", "list of allowed hosts"],
  ["traefik.frontend.rule", "Host:a;PathPrefix:/public", "rule"],
  ["traefik.frontend.rule", "Host:a;Method:GET", "rule"],
  ["traefik.frontend.entryPoints", "https", "choice of entry points"],
])("Traefik 2.11 refuses the label %s=%s, which 1.7 applies", (label, value, restriction) => {
  expect(errorsOf("2.11", { labels: { [label]: value } })).toEqual([
    expect.stringMatching(`ignores the label ${label} of .* without that ${restriction}; .*binary: { version: "1.7.33" }`),
  ]);
  expect(errorsOf("1.7", { labels: { [label]: value } })).toEqual([]);
});

test.each([
  ["basicauth.users", "a:$2y$b", "login"],
  ["digestauth.users", `a:b:${"c".repeat(32)}`, "login"],
  ["forwardAuth.address", "https://sso", "login"],
  ["ipallowlist.sourcerange", "10.0.0.0/8", "allow list"],
  ["ipwhitelist.sourcerange", "10.0.0.0/8", "allow list"],
  ["ratelimit.average", "5", "limit"],
  ["headers.allowedhosts", "a", "list of allowed hosts"],
])("Traefik 1.7 refuses a middleware with %s, which 2.11 applies", (option, value, restriction) => {
  const name = `gate${count}`;
  const application = behind(name, { [`${M}.${name}.${option}`]: value });
  expect(errorsOf("1.7", application)).toEqual([
    expect.stringMatching(`ignores the middleware ${name} of .* without that ${restriction}; remove .binary.`),
  ]);
  expect(errorsOf("2.11", application)).toEqual([]);
});

describe.each<Version>(["1.7", "2.11"])("Traefik %s refuses marathon-lb's", (version) => {
  test.each([
    ["HAPROXY_0_AUTH", "staff:admin:x", "login"],
    ["HAPROXY_1_BACKEND_NETWORK_ALLOWED_ACL", "10.0.0.0/8", "allow list"],
    ["HAPROXY_0_PATH", "/public", "rule"],
    ["HAPROXY_0_BACKEND_HEAD", "backend {backend}\n  http-request auth unless { http_auth(staff) }", "login"],
    ["HAPROXY_0_BIND_OPTIONS", "ca-file /ca.pem verify required", "login"],
    ["HAPROXY_0_BACKEND_HTTP_OPTIONS", "  option forwardfor\n  http-request deny if { path_beg /admin }", "allow list"],
  ])("%s", (label, value, restriction) => {
    expect(errorsOf(version, { labels: { [label]: value } })).toEqual([
      expect.stringMatching(`ignores the label ${label} of .* without that ${restriction}; .*if only marathon-lb serves it`),
    ]);
  });
});

test.each<[string, Version, Case, string]>([
  [
    "marathon-lb's login for a port that two routes have",
    "2.11",
    { routes: [{ middlewares: ["login"] }, { path: "/b" }], labels: { HAPROXY_0_AUTH: "a:b:c", ...LOGIN_IN_2 } },
    "that login",
  ],
  ["a middleware of a different app", "1.7", behind("sso@file"), "the middleware sso@file"],
  ["a plugin", "1.7", behind("own", { [`${M}.own.plugin.a.b`]: "c" }), "the middleware own"],
  [
    "a login in a chain",
    "1.7",
    behind("all", { ...LOGIN_IN_2, [`${M}.all.chain.middlewares`]: "all,login" }),
    "the middleware all",
  ],
  ["the middleware of a router", "1.7", { labels: { [`${R}.a.middlewares`]: "sso@file" } }, "the middleware sso@file"],
  ["a rule with the client's address", "1.7", { labels: { [`${R}.a.rule`]: "ClientIP(`10.0.0.1`)" } }, "that allow list"],
  ["client certificates", "1.7", { labels: { [`${R}.a.tls.options`]: "mutual@file" } }, "choice of entry points"],
  ["a misspelled label", "1.7", { labels: { "traefik.frontend.whitelist.sourcerange": "10.0.0.1" } }, "that allow list"],
  ["a label of a later version", "1.6", { labels: LOGIN_IN_1 }, "that login"],
  [
    "a login that only one route uses",
    "2.11",
    { routes: [{ middlewares: ["login"] }, { path: "/b" }], labels: { ...LOGIN_IN_1, ...LOGIN_IN_2 } },
    "that login",
  ],
  [
    "a login in place of an allow list",
    "2.11",
    behind("login", { ...LOGIN_IN_2, "traefik.frontend.whiteList.sourceRange": "10.0.0.1" }),
    "that allow list",
  ],
  ["a login in the labels of a port", "1.7", { portDefinitions: [{ labels: LOGIN_IN_1 }] }, "would not restrict access"],
])("refuses %s with Traefik %s", (_, version, application, message) => {
  expect(errorsOf(version, application)).toEqual([expect.stringContaining(message)]);
});

test("refuses both logins if no route of Traefik 2.11 uses its own", () => {
  expect(errorsOf("2.11", { labels: { ...LOGIN_IN_1, ...LOGIN_IN_2 } })).toEqual([
    expect.stringContaining("that login"),
    expect.stringContaining("protects nothing"),
  ]);
});

describe.each<Version>(["1.7", "2.11"])("Traefik %s accepts", (version) => {
  test.each<[string, Case]>([
    ["a login for both versions", behind("login", { ...LOGIN_IN_1, ...LOGIN_IN_2 })],
    ["marathon-lb's login beside its own", behind("login", { HAPROXY_0_AUTH: "a:b:c", ...LOGIN_IN_1, ...LOGIN_IN_2 })],
    ["marathon-lb's login without routes", { routes: [], labels: { HAPROXY_0_AUTH: "a:b:c" } }],
    ["marathon-lb's other labels", { labels: { HAPROXY_GROUP: "external", HAPROXY_0_PATH: "/", HAPROXY_0_STICKY: "true" } }],
    ["a middleware that restricts nothing", behind("auth", { [`${M}.auth.compress`]: "true" })],
    [
      "labels that restrict nothing",
      { labels: { "traefik.frontend.rule": "Host:a;PathPrefix:/", [`${R}.auth.entrypoints`]: "http" } },
    ],
    ["any label of an application that it does not serve", { labels: { ...LOGIN_IN_1, "traefik.enable": "false" } }],
    [
      "the middlewares of a public route that it does not serve",
      { routes: [{ internetFacing: true, middlewares: ["sso@file"] }] },
    ],
  ])("%s", (_, application) => {
    expect(errorsOf(version, application)).toEqual([]);
  });
});

test("Traefik 2.11 accepts marathon-lb's path beside a route with a path", () => {
  expect(errorsOf("2.11", { routes: [{ path: "/public" }], labels: { HAPROXY_0_PATH: "/public" } })).toEqual([]);
});

test("two Traefiks check only the applications that their tags select", () => {
  const labels = { ...LOGIN_IN_1, "traefik.tags": "a, old" };
  const { stack, marathon } = published([{ id: "/old", labels }], { ...TRAEFIKS["1.7"], constraints: ["tag==old"] });
  new TraefikDiscovery(stack, "New", { marathon, domain: "second", constraints: ["tag!=old"] });
  stack.runAllValidations();

  new TraefikDiscovery(stack, "All", { marathon, domain: "third", constraints: ["tag==a"] });
  expect(() => stack.runAllValidations()).toThrow("Traefik 2.11.67 ignores the label traefik.frontend.auth.basic.users");
});
