/** Random applications whose labels aim at the names, hosts, and ports in bad-neighbors.integ.test.ts. */
import * as fc from "fast-check";
import { sample } from "../../support/sample";

type Labels = Record<string, string>;

/** `OWN` stands for a name that only this application has. */
const NAME = fc.oneof(
  { arbitrary: fc.constant("OWN"), weight: 2 },
  fc.constantFrom(
    "plain",
    "shop_web_0",
    "shop_web_1",
    "api_0",
    "staff",
    "login",
    "http-plain",
    "https-staff",
    "tcpPORT",
    "db_0_tcpPORT",
  ),
);
const HOST = fc.constantFrom("plain.marathon", "Shop-Web.marathon.", "shop-web.apps.example.com", "staff.test", "OWN.test");

/** A narrower rule for a host can take that part on purpose, so no rule here is narrower and matches a request of the test. */
const HTTP_RULE = fc.oneof(
  fc
    .tuple(HOST, fc.constantFrom("Host(`H`)", 'host("OWN", "H")', "Host(`H`) && PathPrefix(`/`)", "Host(`H`) && Path(`/OWN`)"))
    .map(([host, rule]) => rule.replace(/\bH\b/, host)),
  fc.constantFrom(
    ...[
      "PathPrefix(`/`)",
      "PathPrefix(`/`) && PathPrefix(`/`) && Method(`GET`)",
      "HostRegexp(`{name:.+}.marathon`)",
      "!Host(`OWN`)",
    ],
    ...["Host(`OWN`) || PathPrefix(`/`)", "Host(`OWN`) /* and */ || PathPrefix(`/`)", "Method(`POST`) && Host(`OWN`)"],
    ...[
      "Host(`OWN`) && Query(`a`)",
      "Host(`OWN`) && Path(`/{a:(b)(c)}`)",
      "Host(`OWN`) && !HostRegexp(`{`)",
      "Host()",
      "Host:a",
      "",
    ],
  ),
);
const TCP_RULE = fc.oneof(
  HOST.map((host) => `HostSNI(\`${host}\`)`),
  fc.constantFrom("HostSNI(`*`)", "HostSNI(`*`, `OWN`)", "ClientIP(`127.0.0.0/8`)", "!ALPN(`a`)", "HostSNIRegexp(`{a:.+}`)"),
);

const ROUTER = {
  entrypoints: fc.constantFrom("http", "https", "http,https", "public", "traefik", "tcpPORT", "http, tcpPORT", ""),
  priority: fc.constantFrom("-1", "0", "2", "8", "9", "1000", "2000000", "+2147483648"),
  tls: fc.constantFrom("true", "false", ""),
  "tls.options": fc.constantFrom("default", "missing"),
  service: NAME,
  middlewares: NAME,
};

const entries = (...all: Array<[option: string, value: string]>) =>
  fc.uniqueArray(fc.constantFrom(...all), { minLength: 1, maxLength: 2 }).map((some): Labels => Object.fromEntries(some));

function section(prefix: string, options: fc.Arbitrary<Partial<Labels>>): fc.Arbitrary<Labels> {
  return fc
    .tuple(NAME, options)
    .map(([name, own]) =>
      Object.fromEntries(Object.entries(own).map(([option, value = ""]) => [`traefik.${prefix}.${name}.${option}`, value])),
    );
}

const SERVICE = entries(
  ["loadbalancer.server.port", "index:0"],
  ["loadbalancer.server.port", "name:none"],
  ["loadbalancer.sticky.cookie", "true"],
  ["loadbalancer.healthcheck.interval", "-1s"],
  ["loadbalancer.serverstransport", "none"],
  ["loadbalancer", "true"],
  ["weighted.services[0].name", "plain"],
  ["mirroring.service", "plain"],
  ["failover.service", "plain"],
);
const MIDDLEWARE = entries(
  ["basicauth.users", "other:$2y$x"],
  ["compress", "true"],
  ["chain.middlewares", "OWN,login"],
  ["errors.service", "plain"],
  ["ipallowlist.sourcerange", "nobody"],
  ["plugin.a.b.c", ",7,1"],
  ["plugin.a.b[0].c", "d"],
  ["ratelimit.period", "-1s"],
  ["redirectregex.regex", "("],
  ["retry.attempts", "-1"],
);

/** Names from the words of Traefik, in any order. */
const JUMBLE = fc
  .tuple(
    fc.constantFrom("http", "tcp", "udp", "tls.stores.default", "enable", "marathon", "HTTP", "https"),
    fc.array(
      fc.constantFrom(
        ...[
          "routers",
          "services",
          "middlewares",
          "\u017fervices",
          "serverstransports",
          "models",
          "loadbalancer",
          "server",
          "OWN",
        ],
        ...["services[0]", "a]", "[0]", "", "tls", "defaultgeneratedcert.resolver", "plain", "rule"],
      ),
      { maxLength: 3 },
    ),
  )
  .map(([start, parts]): Labels => ({ [["traefik", start, ...parts].join(".")]: "true" }));

const PART = fc.oneof(
  { arbitrary: section("http.routers", fc.record({ ...ROUTER, rule: HTTP_RULE }, { requiredKeys: ["rule"] })), weight: 2 },
  { arbitrary: section("http.routers", fc.record({ rule: HTTP_RULE, priority: ROUTER.priority })), weight: 2 },
  section("tcp.routers", fc.record({ ...ROUTER, rule: TCP_RULE }, { requiredKeys: ["rule"] })),
  section("tcp.routers", fc.record({ rule: TCP_RULE, entrypoints: ROUTER.entrypoints, priority: ROUTER.priority })),
  section("udp.routers", fc.record({ entrypoints: ROUTER.entrypoints })),
  ...["http", "tcp", "udp"].map((protocol) => section(`${protocol}.services`, SERVICE)),
  section("http.middlewares", MIDDLEWARE),
  JUMBLE,
  entries(["traefik.tls.stores.default.defaultgeneratedcert.domain.main", "OWN"], ["traefik.http.routers.OWN.tls", "true"]),
);

const IDS = ["/shop-web", "/shop.web", "/http-plain", "/api.0"];

export function badApplications(count: number, tcpPort: number): Array<{ id: string; labels: Labels }> {
  const application = fc.record({ parts: fc.array(PART, { minLength: 1, maxLength: 2 }), isPublic: fc.boolean() });
  return sample(application, count).map(({ parts, isPublic }, index) => {
    const labels = Object.assign(isPublic ? { "mesos-constructs.internetFacing": "true" } : {}, ...parts);
    const text = JSON.stringify(labels).replaceAll("OWN", `own${index}`).replaceAll("PORT", String(tcpPort));
    return { id: IDS[index] ?? `/bad${index}`, labels: JSON.parse(text) };
  });
}
