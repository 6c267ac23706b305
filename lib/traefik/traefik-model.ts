import gte from "semver/functions/gte";
import { checkAll, ConfigurationError } from "../core/errors";
import { checkPort } from "../core/ports";
import { MachineDownload } from "../machine/machine-fragment";
import { Architecture } from "../machine/placeholders";
import { checkSecret, Secret } from "../machine/secrets/secret";
import { PUBLIC_ENTRY_POINT, tcpEntryPoint } from "../marathon/applications/routes/route-labels";
import { checkProcess, Entry, ProcessSettings, reserve, resolveProcess } from "../settings/pass-through";
import { traefikFlags } from "./configuration/extra-flags";
import { withForwardedHeaders } from "./configuration/forwarded-headers";
import { checkSince, marathonSection } from "./configuration/marathon-options";
import { checkVersion2 } from "./configuration/version-2-options";
import { isVersion2, resolveBinary, versionOf } from "./daemon/traefik-binary";
import { PublicModel, resolvePublicHttps } from "./network/public-model";
import { checkDomain } from "./network/traefik-domain";
import { TraefikDiscoveryProps, TraefikHttps, TraefikLogLevel } from "./traefik-props";

/** The machines of Traefik, and the Marathon that it connects to. */
export interface TraefikContext {
  readonly architecture: Architecture;
  /** Domain of the machines. */
  readonly domainName: string;
  /** API endpoint of each Marathon instance. */
  readonly endpoints: readonly string[];
  /** Certificate of the CA of a hardened cluster. */
  readonly authority?: Secret;
  /** IPv4 blocks that contain the addresses of a public load balancer. */
  readonly balancerBlocks?: readonly string[];
}

/** Traefik with all defaults applied and all values checked. */
export interface TraefikModel {
  readonly version: string;
  readonly download: MachineDownload;
  readonly domain: string;
  readonly endpoints: readonly string[];
  readonly httpPort: number;
  readonly https?: Required<TraefikHttps>;
  readonly publicHttps?: PublicModel;
  readonly tcpPorts: readonly number[];
  /** Whether clients in the network connect through a load balancer. */
  readonly hasLoadBalancer: boolean;
  readonly apiPort: number;
  readonly logLevel: TraefikLogLevel;
  readonly accessLog: boolean;
  /** Options in the section `[marathon]`. */
  readonly marathon: Readonly<Record<string, unknown>>;
  /** Certificates for the TLS connection to Marathon. */
  readonly ca?: string | Secret;
  /** Whether to verify Marathon's certificate. */
  readonly verifiesMarathon: boolean;
  readonly template?: string;
  /** The user's additional flags. */
  readonly flags: readonly Entry[];
  /** For Traefik 1: whether tasks get the forwarding headers of clients. */
  readonly trustsForwardedHeaders?: boolean;
  readonly process: ProcessSettings;
}

const IGNORED_VARIABLES = reserve([/^TRAEFIK_/, "use extraFlags: Traefik 2 ignores these variables if it has a file"]);

