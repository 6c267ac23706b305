import type { IConstruct } from "constructs";
import { Address4 } from "ip-address/dist/ipv4";
import { ConfigurationError } from "../core/errors";
import { Token } from "../core/terraform";
import { usableAddresses } from "./addresses";
import { AppNetworks } from "./app-networks";
import { parseAddress } from "./cidr";
import type { IClusterNetwork } from "./cluster-network";
import type { ClusterSubnetAttributes } from "./cluster-network-props";

/**
 * Reserves addresses for new machines. Throws an error if the subnets have too few for all machines of this app.
 *
 * Single subnets are not checked: machines stay in their subnets when zones are added, so the number of machines in a subnet is unknown.
 */
export function takeAddresses(construct: IConstruct, network: IClusterNetwork, count: number): void {
  const usage = AppNetworks.usageOf(network);
  usage.machineCount += count;
  const blocks = network.subnetCidrBlocks;
  const free = blocks.some((block) => Token.isUnresolved(block))
    ? Infinity
    : blocks.reduce((sum, block) => sum + sizeOf(block), 0);
  if (usage.machineCount > free) {
    throw new ConfigurationError(construct.node.path, {
      what: `the subnets of ${network.node.path} must have an address for each machine, and have ${free}`,
      got: `${usage.machineCount} machines`,
      fix: "use larger subnets; in a new network, each has a sixteenth of the addresses in cidrBlock",
    });
  }
}

function sizeOf(block: string): number {
  const { first, last } = usableAddresses(block);
  return Number(last.bigInt() - first.bigInt()) + 1;
}

/**
 * The subnet of one member: the subnet of its literal address, or else the zones in turn by the member's index.
 *
 * @param path construct path of the member, for errors
 */
export function subnetForMember(
  path: string,
  network: IClusterNetwork,
  index: number,
  privateIp?: string,
): ClusterSubnetAttributes {
  if (privateIp !== undefined) {
    AppNetworks.usageOf(network).hasChosenAddresses = true;
  }
  if (privateIp === undefined || Token.isUnresolved(privateIp)) {
    return subnetAt(network, index % network.subnetIds.length);
  }
  const address = parseAddress(path, "privateIp", privateIp);
  const literal = network.subnetCidrBlocks.filter((block) => !Token.isUnresolved(block));
  const home = literal.find((block) => address.isInSubnet(new Address4(block)));
  if (home === undefined) {
    throw new ConfigurationError(path, {
      what: "privateIp must be in a subnet of the network with a literal cidrBlock",
      got: privateIp,
      fix: literal.length === 0 ? "leave it out" : `use an address in ${literal.join(" or ")}, or leave it out`,
    });
  }
  const { first, last } = usableAddresses(home);
  if (address.bigInt() < first.bigInt() || address.bigInt() > last.bigInt()) {
    throw new ConfigurationError(path, {
      what: `privateIp must not be one of the five addresses that AWS reserves in the subnet ${home}`,
      got: privateIp,
      fix: `use an address from ${first.correctForm()} to ${last.correctForm()}`,
    });
  }
  return subnetAt(network, network.subnetCidrBlocks.indexOf(home));
}

function subnetAt(network: IClusterNetwork, index: number): ClusterSubnetAttributes {
  return {
    subnetId: network.subnetIds[index],
    availabilityZone: network.availabilityZones[index],
    cidrBlock: network.subnetCidrBlocks[index],
  };
}
