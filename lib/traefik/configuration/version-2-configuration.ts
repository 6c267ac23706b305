import {
  ALL_CONNECTIONS,
  PRIVATE_ENTRY_POINTS,
  PUBLIC_ENTRY_POINT,
  PUBLIC_LABEL,
  TCP_PRIORITY,
  tcpEntryPoint,
} from "../../marathon/applications/routes/route-labels";
import { PRIVATE_TRANSPORT, PUBLIC_TRANSPORT, waitsForLoadBalancer } from "../daemon/graceful-stop";
import { FILTER_ENDPOINT, NEXT_TASK, NEXT_TASK_NAME, NO_THROTTLE, SHORT_DIAL, UNAVAILABLE } from "../daemon/task-filter";
import { routerMetrics } from "../daemon/traefik-metrics";
import { PublicModel } from "../network/public-model";
import { TraefikModel } from "../traefik-model";
import { Section, tagConditions, withFlags } from "./version-2-options";

/** The two files of a Traefik 2 process. */
export interface Configuration {
  readonly settings: Section;
  /** What the provider `file` reads. */
  readonly dynamic?: Section;
}

/** For the entry points of the other process. Traefik logs an error for each router with an unknown entry point. */
const UNUSED = { address: "127.0.0.1:0" };

/** The user's flags that apply to both processes. */
const SHARED_FLAGS = /^(accessLog|experimental|log|metrics|serversTransport|tracing|providers\.providersThrottleDuration)\b/i;
const PUBLIC_FLAGS = new RegExp(`^entryPoints\\.${PUBLIC_ENTRY_POINT}\\.`, "i");

/** The load balancer sets X-Forwarded-For, -Proto, and -Port. It passes these on as the client sent them. */
const FORGEABLE_HEADERS = [
  ...["Forwarded", "X-Real-Ip"],
  ...["Host", "Method", "Prefix", "Tls-Client-Cert", "Tls-Client-Cert-Info", "Uri"].map((name) => `X-Forwarded-${name}`),
];

/** A path with the segment `..`. An application could resolve it to a path outside of its public route, even with encoded slashes. */
const PARENT_SEGMENT = String.raw`/{path:(?is:(?:.*(?:[/\x5c]|%2f|%5c))?(?:\.|%2e)(?:\.|%2e)(?:[/\x5c;]|%2f|%5c|%3b|$))}`;

/** A service without servers answers 503. */
const SERVICES = { [UNAVAILABLE]: { loadBalancer: { passHostHeader: true } } };

/** By default, Traefik 2.11.2 closes a TCP connection a minute after its start, even a busy one. */
const NO_READ_TIMEOUT = { respondingTimeouts: { readTimeout: "0s" } };

/**
 * Closes the connections to TCP ports whose application has no healthy task. Traefik would otherwise treat them as HTTP, and let the clients of
 * a database reach all applications. A service without servers closes each connection.
 */
function closedTcpPorts(ports: readonly number[]): Section {
  const router = {
    entryPoints: ports.map(tcpEntryPoint),
    rule: ALL_CONNECTIONS,
    priority: TCP_PRIORITY - 1,
    service: UNAVAILABLE,
  };
  return { routers: { [UNAVAILABLE]: router }, services: { [UNAVAILABLE]: { loadBalancer: { terminationDelay: 100 } } } };
}