export function resolveTraefik(
  path: string,
  { architecture, domainName, endpoints, authority, balancerBlocks = [] }: TraefikContext,
  props: Omit<TraefikDiscoveryProps, "marathon">,
): TraefikModel {
  const { accessLog = false, https, logLevel = TraefikLogLevel.ERROR, marathonTls, publicHttps, template } = props;
  const isPublic = publicHttps !== undefined;

  const { version, download } = resolveBinary(path, architecture, props.binary, propertyOfVersion2(props));
  const is2 = isVersion2(version);
  if (is2) {
    checkVersion2(path, version, props);
  }

  const domain = checkDomain(path, props.domain ?? "marathon", domainName);
  const apiPort = checkPort(path, "apiPort", props.apiPort ?? 8088);
  checkSince(path, version, "1.4.0", "accessLog", accessLog || undefined);
  checkSince(path, version, "1.4.0", "a hardened cluster", authority);

  const model: TraefikModel = {
    version,
    download,
    domain,
    endpoints,
    httpPort: checkPort(path, "httpPort", props.httpPort ?? 80),
    https: https && {
      certificate: checkSecret(path, "https.certificate", https.certificate),
      privateKey: checkSecret(path, "https.privateKey", https.privateKey),
      port: checkPort(path, "https.port", https.port ?? 443),
      redirectHttp: https.redirectHttp ?? false,
    },
    tcpPorts: checkTcpPorts(path, props.tcpPorts ?? []),
    hasLoadBalancer: props.loadBalancer === true,
    publicHttps:
      publicHttps && resolvePublicHttps(path, publicHttps, { privateDomains: [domain, domainName], apiPort, balancerBlocks }),
    apiPort,
    logLevel,
    accessLog,
    marathon: marathonSection(path, version, logLevel, props),
    ca: authority ?? marathonTls?.ca,
    verifiesMarathon: marathonTls?.insecureSkipVerify !== true,
    template,
    flags: traefikFlags(path, props.extraFlags, { isVersion2: is2, isClosed: authority !== undefined, isPublic }),
    process: resolveProcess(path, props, [
      reserve([/^SSL_CERT_(FILE|DIR)$/, "use marathonTls.ca"]),
      ...(is2 ? [IGNORED_VARIABLES] : []),
    ]),
  };
  return is2 ? model : withForwardedHeaders(path, model);
}

/** Lists all flags that are wrong whatever the cluster is. */
export function checkTraefikSettings(path: string, props: Partial<TraefikDiscoveryProps>): void {
  const isPublic = props.publicHttps !== undefined;
  const version = versionOf(props.binary ?? {});
  checkAll(
    () => traefikFlags(path, props.extraFlags, { isVersion2: isVersion2(version), isClosed: false, isPublic }),
    () => checkProcess(path, props),
  );
}

/** A property in use that only Traefik 2 supports. */
function propertyOfVersion2({ publicHttps, tcpPorts = [] }: Partial<TraefikDiscoveryProps>): string | undefined {
  return publicHttps !== undefined ? "publicHttps" : tcpPorts.length > 0 ? "tcpPorts" : undefined;
}

/** Returns the ports in order, so that a different order restarts nothing. */
function checkTcpPorts(path: string, ports: readonly number[]): number[] {
  const repeated = ports.find((port, index) => ports.indexOf(checkPort(path, `tcpPorts[${index}]`, port)) < index);
  if (repeated !== undefined) {
    throw new ConfigurationError(path, {
      what: "tcpPorts must have each port once",
      got: repeated,
      fix: "remove the second one",
    });
  }
  return [...ports].sort((a, b) => a - b);
}

/** Returns the ports for HTTP clients. */
export function entryPointPorts({ httpPort, https }: TraefikModel): number[] {
  return [httpPort, ...(https === undefined ? [] : [https.port])];
}

/** The entry points on which Traefik 2 accepts clients. */
export function entryPointsOf({ https, publicHttps, tcpPorts, flags }: TraefikModel): string[] {
  const added = flags.flatMap(([flag]) => /^entryPoints\.([^.]+)\.address$/i.exec(flag)?.[1] ?? []);
  return [
    "http",
    ...(https ? ["https"] : []),
    ...(publicHttps ? [PUBLIC_ENTRY_POINT] : []),
    "traefik",
    ...tcpPorts.map(tcpEntryPoint),
    ...added,
  ];
}

/** The entry points of a router that names none. */
export function defaultEntryPoints(model: TraefikModel): string[] {
  return entryPointsOf(model).filter((name) => name !== "traefik");
}

/** Returns the path of the health check on `apiPort`. Traefik 1.0 does not have /ping. */
export function healthPath({ version }: TraefikModel): string {
  return gte(version, "1.1.0") ? "/ping" : "/health";
}

/** The providers in `extraFlags` whose definitions the library cannot see, in lower case. */
export function ownProviders({ flags }: TraefikModel): string[] {
  const names = flags.flatMap(([flag]) => /^providers\.([^.]+)/.exec(flag.toLowerCase())?.[1] ?? []);
  return [...new Set(names)].filter((name) => name !== "marathon");
}
