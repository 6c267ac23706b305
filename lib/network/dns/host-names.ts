import { IConstruct } from "constructs";
import { ConfigurationError, unresolvedValue } from "../../core/errors";
import { lastingId } from "../../core/lasting-path";
import { hasToken } from "../../core/tokens";
import { checkUnique, checkValue } from "../../settings/check-value";
import { HOST_NAME } from "../names";

/** Default prefix of host names: the ID of the construct, so that two groups have different names. */
export function hostnamePrefixOf(construct: IConstruct): string {
  return lastingId(construct)
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/^-+|-+$/g, "");
}

/** Checks the host names of a group, before they become IDs of constructs. */
export function checkHostNames(path: string, property: string, hostnames: readonly string[]): void {
  if (hostnames.length === 0) {
    throw new ConfigurationError(path, { what: `${property} must not be empty`, fix: "add at least one machine" });
  }
  hostnames.forEach((hostname) => checkValue(path, { hostname }, HOST_NAME));
  checkUnique(path, "hostname", hostnames);
}

/** Host names identify machines, so synthesis must know them. */
export function checkPrefix(path: string, hostnamePrefix: string): void {
  if (hasToken(hostnamePrefix)) {
    throw unresolvedValue(path, "hostnamePrefix");
  }
}
