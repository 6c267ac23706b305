import { ConfigurationError } from "../../core/errors";
import { isUnresolved } from "../../machine/unresolved";
import { parseAddress } from "../../network/cidr";
import { checkValue } from "../../settings/check-value";
import { integer, text } from "../../settings/value-types";
import { CniHostLocalIpam, hostLocalConfig } from "./cni-host-local";

/** The contents of /etc/resolv.conf in the containers of a CNI network. */
export interface CniDns {
  /** Addresses of DNS servers, in the order of use (`nameservers`). */
  readonly nameservers: string[];

  /**
   * Local domain (`domain`). Mesos 1.0 ignores it.
   *
   * @default - none
   */
  readonly domain?: string;

  /**
   * Domains to search for short names (`search`). Mesos 1.0 ignores them.
   *
   * @default - none
   */
  readonly search?: string[];

  /**
   * Resolver options, such as `ndots:2` (`options`). Mesos 1.0 ignores them.
   *
   * @default - none
   */
  readonly options?: string[];
}

/** Properties of `CniNetwork.bridge`. */
export interface CniBridgeProps {
  /**
   * Name of the bridge on each machine, 1 to 15 characters (`bridge`). The first container creates it. Each network needs a different bridge.
   *
   * @default "cni0"
   */
  readonly bridge?: string;

  /** Addresses of the containers (`ipam`). The plugin host-local assigns them on each machine separately. */
  readonly ipam: CniHostLocalIpam;

  /**
   * Whether the bridge gets the gateway's address, and the machine forwards packets for its containers (`isGateway`). The plugin then enables
   * `net.ipv4.ip_forward`. Without it, an executor in a container cannot register with its agent.
   *
   * @default true
   */
  readonly isGateway?: boolean;

  /**
   * Whether to masquerade outbound traffic with the machine's address, through iptables rules (`ipMasq`). Without it, other hosts can answer
   * containers only if they have a route to them.
   *
   * @default - the value of `isGateway`
   */
  readonly ipMasq?: boolean;

  /**
   * Whether a container can reach itself through its mapped port on the machine (`hairpinMode`).
   *
   * @default false
   */
  readonly hairpinMode?: boolean;

  /**
   * Maximum packet size on the containers' interfaces, from 68 to 65535 bytes (`mtu`).
   *
   * @default - 1500, the kernel's default
   */
  readonly mtu?: number;

  /**
   * DNS settings of the containers (`dns`). They take precedence over `flags.defaultContainerDns`. The machine's own resolver is not the
   * default, because it can listen on the loopback address, which containers cannot reach.
   *
   * @default - the VPC's resolver, which knows the names of the cluster: `{ nameservers: ["169.254.169.253"] }`
   */
  readonly dns?: CniDns;
}

/** Configuration of the plugin bridge, without the network's name. */
export function bridgeConfig(path: string, props: CniBridgeProps): Record<string, unknown> {
  const { bridge = "cni0", isGateway = true, hairpinMode, mtu, dns = { nameservers: [VPC_RESOLVER] } } = props;
  const { ipMasq = isGateway } = props;
  checkValue(path, { bridge }, BRIDGE_NAME);
  checkValue(path, { mtu }, integer({ min: 68, max: 65_535, example: 1500 }));
  if (ipMasq && !isGateway) {
    throw new ConfigurationError(path, {
      what: "ipMasq requires isGateway",
      fix: "leave isGateway enabled, or set ipMasq to false",
    });
  }
  const ipam = hostLocalConfig(path, props.ipam);
  return { type: "bridge", bridge, isGateway, ipMasq, hairpinMode, mtu, ipam, dns: dnsConfig(path, dns) };
}

function dnsConfig(path: string, { nameservers, domain, search, options }: CniDns): CniDns {
  if (nameservers.length === 0) {
    throw new ConfigurationError(path, {
      what: "dns.nameservers must not be empty, because Mesos would ignore all of dns",
      fix: "add a name server, or omit dns",
    });
  }
  nameservers.filter((address) => !isUnresolved(address)).forEach((address) => parseAddress(path, "dns.nameservers", address));
  checkValue(path, { "dns.domain": domain, "dns.search": search }, text(/^[!-~]+$/, "a domain", "example.internal"));
  checkValue(path, { "dns.options": options }, text(/^[!-~]+$/, "a resolver option", "ndots:2"));
  return { nameservers, domain, search, options };
}

/** An interface name that no machine has without CNI. */
const BRIDGE_NAME = text(
  /^(?!(lo|docker\d+|eth\d+|en[opsxX]\w+)$)[A-Za-z0-9][\w.-]{0,14}$/,
  "an unused interface name of at most 15 letters, digits, and . _ -",
  "mesos-cni0",
);

/** The same address in every VPC. */
export const VPC_RESOLVER = "169.254.169.253";
