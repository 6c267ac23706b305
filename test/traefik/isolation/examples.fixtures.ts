/** Synthesis and the task filter must agree on these examples. `~` stands for the number of an example, which keeps their names apart. */
import { TraefikDiscoveryProps } from "../../../lib";
import { PUBLIC_HTTPS } from "../published";

type Labels = Record<string, string>;

/** The applications are `/a~`, `/b~`, and so on, unless they have the label `id`. With words, the last one is refused. */
type Example = readonly [name: string, applications: Labels[], inError?: string, inLog?: string];

export const TRAEFIKS = {
  plain: {},
  full: { publicHttps: PUBLIC_HTTPS, loadBalancer: true, tcpPorts: [5432] },
  tagged: { constraints: ["tag==in*", "tag!=internet"] },
  proxied: {
    loadBalancer: true,
    tcpPorts: [5432],
    extraFlags: {
      "entryPoints.http.forwardedHeaders.trustedIPs": "10.0.0.0/8",
      "entryPoints.tcp5432.proxyProtocol.insecure": "true",
      "providers.http.endpoint": "http://127.0.0.1:9/traefik",
    },
  },
} satisfies Record<string, Partial<TraefikDiscoveryProps>>;

export type Kind = keyof typeof TRAEFIKS;

const below = (prefix: string) => (name: string, options: Labels) =>
  Object.fromEntries(Object.entries(options).map(([option, value]) => [`traefik.${prefix}.${name}.${option}`, value]));
const [router, service, middleware] = ["routers", "services", "middlewares"].map((kind) => below(`http.${kind}`));
const [tcp, udp] = ["tcp.routers", "udp.routers"].map(below);

const PUBLIC = { "mesos-constructs.internetFacing": "true" };
const HOST = "Host(`h~`)";
const ALL = "HostSNI(`*`)";
const PORT = { "loadbalancer.server.port": "index:0" };
const LOGIN = middleware("m~", { "basicauth.users": "a:$2y$b" });
const WITH_LOGIN = { ...LOGIN, ...router("a~", { middlewares: "m~" }) };
const ALLOWED = middleware("m~", { "ipallowlist.sourcerange": "10.0.0.0/8" });
const LIST = { ...router("a~", { middlewares: "m~" }), ...ALLOWED };
const DEPTH = middleware("m~", { "ipallowlist.ipstrategy.depth": "1" });
const REPLICA = { ...router("web~", { rule: HOST }), ...service("web~", PORT) };
const ADMIN = { ...router("site~", { rule: HOST }), ...router("admin~", { rule: `${HOST} && Path(\`/a\`)`, middlewares: "m~" }) };

const rules = (...texts: string[]) => texts.map((rule, index) => router(`r${index}-~`, { rule }));
const label = (name: string, value: string, words: string): Example => [`${name}=${value}`, [{ [name]: value }], words];
const hostless = (rule: string): Example => [rule, rules(rule), "not limited to named hosts", "other hosts"];
const competing = (name: string, applications: Labels[]): Example => [name, applications, "would take requests of", "competes"];
const withoutLogin = (name: string, labels: Labels): Example => [
  `${name} for a part of a host`,
  [{ ...ADMIN, ...labels }],
  "would serve the requests of admin~",
  "lacks the middleware m~",
];

