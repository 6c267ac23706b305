import { createHash } from "node:crypto";
import { isIPv4 } from "node:net";
import { GENERATED, shellQuote, shellVariables, systemdUnit } from "./files/formats";
import { namesOf, unitFiles } from "./machine-contents";
import { DropIn, MachineFile } from "./machine-fragment";
import type { MachineConfig } from "./merge";
import { OperatingSystem } from "./operating-system";
import { MachineFacts, placeholder } from "./placeholders";
import { SECRETS_UNIT } from "./secrets/secret-files";
import { usesApt } from "./software/repository-files";

/** A checked proxy. */
export interface ProxySettings {
  readonly host: string;
  readonly port: number;
  /** Network of the proxy, for security groups. */
  readonly cidrBlock: string;
  /** Domains, IPv4 addresses, and IPv4 networks that machines reach without the proxy. */
  readonly direct: readonly string[];
}

/** How a machine reaches servers outside of its cluster. */
export interface OutboundSettings {
  readonly proxy?: ProxySettings;
  /** Additional CAs as PEM, one in each item. */
  readonly certificates: readonly string[];
}

type Variables = Array<readonly [string, string]>;

/** The variables of the proxy, for shells and for `EnvironmentFile=`. */
export const PROXY_FILE = "/etc/mesos-constructs/proxy.env";

/** The service of an agent in an Auto Scaling group. */
export const LIFECYCLE_UNIT = "mesos-agent-lifecycle.service";

/** The service that calls STS for task roles. */
export const TASK_CREDENTIALS_UNIT = "task-credentials.service";

const AWS_CLIENTS = ["ecr-login.service", LIFECYCLE_UNIT, TASK_CREDENTIALS_UNIT];

const ALWAYS_DIRECT = ["localhost", "127.0.0.1", "169.254.169.254"];

// Only these units get the proxy. All other daemons connect only to their cluster, and executors inherit nothing from their agent.
const AGENTS = ["mesos-agent", "mesos-slave"];
const JAVA_SERVICES = ["jenkins", "marathon", "metronome"];
const SYSTEMS_MANAGER = ["amazon-ssm-agent", "snap.amazon-ssm-agent.amazon-ssm-agent"];

/** URL of the proxy for a service of AWS, unless `noProxy` lists the service's endpoint in any region. */
export function proxyFor(settings: OutboundSettings | undefined, service: string): string | undefined {
  const proxy = settings?.proxy;
  const endpoint = new RegExp(`^((${service}\\.)?[a-z]+(-[a-z]+)+-\\d+\\.)?amazonaws\\.com(\\.cn)?$`);
  return proxy === undefined || proxy.direct.some((each) => endpoint.test(each)) ? undefined : proxyUrl(proxy);
}

function proxyUrl({ host, port }: ProxySettings): string {
  return `http://${host}:${port}`;
}

/** Adds the files of a proxy and of CAs to a machine. */
export function withOutbound(machine: MachineConfig, settings: OutboundSettings | undefined, facts: MachineFacts): MachineConfig {
  if (settings === undefined) {
    return machine;
  }
  const { proxy, certificates } = settings;
  // The machines of an Auto Scaling group have names outside of the cluster's domain.
  const own = [facts.privateIp, ...(facts.shared === undefined ? [] : [facts.shared.domainName])];
  const outbound = { certificates, proxy: proxy && { ...proxy, direct: [...own, ...proxy.direct] } };
  const lacksStore = certificates.length > 0 && !machine.packages.some(({ name }) => name === "ca-certificates");
  const forUsers = proxy === undefined ? [] : [shellVariables(proxyVariables(outbound))];
  return {
    ...machine,
    outbound,
    packages: [...machine.packages, ...(lacksStore ? [{ name: "ca-certificates" }] : [])],
    files: [
      ...machine.files,
      ...systemFiles(machine.operatingSystem, outbound),
      ...forUsers.map((content) => ({ path: PROXY_FILE, content })),
      ...imageDropIns(machine, outbound),
    ],
    dropIns: [...machine.dropIns, ...ownDropIns(machine, outbound)],
  };
}

/** The command that sets the proxy for the rest of a script, if there is one. */
export function exportProxy(settings: OutboundSettings | undefined): string[] {
  const assignments = proxyVariables(settings).map(([name, value]) => `${name}=${shellQuote(value)}`);
  return assignments.length === 0 ? [] : [`export ${assignments.join(" ")}`];
}

/** Programs disagree about the case of these names. */
export function proxyVariables(settings: OutboundSettings | undefined): Variables {
  const proxy = settings?.proxy;
  if (proxy === undefined) {
    return [];
  }
  const variables: Variables = [
    ["http_proxy", proxyUrl(proxy)],
    ["https_proxy", proxyUrl(proxy)],
    ["no_proxy", [...ALWAYS_DIRECT, ...proxy.direct].join(",")],
  ];
  return [...variables, ...variables.map(([name, value]) => [name.toUpperCase(), value] as const)];
}

/** The settings of apt and the certificates. programs/update/outbound.sh knows these paths. */
export function systemFiles(os: OperatingSystem, { proxy, certificates }: OutboundSettings): MachineFile[] {
  const folder = usesApt(os) ? "/usr/local/share/ca-certificates" : "/etc/pki/ca-trust/source/anchors";
  return [
    // Java's stores know certificates by name, so different content needs a different name.
    ...certificates.map((content) => ({ path: `${folder}/mesos-constructs-${digest(content)}.crt`, content })),
    ...(proxy !== undefined && usesApt(os) ? aptFiles(proxy) : []),
  ];
}

