import { isIPv4 } from "node:net";
import { vpcBlocks } from "../network/addresses";
import { NetworkContext } from "../network/network-context";
import { Connections } from "../network/security-groups/connections";
import { Port } from "../network/security-groups/port";

/** An external server that a service sends data to. */
export interface OutsideHost {
  /** Name or IPv4 address of the server. */
  readonly host: string;

  /**
   * IPv4 networks of the server. The security group of the service allows outbound traffic to them on this port.
   *
   * @default - the address in `host`, or the network of the machines if `host` is a name. `ExistingHosts` have no known network
   */
  readonly cidrBlocks?: string[];
}

/** Allows traffic to a server. Without a rule, machines can only reach ports 80 and 443, and the service silently loses its data. */
export function allowEgressTo(
  { network }: NetworkContext,
  connections: Connections,
  to: OutsideHost,
  port: Port,
  what: string,
): void {
  const own = network === undefined ? [] : vpcBlocks(network);
  const blocks = to.cidrBlocks ?? (isIPv4(to.host) ? [`${to.host}/32`] : own);
  blocks.forEach((block) => connections.allowToCidr(block, port, what));
}
