import { ConfigurationError } from "../../core/errors";
import { isPlainObject } from "../../core/plain-object";
import { unquoted, withKnownKeys } from "./file-source";

/** Numbers and booleans of the standard plugins. */
const UNQUOTED = ["mtu", "vlan", "isGateway", "isDefaultGateway", "ipMasq", "hairpinMode", "promiscMode", "forceAddress"];
const NETWORK = [
  "type",
  "name",
  "cniVersion",
  "plugins",
  "bridge",
  "ipam",
  "dns",
  "delegate",
  "chain",
  "excludeDevices",
  ...UNQUOTED,
];
const RANGE = ["subnet", "rangeStart", "rangeEnd", "gateway"];

/** Known keys, by the key of their object. */
const KEYS: ReadonlyMap<string, readonly string[]> = new Map([
  ["delegate", NETWORK],
  ["ipam", ["type", "routes", "ranges", ...RANGE]],
  ["ranges", RANGE],
  ["routes", ["dst", "gw"]],
  ["dns", ["nameservers", "domain", "search", "options"]],
]);

/** A network's JSON with the known fields in their usual spelling and type. Other fields are for the plugin, and stay as they are. */
export function cniConfigFromJson(path: string, json: unknown): Record<string, unknown> {
  const config = normalized(path, "the network", json, NETWORK);
  if (config.plugins !== undefined || typeof config.name !== "string") {
    throw new ConfigurationError(path, {
      what: "the network must have a name and no list of `plugins`, which Mesos cannot read",
      fix: "use the configuration of a single plugin, with `name` and `type`",
    });
  }
  return config;
}

function normalized(path: string, name: string, json: unknown, known: readonly string[]): Record<string, unknown> {
  const convert = (key: string, value: unknown): unknown => {
    const keys = KEYS.get(key);
    if (Array.isArray(value)) {
      return value.map((item) => convert(key, item));
    }
    return keys !== undefined && isPlainObject(value)
      ? normalized(path, key, value, keys)
      : UNQUOTED.includes(key)
        ? unquoted(value)
        : value;
  };
  return Object.fromEntries(
    Object.entries(withKnownKeys(path, name, json, known)).map(([key, value]) => [key, convert(key, value)]),
  );
}