/** apt's own settings can exclude only single hosts, so a script chooses for each URL. */
function aptFiles(proxy: ProxySettings): MachineFile[] {
  const script = "/etc/apt/mesos-constructs-proxy";
  const settings = ["http", "https"].map((scheme) => `Acquire::${scheme}::Proxy-Auto-Detect "${script}";`);
  const choice = [
    "#!/bin/sh",
    "host=${1#*://}; host=${host%%/*}; host=${host##*@}",
    `case \${host%:*} in ${hostPatterns(proxy).join("|")}) echo DIRECT ;; *) echo ${proxyUrl(proxy)} ;; esac`,
  ];
  return [
    { path: script, mode: "0755", content: `${choice.join("\n")}\n` },
    { path: "/etc/apt/apt.conf.d/90mesos-constructs-proxy", content: [`# ${GENERATED}`, ...settings, ""].join("\n") },
  ];
}

/** Drop-ins for units that the image can have, and that the library does not start. */
export function imageDropIns(machine: MachineConfig, settings: OutboundSettings): MachineFile[] {
  const { operatingSystem: os } = machine;
  const started = namesOf(machine.services, "started");
  const hasOwnDocker = !started.includes("docker") && started.some((name) => AGENTS.includes(name));
  const units = [
    ...SYSTEMS_MANAGER,
    ...(os.name === "Ubuntu" ? ["snapd"] : []),
    ...(hasOwnDocker ? ["docker"] : []),
    // yum's own setting has no exceptions, so yum gets variables from the stages of cloud-init.
    ...(usesApt(os) ? [] : ["cloud-config", "cloud-final"]),
  ];
  const dropIns = units.map((unit) => dropIn(`${unit}.service`, proxyVariables(settings), settings.certificates));
  return os._hasUpstart ? [] : unitFiles({ dropIns });
}

/** Drop-ins for the library's own units, and for the services that it starts. */
function ownDropIns(machine: MachineConfig, settings: OutboundSettings): DropIn[] {
  const { proxy, certificates } = settings;
  const variables = proxyVariables(settings);
  const started = namesOf(machine.services, "started");
  const units = (names: readonly string[]) => names.filter((name) => started.includes(name)).map((name) => `${name}.service`);
  const clients = machine.units.map(({ name }) => name).filter((name) => AWS_CLIENTS.includes(name));
  // Their short-lived programs read the CAs at every run.
  const fetchers = [...units(AGENTS), ...(machine.secretFiles.length > 0 ? [SECRETS_UNIT] : []), ...clients];
  return [
    ...(proxy === undefined ? [] : fetchers.map((unit) => dropIn(unit, variables, []))),
    ...units(["docker"]).map((unit) => dropIn(unit, variables, certificates)),
    ...units(JAVA_SERVICES).map((unit) => dropIn(unit, [...variables, ...javaVariables(settings)], certificates)),
  ];
}

/** Its name sorts early, so that other drop-ins can override it. The digest restarts daemons that read the CAs only once. */
function dropIn(unit: string, variables: Variables, certificates: readonly string[]): DropIn {
  const comment = certificates.length === 0 ? "" : `# Authorities: ${digest(certificates.join())}\n`;
  const Environment = variables.map(([name, value]) => `"${name}=${value}"`);
  return { unit, name: "10-outbound.conf", content: comment + systemdUnit({ Service: { Environment } }) };
}

/** Java ignores the usual variables. Its exceptions for HTTP also apply to HTTPS. */
export function javaVariables({ proxy }: OutboundSettings): Variables {
  if (proxy === undefined) {
    return [];
  }
  const options = ["http", "https"].map((scheme) => `-D${scheme}.proxyHost=${proxy.host} -D${scheme}.proxyPort=${proxy.port}`);
  return [["JAVA_TOOL_OPTIONS", `${options.join(" ")} -Dhttp.nonProxyHosts=${hostPatterns(proxy).join("|")}`]];
}

/** The direct destinations as patterns with `*`, which Java and shells understand. */
function hostPatterns({ direct }: ProxySettings): string[] {
  const patterns = direct.flatMap((each) =>
    /^[\d.]+\/\d+$/.test(each)
      ? networkPatterns(each)
      : isIPv4(each) || each === placeholder("private_ip")
        ? each
        : [each, `*.${each}`],
  );
  return [...ALWAYS_DIRECT, ...patterns];
}

/** A pattern ends at a dot, so 10.20.0.0/23 needs two: `10.20.0.*` and `10.20.1.*`. */
function networkPatterns(block: string): string[] {
  const [address, bits] = block.split("/");
  const count = Math.ceil(Number(bits) / 8);
  const octets = address.split(".").map(Number).slice(0, count);
  return Array.from({ length: 2 ** (count * 8 - Number(bits)) }, (_, offset) =>
    [...octets.slice(0, -1), octets[count - 1] + offset, ...(count < 4 ? ["*"] : [])].join("."),
  );
}

function digest(text: string): string {
  return createHash("sha256").update(text).digest("hex").slice(0, 16);
}