/** The process for clients in the network, with the dashboard. */
export function privateConfiguration(model: TraefikModel, certificate: Section): Configuration {
  const { https, publicHttps, domain, tcpPorts } = model;
  const parts = 'trimPrefix "/" .Name | splitList "/"';
  const name = model.marathon.groupsAsSubDomains === true ? `${parts} | reverse | join "."` : `${parts} | join "-"`;
  // Traefik 1 redirects temporarily too. Browsers would remember a permanent redirect.
  const redirections = { entryPoint: { to: "https", scheme: "https", permanent: false } };
  const middlewares = [NEXT_TASK_NAME];
  const transport = waitsForLoadBalancer(model) ? PRIVATE_TRANSPORT : undefined;
  const settings = {
    ...common(model, `{{ ${name} }}.${domain}`),
    entryPoints: {
      http: { address: `:${model.httpPort}`, http: https?.redirectHttp === true ? { redirections } : { middlewares }, transport },
      https:
        https === undefined ? publicHttps && UNUSED : { address: `:${https.port}`, http: { middlewares, tls: {} }, transport },
      [PUBLIC_ENTRY_POINT]: publicHttps && UNUSED,
      traefik: { address: `:${model.apiPort}`, transport },
      ...Object.fromEntries(
        tcpPorts.map((port) => [tcpEntryPoint(port), { address: `:${port}`, transport: { ...transport, ...NO_READ_TIMEOUT } }]),
      ),
    },
    // This serves the API on the entry point `traefik` only.
    api: { insecure: true, dashboard: true },
  };
  const flags = model.flags.filter(([flag]) => !PUBLIC_FLAGS.test(flag));
  return {
    settings: withFlags(settings, flags),
    dynamic: {
      http: { middlewares: { "next-task": NEXT_TASK }, services: SERVICES },
      tcp: tcpPorts.length === 0 ? undefined : closedTcpPorts(tcpPorts),
      tls: https && {
        options: { default: { minVersion: "VersionTLS12" } },
        stores: { default: { defaultCertificate: certificate } },
      },
    },
  };
}

/** The process behind the load balancer. It has no API, and does not know the applications without an internet-facing route. */
export function publicConfiguration(
  model: TraefikModel,
  { domainName, port, healthPort, balancerBlocks, idleSeconds }: PublicModel,
): Configuration {
  const name = 'trimPrefix "/" .Name | replace "/" "-" | replace "." "-"';
  const settings = {
    ...common(model, `{{ ${name} }}.${domainName}`, [`Label("${PUBLIC_LABEL}", "true")`]),
    entryPoints: {
      [PUBLIC_ENTRY_POINT]: {
        address: `:${port}`,
        // The security group admits only the load balancer to this port.
        forwardedHeaders: { trustedIPs: balancerBlocks },
        http: { middlewares: ["forgeable-headers@file", NEXT_TASK_NAME] },
        // If Traefik closed an unused connection before the load balancer does, a request on it could get 502.
        transport: { ...PUBLIC_TRANSPORT, respondingTimeouts: idleSeconds && { idleTimeout: `${idleSeconds + 30}s` } },
      },
      ...Object.fromEntries(PRIVATE_ENTRY_POINTS.map((each) => [each, UNUSED])),
      traefik: { address: `:${healthPort}`, transport: PUBLIC_TRANSPORT },
    },
  };
  const flags = model.flags.filter(([flag]) => SHARED_FLAGS.test(flag) || PUBLIC_FLAGS.test(flag));
  const refusal = {
    entryPoints: [PUBLIC_ENTRY_POINT],
    rule: `PathPrefix(\`${PARENT_SEGMENT}\`)`,
    priority: 2 ** 31 - 1,
    middlewares: ["forbidden"],
    service: "noop@internal",
  };
  const middlewares = {
    "forgeable-headers": { headers: { customRequestHeaders: Object.fromEntries(FORGEABLE_HEADERS.map((each) => [each, ""])) } },
    "next-task": NEXT_TASK,
    // No client has the broadcast address.
    forbidden: { ipAllowList: { sourceRange: ["255.255.255.255/32"] } },
  };
  return {
    settings: withFlags(settings, flags),
    dynamic: { http: { routers: { "parent-segments": refusal }, middlewares, services: SERVICES } },
  };
}

/** @param host template for the default name of an application */
function common(model: TraefikModel, host: string, conditions: readonly string[] = []): Section {
  const { logLevel, accessLog, marathon } = model;
  const { groupsAsSubDomains: _, marathonLBCompatibility: __, filterMarathonConstraints: ___, ...options } = marathon;
  return {
    // Do not connect to the vendor's server.
    global: { checkNewVersion: false, sendAnonymousUsage: false },
    log: { level: logLevel },
    accessLog: accessLog ? {} : undefined,
    metrics: routerMetrics(model),
    ping: { entryPoint: "traefik" },
    serversTransport: SHORT_DIAL,
    providers: {
      ...NO_THROTTLE,
      marathon: {
        endpoint: FILTER_ENDPOINT,
        defaultRule: `Host(\`${host}\`)`,
        ...options,
        constraints: [...conditions, ...tagConditions(marathon)].join(" && ") || undefined,
      },
    },
  };
}
