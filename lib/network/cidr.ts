import { isIPv4 } from "node:net";
import { Address4 } from "ip-address/dist/ipv4";
import { ConfigurationError } from "../core/errors";
import { isUnresolved } from "../machine/unresolved";
import { checkValue, ValueType } from "../settings/check-value";
import { literal } from "../settings/value-types";

export const IPV4_ADDRESS: ValueType = {
  description: "an IPv4 address",
  example: "10.20.0.10",
  accepts: (value) => typeof value === "string" && isIPv4(value),
};

/** Returns a literal address. Throws an error for anything else, such as an address with a prefix length. */
export function parseAddress(path: string, property: string, text: string): Address4 {
  checkValue(path, { [property]: text }, literal(IPV4_ADDRESS));
  return new Address4(text);
}

/** Returns the network of a literal CIDR block. Throws an error unless the block is written as AWS stores it, with a prefix length in range. */
export function parseCidrBlock(path: string, property: string, cidrBlock: string, shortest = 0, longest = 32): Address4 {
  const network = parse(cidrBlock);
  const prefixLength = Math.min(Math.max(network?.subnetMask ?? 16, shortest), longest);
  const nearest = new Address4(`${network?.correctForm() ?? "10.20.0.0"}/${prefixLength}`).networkForm();
  if (network === undefined || cidrBlock !== nearest) {
    throw new ConfigurationError(path, {
      what: `${property} must be an IPv4 network in CIDR notation, from /${shortest} to /${longest}`,
      got: cidrBlock,
      fix: `use ${network === undefined ? "a value such as " : ""}${nearest}`,
    });
  }
  return network;
}

/** Checks the block of clients. Terraform references pass. */
export function checkSourceBlock(path: string, property: string, cidrBlock: string): void {
  if (isUnresolved(cidrBlock)) {
    return;
  }
  if (parse(cidrBlock)?.subnetMask === 0) {
    throw new ConfigurationError(path, {
      what: `${property} must not match every address`,
      got: cidrBlock,
      fix: "use the networks that clients connect from, such as 10.0.0.0/8",
    });
  }
  parseCidrBlock(path, property, cidrBlock);
}

/** Whether two networks have addresses in common. */
export function overlap(one: Address4, other: Address4): boolean {
  return one.isInSubnet(other) || other.isInSubnet(one);
}

/** Whether two lists of blocks can have addresses in common, as they can with a Terraform reference. */
export function overlapsAny(blocks: readonly string[], others: readonly string[]): boolean {
  const [left, right] = [blocks.map(parse), others.map(parse)];
  return left.some((one) => right.some((other) => one === undefined || other === undefined || overlap(one, other)));
}

function parse(text: string): Address4 | undefined {
  try {
    return new Address4(text);
  } catch {
    return undefined;
  }
}