const PLAIN: Example[] = [
  label("traefik.http.routers.r].rule", HOST, "stray bracket"),
  label("traefik.enable]", "false", "stray bracket"),
  label("traefik.marathon.a]", "", "stray bracket"),
  label("traefik.http.services.s.weighted.services[0].name", "a", "only services with a loadbalancer"),
  label("traefik.HTTP.Services.s.Mirroring.service", "a", "only services with a loadbalancer"),
  label("traefik.udp.services.s.weighted", "a", "only services with a loadbalancer"),
  label("traefik.http.\u017fervices.s.failover.service", "a", "not printable ASCII"),
  label("traefik.tcp.services.s", "a", "no name and option"),
  label("traefik.http.services[0]", "a", "no name and option"),
  label("traefik.http.middlewares.m.plugin.p.a.b", ",7,1", "starts with a comma"),
  label("traefik.http.middlewares.m.ratelimit.average", "99999999999", "overflows"),
  label("traefik.http.middlewares.m.basicauth.usersFile", "/dev/zero", "read a device"),
  label("traefik.tls.stores.default.defaultGeneratedCert.resolver", "a", "certificate of all applications"),
  label("traefik.http.routers.r.middlewares[0]", "login", "would restrict nothing"),
  label("traefik.http.middlewares.m.chain.middlewares.0", "login", "would restrict nothing"),
  ["brackets where Traefik expects them, or reads nothing", [{ ...router("a~", { "tls.domains[0].main": "a" }), "own.a]": "" }]],

  ["a TCP router on all entry points", [tcp("a~", { rule: ALL })], "would take the connections"],
  ["a TCP router for some clients", [tcp("a~", { rule: "ClientIP(`::1`)", entrypoints: "e~, http" })], "take the connections"],
  ["a TCP router for all of TLS", [tcp("a~", { rule: ALL, tls: "true" })], "would take the connections"],
  ["a TCP router with TLS turned off", [tcp("a~", { rule: "HostSNI(`h~`)", tls: "no" })], "would take the connections"],
  ["a TCP router for one host", [tcp("a~", { rule: "HostSNI(`h~`)", "tls.passthrough": "true" })]],
  ["two hosts on one port", ["a~", "b~"].map((name) => tcp(name, { rule: `HostSNI(\`${name}\`)`, tls: "", entrypoints: "e~" }))],
  ["two TCP routers on one port", ["a~", "b~"].map((name) => tcp(name, { rule: ALL, entrypoints: "e~" })), "entry point e~"],
  [
    "TCP on a port for HTTP",
    [router("a~", { entrypoints: "e~" }), tcp("b~", { rule: ALL, entrypoints: "e~" })],
    "entry point e~",
  ],
  ["two UDP routers on one port", ["a~", "b~"].map((name) => udp(name, { entrypoints: "e~" })), "UDP on the entry point e~"],

  hostless("PathPrefix(`/`)"),
  hostless("HostRegexp(`{any:.+}`)"),
  hostless("Host(`h~`) && Path(`/a`) || Path(`/b`)"),
  hostless("!Host(`h~`)"),
  hostless('Host("\\x61")'),
  ["a rule with a comment", rules("Host(`h~`) /**/ || Path(`/`)"), "must have a rule of Traefik 2", "unreadable rule"],
  ["an incomplete rule", rules("(Host(`h~`) &&"), "must have a rule of Traefik 2", "unreadable rule"],
  [
    "a priority that is too high for a fallback",
    [router("a~", { rule: "Path(`/~`)", priority: "9" })],
    "would take the requests",
  ],
  ["fallbacks", ["8", "-1"].map((priority) => router(`p${priority}~`, { rule: "Path(`/~`)", priority }))],
  ["hosts in every alternative", rules('!Path(`/||`) && (host("a~") || Host(`b~`, `c~`)) || HostHeader(`d~`)')],

  competing("one host", rules(HOST, HOST)),
  competing("one host in two spellings", rules(HOST, "PathPrefix(`/`) && Host(`x~`, `H~.`)")),
  ...["{path:.*}", "{path:.+?}", "{path:(?:.*)}", "{first}"].map((pattern) =>
    competing(`the pattern ${pattern} for all paths`, rules(HOST, `${HOST} && PathPrefix(\`/${pattern}\`)`)),
  ),
  ["many negations", rules(`${HOST} && ${"!".repeat(60)}Path(\`/a\`)`)],
  competing("a default name", [{}, ...rules("Host(`a~.marathon`)")]),
  competing("a host above a path", [...rules(`${HOST} && Path(\`/api\`)`), router("b~", { rule: HOST, priority: "100" })]),
  competing(
    "two equal fallbacks",
    ["a~", "b~"].map((name) => router(name, { rule: "Path(`/~`)", priority: "2" })),
  ),
  ["two IDs with one default name", [{ id: "/a~/b" }, { id: "/a~-b" }], "must not result in the default name", "competes"],
  [
    "parts of one host",
    rules(HOST, `${HOST} && PathPrefix(\`/a\`)`, `${HOST} && PathPrefix(\`/a/b\`)`, `${HOST} && Method(\`PUT\`)`),
  ],
  ["a fallback for one host", [...rules(HOST), router("b~", { rule: HOST, priority: "2" })]],
  ["one host with and without TLS", [...rules(HOST), router("b~", { rule: HOST, tls: "true" })]],
  ["the host of a disabled application", [{ ...rules(HOST)[0], "traefik.enable": "false" }, router("b~", { rule: HOST })]],
  [
    "one host with two kinds of TLS",
    [router("a~", { rule: HOST, "tls.options": "mutual@file" }), router("b~", { rule: `${HOST} && Path(\`/b\`)`, tls: "true" })],
    "TLS for h~",
  ],

  ["the name of a router", [router("web~", { priority: "20" }), router("web~", { priority: "20" })], "the HTTP router web~"],
  ["the name of a default router", [{}, router("a~", { rule: HOST })], "the HTTP router a~"],
  ["the name of a service", [service("web~", PORT), service("web~", PORT)], "the HTTP service web~"],
  ["the name of a default service", [{}, service("a~", PORT)], "the HTTP service a~"],
  ["the name of a middleware", [WITH_LOGIN, middleware("m~", { "basicauth.users": "a:$2y$c" })], "the HTTP middleware m~"],
  [
    "headers in two spellings",
    ["A", "a"].map((name) => middleware("m~", { [`headers.customRequestHeaders.${name}`]: "b" })),
    "m~",
  ],
  ["a replica without the login", [{ ...REPLICA, ...LOGIN, ...router("web~", { middlewares: "m~" }) }, REPLICA], "web~"],
  ["a replica", [REPLICA, { ...REPLICA, ...service("web~", { "loadbalancer.server.port": "80" }) }]],
  [
    "equal middlewares",
    [WITH_LOGIN, { ...middleware("m~", { "BasicAuth.Users": "a:$2y$b" }), ...router("b~", { middlewares: "m~" }) }],
  ],
  ["an ID that starts like an entry point, with only that one", [{}, { id: "/http-a~" }]],

  ["the login of marathon-lb", [{ HAPROXY_0_AUTH: "staff:a:b" }], "ignores the label HAPROXY_0_AUTH", "label HAPROXY_0_AUTH"],
  ["the allow list of marathon-lb", [{ HAPROXY_0_BACKEND_NETWORK_ALLOWED_ACL: "10.0.0.0/8" }], "NETWORK_ALLOWED_ACL"],
  ["the login of Traefik 1", [{ "traefik.frontend.auth.basic": "a:b" }], "label traefik.frontend.auth.basic"],
  ["a login for both proxies", [{ HAPROXY_0_AUTH: "staff:a:b", ...WITH_LOGIN }]],
  [
    "the login of Traefik 1 beside a different middleware",
    [{ "traefik.frontend.auth.basic": "a:b", ...router("a~", { middlewares: "m~" }), ...middleware("m~", { compress: "true" }) }],
    "label traefik.frontend.auth.basic",
  ],
  [
    "the login of Traefik 1 beside the library's middleware",
    [{ "traefik.frontend.auth.basic": "a:b", ...router("a~", { middlewares: "next-task@file" }) }],
    "label traefik.frontend.auth.basic",
  ],
  ["an allow list in place of a login", [{ HAPROXY_0_AUTH: "staff:a:b", ...LIST }], "label HAPROXY_0_AUTH"],
  ["a login in HAProxy's own words", [{ HAPROXY_0_BACKEND_HEAD: "backend a\n  http-request auth" }], "HAPROXY_0_BACKEND_HEAD"],
  ["a template of HAProxy without a rule", [{ HAPROXY_0_BACKEND_HEAD: "backend a\n  # http-request deny" }]],
  ...["m~@docker", "m~@file"].map((name) => withoutLogin(name, { ...LOGIN, ...router("admin~", { middlewares: name }) })),
  withoutLogin("a user without a name", middleware("m~", { "basicauth.users": "a:$2y$b, hash" })),
  withoutLogin("a server for logins without an address", middleware("m~", { "forwardauth.trustForwardHeader": "true" })),
  withoutLogin("a digest without a realm", middleware("m~", { "digestauth.users": "a:b" })),
  withoutLogin("a login with a second type", { ...LOGIN, ...middleware("m~", { compress: "true" }) }),
  ...["10.0.0.0/33", "office", ""].map((range) =>
    withoutLogin(`the range "${range}"`, middleware("m~", { "ipallowlist.sourcerange": range })),
  ),
  ["valid ranges for a part of a host", [{ ...ADMIN, ...middleware("m~", { "ipallowlist.sourcerange": "::1, 10.0.0.0/8" }) }]],
  ["a missing login for a part of a host", [ADMIN], "would serve the requests of admin~", "lacks the middleware m~"],
  [
    "a missing login beside a fallback",
    [{ ...router("a~", { rule: HOST, middlewares: "m~" }), ...router("all~", { rule: "PathPrefix(`/`)", priority: "-~" }) }],
    "would serve the requests of a~",
    "lacks the middleware m~",
  ],
  ["a login of a different application for a part of a host", [LOGIN, ADMIN]],
  ["an allow list without a load balancer", [LIST]],
];

