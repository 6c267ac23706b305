import { fillPlaceholders } from "../../machine/placeholders";
import { isUnresolved } from "../../machine/unresolved";
import { usableAddresses } from "../../network/addresses";
import { INodes } from "../nodes";

/** A regular expression for the names of all machines in Auto Scaling groups. */
export const ANY_EC2_NAME = "ip-.*";

/** One such name, with or without its domain. */
export const EC2_NAME = /^ip(-\d+){4}(\.(ec2|[a-z\d-]+\.compute)\.internal)?$/;

const fqdnsCache = new WeakMap<INodes, readonly string[]>();

/** The name for each address in the subnets of an Auto Scaling group. Undefined if the subnets or the region are known only after apply. */
export function possibleFqdns(nodes: INodes): readonly string[] | undefined {
  const { aws, builders } = nodes._machines;
  const domain = fillPlaceholders(builders[0].original.fqdn, () => "");
  const blocks = aws?.network.subnetCidrBlocks;
  if (blocks === undefined || [domain, ...blocks].some(isUnresolved)) {
    return undefined;
  }
  const fqdns = fqdnsCache.get(nodes) ?? blocks.flatMap(hostnamesIn).map((hostname) => hostname + domain);
  fqdnsCache.set(nodes, fqdns);
  return fqdns;
}

function hostnamesIn(block: string): string[] {
  const addresses = usableAddresses(block);
  const [first, last] = [addresses.first, addresses.last].map((address) => Number(address.bigInt()));
  const hostname = (address: number) => ["ip", ...[24, 16, 8, 0].map((shift) => (address >>> shift) & 255)].join("-");
  return Array.from({ length: last - first + 1 }, (_, index) => hostname(first + index));
}
