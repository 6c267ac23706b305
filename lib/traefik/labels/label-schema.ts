import { isIP } from "net";
import {
  all,
  BOOLEAN,
  DURATION,
  INTEGER,
  listOf,
  matching,
  Schema,
  SWITCH,
  TEXT,
  ValueType,
} from "../configuration/option-schema";

export const ADDRESSES = listOf({
  expected: "an IP address or a CIDR block",
  accepts(value) {
    const [, address = "", length = "0"] = /^([^/]*)(?:\/(\d+))?$/.exec(value) ?? [];
    return isIP(address) !== 0 && Number(length) <= (isIP(address) === 4 ? 32 : 128);
  },
});

/** Go's regular expressions have no lookaround and no back references. */
const REGEX: ValueType = {
  expected: "a regular expression of Go",
  accepts(value) {
    try {
      // JavaScript writes flags and named groups differently.
      new RegExp(value.replace(/\(\?[imsU-]+\)/g, "").replace(/\(\?([imsU-]+:|P<\w+>)/g, "("));
      return !/\(\?<?[=!]|\\[1-9]/.test(value);
    } catch {
      return false;
    }
  },
};

/** Conditions with `&&`, `||`, `!`, and parentheses. */
function condition(term: RegExp, expected: string): ValueType {
  const accepts = (value: string) => {
    let rest = value.replace(term, "\0").replace(/\s/g, "");
    for (let previous = ""; rest !== previous;) {
      [previous, rest] = [rest, rest.replace(/!\0|\(\0\)|\0(&&|\|\|)\0/g, "\0")];
    }
    return rest === "\0";
  };
  return { expected, accepts };
}

const QUOTED = String.raw`\s*(?:\x60[^\x60]+\x60|"(?:[^"\\]|\\.)+")\s*`;
const PATH = String.raw`(?=\s*[\x60"]/)${QUOTED}`;
const several = (argument: string) => `${argument}(?:,${argument})*`;

/** Traefik knows each matcher in four spellings. */
function matchers(names: string): string {
  const spellings = (name: string) => [name, name.toLowerCase(), name.toUpperCase(), name[0] + name.slice(1).toLowerCase()];
  return `(?:${names.split(" ").flatMap(spellings).join("|")})`;
}

const HTTP_RULE = condition(
  new RegExp(
    String.raw`\b(?:${matchers("Host HostHeader HostRegexp Method Query ClientIP")}\(${several(QUOTED)}\)` +
      String.raw`|${matchers("Path PathPrefix")}\(${several(PATH)}\)|${matchers("Headers HeadersRegexp")}\(${several(`${QUOTED},${QUOTED}`)}\))`,
    "g",
  ),
  "a rule of Traefik 2, such as Host(`shop.example.com`) && PathPrefix(`/api`)",
);
const TCP_RULE = condition(
  new RegExp(String.raw`\b${matchers("HostSNI HostSNIRegexp ClientIP ALPN")}\(${several(QUOTED)}\)`, "g"),
  "a rule of Traefik 2, such as HostSNI(`*`)",
);
const BREAKER = condition(
  /\b(NetworkErrorRatio|ResponseCodeRatio|LatencyAtQuantileMS)\([\d., ]*\)\s*([<>]=?|[=!]=)\s*[\d.]+/g,
  "an expression such as NetworkErrorRatio() > 0.5",
);
const RETRY = condition(
  /\bIsNetworkError\(\)|\b(Attempts|ResponseCode|RequestMethod)\(\)\s*([<>]=?|[=!]=)\s*(\d+|"\w+")/g,
  "an expression such as IsNetworkError() && Attempts() < 2",
);

const STRATEGY = { depth: INTEGER, excludedips: ADDRESSES };
const SOURCE = { ipstrategy: STRATEGY, requestheadername: TEXT, requesthost: BOOLEAN };
const NAME_PARTS = "commonname country domaincomponent locality organization province serialnumber";
const login = (user: RegExp, form: string) => ({
  ...all(TEXT, "headerfield realm usersfile"),
  removeheader: BOOLEAN,
  users: { ...listOf(matching(user, form)), isSecret: true },
});

const MIDDLEWARE: Schema = {
  addprefix: { prefix: matching(/./, "a path") },
  basicauth: login(/^[^:]*:[^:]*$/, "name:hash"),
  buffering: {
    ...all(INTEGER, "maxrequestbodybytes maxresponsebodybytes memrequestbodybytes memresponsebodybytes"),
    retryexpression: RETRY,
  },
  chain: { middlewares: TEXT },
  circuitbreaker: { expression: BREAKER, ...all(DURATION, "checkperiod fallbackduration recoveryduration") },
  compress: {
    ...SWITCH,
    excludedcontenttypes: listOf(matching(/^[\w.+*-]+(\/[\w.+*-]+)?(;.*)?$/, "a media type")),
    minresponsebodybytes: INTEGER,
  },
  contenttype: { autodetect: BOOLEAN },
  digestauth: login(/^[^:]*:[^:]*:[^:]*$/, "name:realm:hash"),
  errors: { ...all(TEXT, "errorrequestheaders query service"), status: listOf(matching(/^\d+(-\d+)?$/, "a status or a range")) },
  forwardauth: {
    address: matching(/^https?:\/\/[^/\s]/i, "an HTTP or HTTPS URL"),
    ...all(TEXT, "authrequestheaders authresponseheaders"),
    authresponseheadersregex: REGEX,
    maxresponsebodysize: INTEGER,
    tls: { ...all(TEXT, "ca cert key"), ...all(BOOLEAN, "caoptional insecureskipverify") },
    trustforwardheader: BOOLEAN,
  },
  headers: {
    ...all(BOOLEAN, "accesscontrolallowcredentials addvaryheader browserxssfilter contenttypenosniff forcestsheader framedeny"),
    ...all(BOOLEAN, "isdevelopment sslforcehost sslredirect ssltemporaryredirect stsincludesubdomains stspreload"),
    ...all(TEXT, "accesscontrolallowheaders accesscontrolallowmethods accesscontrolalloworiginlist accesscontrolexposeheaders"),
    ...all(TEXT, "allowedhosts contentsecuritypolicy custombrowserxssvalue customframeoptionsvalue featurepolicy"),
    ...all(TEXT, "hostsproxyheaders permissionspolicy publickey referrerpolicy sslhost"),
    ...all(INTEGER, "accesscontrolmaxage stsseconds"),
    ...all({ "*": TEXT }, "customrequestheaders customresponseheaders sslproxyheaders"),
    accesscontrolalloworiginlistregex: listOf(REGEX),
  },
  ...all({ sourcerange: ADDRESSES, ipstrategy: { ...SWITCH, ...STRATEGY } }, "ipallowlist ipwhitelist"),
  inflightreq: { amount: INTEGER, sourcecriterion: SOURCE },
  passtlsclientcert: {
    pem: BOOLEAN,
    info: {
      ...all(BOOLEAN, "notafter notbefore sans serialnumber"),
      issuer: all(BOOLEAN, NAME_PARTS),
      subject: all(BOOLEAN, `${NAME_PARTS} organizationalunit`),
    },
  },
  plugin: { "**": TEXT },
  ratelimit: { ...all(INTEGER, "average burst"), period: DURATION, sourcecriterion: SOURCE },
  redirectregex: { regex: REGEX, replacement: TEXT, permanent: BOOLEAN },
  redirectscheme: { scheme: matching(/./, "a scheme, such as https"), port: TEXT, permanent: BOOLEAN },
  replacepath: { path: TEXT },
  replacepathregex: { regex: REGEX, replacement: TEXT },
  retry: { attempts: matching(/^0*[1-9]\d{0,8}$/, "a number from 1"), initialinterval: DURATION },
  stripprefix: { prefixes: TEXT, forceslash: BOOLEAN },
  stripprefixregex: { regex: listOf(REGEX) },
};

/** For each type of middleware, the options of which it needs one. */
export const REQUIRED_OPTIONS: Readonly<Record<string, string[] | undefined>> = {
  basicauth: ["users", "usersfile"],
  circuitbreaker: ["expression"],
  digestauth: ["users", "usersfile"],
  errors: ["service"],
  forwardauth: ["address"],
  ipallowlist: ["sourcerange"],
  ipwhitelist: ["sourcerange"],
  inflightreq: ["amount"],
  redirectscheme: ["scheme"],
  retry: ["attempts"],
};

export const ROUTER_TLS = { ...SWITCH, ...all(TEXT, "certresolver options"), "domains[]": all(TEXT, "main sans") };
const ROUTER = { ...all(TEXT, "entrypoints middlewares service"), priority: matching(/^-?\d{1,18}$/, "a whole number") };
const PORT = matching(/^(\d{1,5}|index:\d+|name:.+)$/, "a port, or index:0 for the task's first port");

const BALANCER: Schema = {
  healthcheck: {
    ...all(TEXT, "hostname method path scheme"),
    ...all(DURATION, "interval timeout"),
    followredirects: BOOLEAN,
    headers: { "*": TEXT },
    port: INTEGER,
  },
  passhostheader: BOOLEAN,
  responseforwarding: { flushinterval: matching(/^-?\d[\d.a-z]*$/, DURATION.expected) },
  server: { port: PORT, scheme: matching(/^(https?|h2c)$/, "http, https, or h2c") },
  serverstransport: TEXT,
  sticky: { ...SWITCH, cookie: { ...SWITCH, ...all(TEXT, "name samesite"), ...all(BOOLEAN, "httponly secure") } },
};

/** The labels of Traefik 2.11 below `traefik`. One label that does not fit makes Traefik drop the whole application. */
export const LABELS: Schema = {
  enable: BOOLEAN,
  marathon: { ipaddressidx: INTEGER },
  http: {
    middlewares: { "*": MIDDLEWARE },
    routers: { "*": { ...ROUTER, rule: HTTP_RULE, tls: ROUTER_TLS } },
    services: { "*": { loadbalancer: BALANCER } },
  },
  tcp: {
    middlewares: { "*": { ...all({ sourcerange: ADDRESSES }, "ipallowlist ipwhitelist"), inflightconn: { amount: INTEGER } } },
    routers: { "*": { ...ROUTER, rule: TCP_RULE, tls: { ...ROUTER_TLS, passthrough: BOOLEAN } } },
    services: {
      "*": { loadbalancer: { proxyprotocol: { ...SWITCH, version: INTEGER }, terminationdelay: TEXT, server: { port: PORT } } },
    },
  },
  udp: { routers: { "*": all(TEXT, "entrypoints service") }, services: { "*": { loadbalancer: { server: { port: PORT } } } } },
  tls: { stores: { "*": { defaultgeneratedcert: { resolver: TEXT, domain: all(TEXT, "main sans") } } } },
};