const BEHIND = "load balancer's address instead of the client's";

const FULL: Example[] = [
  ["TLS on all entry points", [router("a~", { tls: "true" })], "would block TCP routes"],
  ["TLS on one entry point", [router("a~", { tls: "true", entrypoints: "http" })]],
  ["an ID that starts like an entry point", [{}, { id: "/http-a~" }], "the private router name http-a~"],
  ["a public ID that starts like an entry point", [PUBLIC, { ...PUBLIC, id: "/public-a~" }], "the public router name public-a~"],
  ["a private ID that starts like the public entry point", [PUBLIC, { id: "/public-a~" }]],
  competing("a public default name", [PUBLIC, { ...PUBLIC, ...rules("Host(`a~.apps.example.com`)")[0] }]),
  ["a private route with a public name", [PUBLIC, ...rules("Host(`a~.apps.example.com`)")]],
  ["a private allow list", [LIST], BEHIND],
  [
    "an allow list of a different application, in a chain",
    [ALLOWED, { ...router("b~", { middlewares: "c~" }), ...middleware("c~", { "chain.middlewares": "m~@marathon" }) }],
    BEHIND,
  ],
  ["a rule for clients", rules(`${HOST} && ClientIP(\`10.0.0.0/8\`)`), BEHIND],
  [
    "an allow list for TCP",
    [
      {
        ...tcp("a~", { rule: "HostSNI(`h~`)", tls: "true", entrypoints: "tcp5432", middlewares: "m~" }),
        "traefik.tcp.middlewares.m~.ipallowlist.sourcerange": "::1",
      },
    ],
    BEHIND,
  ],
  ["a public allow list", [{ ...PUBLIC, ...LIST, ...router("a~", { entrypoints: "public" }) }], BEHIND],
  ["a public allow list with a depth", [{ ...PUBLIC, ...LIST, ...DEPTH, ...router("a~", { entrypoints: "public" }) }]],
  ["a private login for a part of a public host", [LOGIN, { ...PUBLIC, ...ADMIN }], "would serve the requests", "lacks the"],
];

