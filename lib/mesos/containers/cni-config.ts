import { ConfigurationError } from "../../core/errors";
import { isPlainObject } from "../../core/plain-object";
import { isUnresolved } from "../../machine/unresolved";
import { checkValue, ValueType } from "../../settings/check-value";
import { text } from "../../settings/value-types";

/** The contents of a network's file, without the network's name. */
export type CniConfig = Readonly<Record<string, unknown>>;

/** The Mesos plugin that maps ports and delegates the rest to another plugin. */
export const PORT_MAPPER = "mesos-cni-port-mapper";

/** Checks the fields that Mesos reads itself. The plugin checks the others. */
export function checkCniConfig(path: string, config: CniConfig): CniConfig {
  checkJson(path, "config", config);
  const { plugins, name, cniVersion, type, ipam, dns } = config;
  if (plugins !== undefined || name !== undefined) {
    throw new ConfigurationError(path, {
      what: "config must not have `name` or `plugins`",
      fix: "pass the name as the first argument, and the configuration of a single plugin",
    });
  }
  checkValue(path, { "config.cniVersion": cniVersion }, VERSION);
  checkValue(path, { "config.type": type ?? null }, PLUGIN);
  checkValue(path, { "config.ipam": ipam, "config.dns": dns }, OBJECT);
  // An empty object is the bridge plugin's word for a network without addresses.
  if (isPlainObject(ipam) && Object.keys(ipam).length > 0) {
    checkValue(path, { "config.ipam.type": ipam.type ?? null }, PLUGIN);
    checkList(path, "config.ipam.routes", ipam.routes, ROUTE);
  }
  if (isPlainObject(dns)) {
    ["nameservers", "search", "options"].forEach((field) => checkList(path, `config.dns.${field}`, dns[field], TEXT));
    checkValue(path, { "config.dns.domain": dns.domain }, TEXT);
  }
  return config;
}

/** JSON.stringify would drop or change other values. */
function checkJson(path: string, name: string, value: unknown): void {
  if (Array.isArray(value) || isPlainObject(value)) {
    Object.entries(value).forEach(([key, inner]) => checkJson(path, `${name}.${key}`, inner));
  } else {
    checkValue(path, { [name]: value }, JSON_VALUE);
  }
}

function checkList(path: string, name: string, value: unknown, type: ValueType): void {
  if (value !== undefined && !Array.isArray(value)) {
    throw new ConfigurationError(path, { what: `${name} must be a list`, got: value, fix: "put the value in a list" });
  }
  checkValue(path, { [name]: value }, type);
}

/** Mesos reads `ip4` and `ip6` from a plugin's result, which later versions of CNI replaced. */
const VERSION = text(/^0\.[12]\.0$/, "0.1.0 or 0.2.0, the versions that Mesos can read", "0.2.0");

/** Mesos ignores a network if its directories have no file with this name. */
const PLUGIN = text(
  /^(?!mesos-cni-port-mapper$)[\w+-][\w.+-]*$/,
  "the file name of a plugin; for mesos-cni-port-mapper use CniNetwork.portMapper()",
  "bridge",
);

const OBJECT: ValueType = { description: "an object", example: '{ type: "host-local" }', accepts: isPlainObject };

const ROUTE: ValueType = {
  description: "an object with the text `dst`",
  example: '{ dst: "0.0.0.0/0" }',
  accepts: (route) => isPlainObject(route) && typeof route.dst === "string",
};

const TEXT = text(/^/, "text", "example.internal");

const JSON_VALUE: ValueType = {
  description: "text, a finite number, a boolean, a list, or an object",
  example: 1500,
  accepts: (value) => typeof value === "string" || typeof value === "boolean" || Number.isFinite(value),
};

/** The configuration of the plugin that creates the interfaces. */
function delegateOf(config: CniConfig): CniConfig {
  return config.type === PORT_MAPPER && isPlainObject(config.delegate) ? config.delegate : config;
}

/** The name of the bridge that a network creates, if it is known. */
export function bridgeOf(config: CniConfig): string | undefined {
  const { type, bridge = "cni0" } = delegateOf(config);
  return type === "bridge" && typeof bridge === "string" && !isUnresolved(bridge) ? bridge : undefined;
}

/** The known IPv4 subnets from which the plugin host-local assigns addresses. */
export function subnetsOf(config: CniConfig): string[] {
  const { ipam } = delegateOf(config);
  if (!isPlainObject(ipam) || ipam.type !== "host-local") {
    return [];
  }
  const ranges = Array.isArray(ipam.ranges) ? ipam.ranges.flat() : [];
  return [ipam, ...ranges.filter(isPlainObject)]
    .map(({ subnet }) => subnet)
    .filter((subnet) => typeof subnet === "string")
    .filter((subnet) => !subnet.includes(":") && !isUnresolved(subnet));
}

/** Whether a network is known to assign addresses without a name server. Other plugins can get one from elsewhere. */
export function lacksNameServer(config: CniConfig): boolean {
  const { ipam, dns } = delegateOf(config);
  if (!isPlainObject(ipam) || (ipam.type !== "host-local" && ipam.type !== "static") || ipam.resolvConf !== undefined) {
    return false;
  }
  return ![dns, ipam.dns].some((each) => isPlainObject(each) && Array.isArray(each.nameservers) && each.nameservers.length > 0);
}

/** Whether each machine has its own bridge with the same addresses. */
export function isHostLocalBridge(config: CniConfig): boolean {
  const { type, ipam } = delegateOf(config);
  return type === "bridge" && isPlainObject(ipam) && ipam.type === "host-local";
}
