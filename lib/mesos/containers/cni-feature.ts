import { Address4 } from "ip-address/dist/ipv4";
import { ConfigurationError } from "../../core/errors";
import { Warning } from "../../core/warning-ids";
import { systemdUnit } from "../../machine/files/formats";
import { combineFragments, MachineFragment } from "../../machine/machine-fragment";
import { OperatingSystem } from "../../machine/operating-system";
import { sandbox } from "../../machine/services/sandbox";
import { serviceDropIn } from "../../machine/services/setup-unit";
import { isUnresolved } from "../../machine/unresolved";
import { overlap, parseCidrBlock } from "../../network/cidr";
import { checkUnique } from "../../settings/check-value";
import { AgentFeature, FeatureContext } from "../daemon/daemon-feature";
import { isAtLeast, mesosVersion } from "../flags/mesos-build";
import { VPC_RESOLVER } from "./cni-bridge";
import { bridgeOf, lacksNameServer, subnetsOf } from "./cni-config";
import { CniNetwork } from "./cni-network";
import { CniPlugins } from "./cni-plugins";
import type { ContainerSettings } from "./container-features";

/** Mesos reads every file in it as a network. */
const NETWORKS = "/etc/mesos-cni";

/** The properties `cniNetworks` and `cniPlugins`. */
export function cniFeature(context: FeatureContext, props: ContainerSettings, withDocker: boolean): AgentFeature | undefined {
  const { cniNetworks: networks = [], cniPlugins } = props;
  const { path, os } = context;
  if (networks.length === 0 ? cniPlugins !== undefined : cniPlugins?.length === 0) {
    throw new ConfigurationError(path, {
      what: "cniPlugins must not be empty, and requires cniNetworks",
      fix: "omit it to use the plugins of the distribution",
    });
  }
  if (networks.length === 0) {
    return undefined;
  }
  checkNetworks(path, networks, { ...RESERVED, ...(withDocker ? { "172.17.0.0/16": "Docker's default network" } : {}) });
  const installed = (cniPlugins ?? [CniPlugins.distribution()]).map((plugins) => plugins._installOn(path, os));
  return {
    property: "cniNetworks",
    isolators: ["network/cni"],
    warnings: dnsWarnings(os, props),
    flags: {
      networkCniConfigDir: NETWORKS,
      networkCniPluginsDir: pluginPath(
        context,
        installed.map(({ directory }) => directory),
        networks.some(({ _mapsPorts }) => _mapsPorts),
      ),
    },
    configure: () =>
      combineFragments(...installed.map(({ fragment }) => fragment), withDocker ? ipForwardingBeforeDocker(os) : {}, {
        packages: [{ name: "iptables" }],
        directories: [{ path: NETWORKS, mode: "0755", owner: "root", purge: true }],
        files: networks.map((network) => ({ path: `${NETWORKS}/${network.name}.json`, content: network._file })),
      }),
  };
}

/** The first version of systemd with which Ubuntu's resolv.conf names the loopback address of systemd-resolved. */
const LOOPBACK_RESOLVER = 237;

/** Without a name server, Mesos gives a container the machine's resolv.conf. */
function dnsWarnings(os: OperatingSystem, { cniNetworks = [], flags = {} }: ContainerSettings): Warning[] {
  if (os.name !== "Ubuntu" || os._facts.systemdVersion < LOOPBACK_RESOLVER) {
    return [];
  }
  const defaults: unknown = flags.defaultContainerDns?.mesos;
  const hasDefault = (name: string) =>
    Array.isArray(defaults) && defaults.some((each) => each?.network_mode === "CNI" && (each.network_name ?? name) === name);
  return cniNetworks
    .filter(({ name, _config }) => lacksNameServer(_config) && !hasDefault(name))
    .map(({ name }) => ({
      id: "cni-without-dns",
      text:
        `the CNI network ${name} has no name server, and its containers cannot reach the resolver of ${os.toString()} at 127.0.0.53; ` +
        `set dns.nameservers in its configuration, on AWS to ["${VPC_RESOLVER}"], or set flags.defaultContainerDns`,
    }));
}

/** Rejects networks that overlap the cluster's network, because their machines could not reach the rest of the cluster. */
export function checkClusterSubnets(path: string, networks: readonly CniNetwork[] = [], blocks: readonly string[]): void {
  const known = blocks.filter((block) => !isUnresolved(block));
  checkNetworks(path, networks, Object.fromEntries(known.map((block) => [block, "the cluster's network"])));
}

const RESERVED: Readonly<Record<string, string>> = {
  "0.0.0.0/8": "the addresses of this host",
  "127.0.0.0/8": "the loopback addresses",
  "169.254.0.0/16": "the link-local addresses with the VPC's resolver",
  "224.0.0.0/3": "the multicast and reserved addresses",
};

/** @param taken who uses each CIDR block */
function checkNetworks(path: string, networks: readonly CniNetwork[], taken: Readonly<Record<string, string>>): void {
  checkUnique(path, "names of cniNetworks", networks, ({ name }) => name);
  checkUnique(
    path,
    "bridges of cniNetworks",
    networks.flatMap(({ _config }) => bridgeOf(_config) ?? []),
  );
  const used = Object.entries(taken).map(([block, user]) => ({ user, subnet: new Address4(block) }));
  for (const { name, _config } of networks) {
    const subnets = subnetsOf(_config).map((block) => parseCidrBlock(path, `the subnet of the CNI network ${name}`, block));
    for (const subnet of subnets) {
      const other = used.find((block) => overlap(block.subnet, subnet));
      if (other !== undefined) {
        throw new ConfigurationError(path, {
          what: `the subnet of the CNI network ${name} must not overlap ${other.user}, ${other.subnet.networkForm()}`,
          got: subnet.networkForm(),
          fix: "use a free subnet, for example in 172.16.0.0/12",
        });
      }
      used.push({ user: `the CNI network ${name}`, subnet });
    }
  }
}

/** The directories of all plugins, for the flag. */
function pluginPath(
  { path, packages: { _build, _prefix } }: FeatureContext,
  directories: readonly string[],
  mapsPorts: boolean,
): string {
  const all = [...new Set([...directories, ...(mapsPorts ? [`${_prefix}/libexec/mesos`] : [])])];
  if ((mapsPorts || all.length > 1) && !isAtLeast(_build, "1.1.0")) {
    throw new ConfigurationError(path, {
      what: `${mapsPorts ? "CniNetwork.portMapper()" : "cniPlugins with several directories"} requires Mesos 1.1.0`,
      got: `Mesos ${mesosVersion(_build)}`,
      fix: "use newer packages, or a single directory without port mapping",
    });
  }
  return all.join(":");
}

const FORWARDING = "cni-forwarding.service";

/** If Docker enables IP forwarding itself, it also drops forwarded packets of other networks, and CNI containers lose their connection. */
const ipForwardingBeforeDocker = (os: OperatingSystem): MachineFragment => ({
  units: [
    {
      name: FORWARDING,
      content: systemdUnit({
        Unit: { Description: "Enable IP forwarding for CNI networks before Docker starts", Before: "docker.service" },
        Service: {
          Type: "oneshot",
          RemainAfterExit: true,
          ExecStart: "/sbin/sysctl -w net.ipv4.ip_forward=1",
          // Since Linux 5.15, changing this setting requires the capability.
          ...sandbox(os, { local: true, capabilities: ["CAP_NET_ADMIN"] }),
        },
      }),
    },
  ],
  dropIns: [serviceDropIn("docker", "cni", { Unit: { Wants: FORWARDING, After: FORWARDING } })],
});