const tagged = (...tags: string[]) =>
  tags.map((each, index) => ({ ...router(`r${index}-~`, { rule: HOST }), "traefik.tags": each }));

const ALL_EXAMPLES: Record<Kind, Example[]> = {
  plain: PLAIN,
  full: FULL,
  tagged: [["one host behind two Traefiks", tagged("out", "internet", "inner")], competing("one host", tagged("a, in", "inner"))],
  proxied: [
    ["an allow list behind the user's proxy", [{ ...LIST, ...DEPTH }]],
    ["a login of the user's provider", [{ ...ADMIN, ...router("admin~", { middlewares: "login@http" }) }]],
    ["the PROXY protocol", [tcp("a~", { rule: "ClientIP(`10.0.0.0/8`)", entrypoints: "tcp5432" })]],
  ],
};

export const KINDS = Object.keys(TRAEFIKS) as Kind[];

export function examplesFor(kind: Kind) {
  return ALL_EXAMPLES[kind].map((example, number) => {
    const [name, all, inError, inLog = inError]: Example = JSON.parse(JSON.stringify(example).replaceAll("~", String(number)));
    const applications = all.map(({ id, ...labels }, index) => ({ id: id ?? `/${"abcd"[index]}${number}`, labels }));
    return { name, applications, inError, inLog };
  });
}
