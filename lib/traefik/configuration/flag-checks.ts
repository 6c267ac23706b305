import { WarningDetails } from "../../core/warning-ids";
import { isVersion2 } from "../daemon/traefik-binary";
import { Definitions, middlewaresInFlag } from "../labels/label-definitions";
import { referenceWarnings } from "../labels/label-references";
import { ADDRESSES, ROUTER_TLS } from "../labels/label-schema";
import { entryPointsOf, TraefikModel } from "../traefik-model";
import { all, BOOLEAN, DURATION, INTEGER, listOf, matching, optionFault, Schema, SWITCH, TEXT } from "./option-schema";

const UNCHECKED = { "**": TEXT };
const FORMAT = matching(/^(common|json)$/, "common or json");
const MODE = matching(/^(keep|drop|redact)$/, "keep, drop, or redact");
const FIELDS = { defaultmode: MODE, names: { "*": MODE } };
const TRUST = { insecure: BOOLEAN, trustedips: ADDRESSES };
const METRICS = { ...SWITCH, ...all(BOOLEAN, "addentrypointslabels addrouterslabels addserviceslabels") };
const PUSHED = { ...METRICS, address: TEXT, pushinterval: DURATION };

const ENTRY_POINT: Schema = {
  address: matching(/^.*:\d{1,5}(\/(tcp|udp))?$/i, "an address such as :8443"),
  allowacmebypass: BOOLEAN,
  forwardedheaders: { ...TRUST, connection: TEXT },
  http: {
    ...all(BOOLEAN, "encodequerysemicolons sanitizepath"),
    ...all(TEXT, "middlewares underscoreheadersstrategy"),
    encodedcharacters: { "*": BOOLEAN },
    maxheaderbytes: INTEGER,
    redirections: { entrypoint: { ...all(TEXT, "scheme to"), permanent: BOOLEAN, priority: INTEGER } },
    tls: ROUTER_TLS,
  },
  http2: { maxconcurrentstreams: INTEGER },
  http3: { ...SWITCH, advertisedport: INTEGER },
  proxyprotocol: { ...SWITCH, ...TRUST },
  transport: {
    keepalivemaxrequests: INTEGER,
    keepalivemaxtime: DURATION,
    lifecycle: all(DURATION, "gracetimeout requestacceptgracetimeout"),
    respondingtimeouts: all(DURATION, "idletimeout readtimeout writetimeout"),
  },
  udp: { timeout: DURATION },
};

/** The flags of Traefik 2.11. The options of tracers, certificate resolvers, and other providers are not checked. */
const FLAGS: Schema = {
  accesslog: {
    bufferingsize: INTEGER,
    fields: { ...FIELDS, headers: FIELDS },
    filepath: TEXT,
    filters: {
      minduration: DURATION,
      retryattempts: BOOLEAN,
      statuscodes: listOf(matching(/^\d+(-\d+)?$/, "a status or a range")),
    },
    format: FORMAT,
  },
  api: all(BOOLEAN, "debug disabledashboardad"),
  entrypoints: { "*": ENTRY_POINT },
  experimental: { ...all(BOOLEAN, "http3 kubernetesgateway"), ...all(UNCHECKED, "localplugins plugins") },
  hostresolver: { ...SWITCH, cnameflattening: BOOLEAN, resolvconfig: TEXT, resolvdepth: INTEGER },
  log: { filepath: TEXT, format: FORMAT },
  metrics: {
    ...all({ ...PUSHED, prefix: TEXT }, "datadog statsd"),
    influxdb: { ...PUSHED, ...all(TEXT, "database password protocol retentionpolicy username"), additionallabels: { "*": TEXT } },
    influxdb2: { ...PUSHED, ...all(TEXT, "bucket org token"), additionallabels: { "*": TEXT } },
    prometheus: {
      ...METRICS,
      buckets: listOf(matching(/^(\d+\.?\d*|\.\d+)$/, "a number")),
      entrypoint: TEXT,
      headerlabels: { "*": TEXT },
      manualrouting: BOOLEAN,
    },
  },
  ping: { terminatingstatuscode: INTEGER },
  providers: { providersthrottleduration: DURATION, marathon: { trace: BOOLEAN, constraints: TEXT }, "*": UNCHECKED },
  serverstransport: {
    forwardingtimeouts: all(DURATION, "dialtimeout idleconntimeout responseheadertimeout"),
    insecureskipverify: BOOLEAN,
    maxidleconnsperhost: matching(/^-?\d+$/, "a whole number"),
    rootcas: TEXT,
  },
  ...all(UNCHECKED, "certificatesresolvers tracing"),
};

/** The flags that would stop Traefik 2, or have no effect. These are no errors, because a later release can have more options. */
export function flagWarnings(model: TraefikModel, definitions: Definitions): WarningDetails[] {
  const entryPoints = entryPointsOf(model);
  return (isVersion2(model.version) ? model.flags : []).flatMap(([flag, value]): WarningDetails[] => {
    const fault = optionFault(FLAGS, flag, value || "true");
    if (fault !== undefined) {
      return [
        { id: "invalid-traefik-flag", what: `Traefik cannot use ${flag} in extraFlags, because ${fault.what}`, fix: fault.fix },
      ];
    }
    const configured = /^entryPoints\.([^.]+)\./i.exec(flag)?.[1];
    const named = /\.entryPoint(\.to)?$/i.test(flag) && !value.startsWith(":") ? value : undefined;
    const unknown =
      configured !== undefined && !entryPoints.some((name) => name.toLowerCase() === configured.toLowerCase())
        ? configured
        : [named].find((name) => name !== undefined && !entryPoints.includes(name));
    const what = `${flag} in extraFlags must name an entry point of Traefik`;
    const fix = `use one of ${entryPoints.join(", ")}, or also set entryPoints.${unknown}.address`;
    if (unknown !== undefined) {
      return [{ id: "unknown-entry-point", what, got: unknown, fix }];
    }
    const uses = middlewaresInFlag(flag, value).map((name) => ["http.middlewares", name] as const);
    return referenceWarnings(model, definitions, { uses, user: `${flag} in extraFlags`, isPublic: false });
  });
}
