// The user's program, in all the forms that the simulation deploys.
import { TerraformStack } from "cdktf";
import * as mesos from "../../../lib";
import { newNetwork } from "../../support/cluster";
import { HEALTH_SECONDS } from "../world/machine";

const DOMAIN = "mesos.example.internal";

/** Each different value costs a synthesis. */
export interface Architecture {
  /** `apart` gives ZooKeeper its own three machines. `moved` has the `hosts` in a `ClusterMove`, and is `shared` otherwise. */
  readonly layout: "shared" | "apart" | "hosts" | "moved";
  /** The numbers in the host names of the masters. */
  readonly voters: readonly number[];
  /** The default is that of the operating system. */
  readonly zooKeeperVersion?: string;
  /** Two machines with Traefik, or a second pool whose agent has no `access`. */
  readonly extra?: "traefik" | "pool without access";
  /** The default is three agents, one at a time. */
  readonly pool?: { readonly size: number; readonly batchSize: number };
}

export interface Code extends Architecture {
  /** A higher number stands for a changed setting of ZooKeeper and the masters. */
  readonly voterRevision: number;
  /** A higher number stands for a changed setting that ends the agents' tasks. */
  readonly agentRevision: number;
}

export function defineCluster(stack: TerraformStack, architecture: Architecture): void {
  const { layout, voters, zooKeeperVersion: version, extra, pool } = architecture;
  const healthTimeout = mesos.Duration.seconds(HEALTH_SECONDS);
  const access = mesos.MachineAccess.ssh({ hostCertificateAuthority: "ssh-ed25519 AAAA", healthTimeout });
  const security = mesos.ClusterSecurity.open();
  const packages =
    version === undefined
      ? undefined
      : mesos.ZooKeeperPackages.archive({ version, url: "https://example.com/zookeeper.tar.gz", sha256: "0".repeat(64) });
  const oldHosts = (prefix: string, block: number, numbers: readonly number[]) => ({
    operatingSystem: mesos.OperatingSystem.UBUNTU_24_04,
    domainName: DOMAIN,
    access,
    hosts: numbers.map((number) => ({ hostname: `${prefix}-${number}`, address: `10.10.${block}.${number}` })),
  });
  const from = [oldHosts("old", 0, [1, 2, 3]), oldHosts("old-agent", 1, [1, 2, 3])];
  if (layout === "hosts") {
    const [nodes, agents] = from.map((props, index) => new mesos.ExistingHosts(stack, `Old${index}`, props));
    const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, packages });
    const masters = new mesos.MesosMasters(stack, "Masters", { nodes, zooKeeper, security });
    new mesos.MarathonService(stack, "Marathon", { masters });
    new mesos.MesosAgentPool(stack, "Agents", { masters, nodes: agents });
    return;
  }
  const network = newNetwork(stack);
  // Only the voters have backups, and only machines that name `access` have it.
  const ignoreDefaults = [mesos.DefaultSetting.ACCESS, mesos.DefaultSetting.BACKUP];
  const machines = { access, image: mesos.MachineImage.ami("ami-1"), ignoreDefaults };
  const groupOf = (prefix: string, numbers: readonly number[]) => {
    const members = numbers.map((number) => ({ hostname: `${prefix}-${number}` }));
    return new mesos.NodeGroup(stack, prefix, { network, members, backup: {}, ...machines });
  };
  const nodes = groupOf("node", voters);
  const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", {
    nodes: layout === "apart" ? groupOf("zk", [1, 2, 3]) : nodes,
    packages,
    myIds: myIdsOf(layout, voters),
  });
  const masters = new mesos.MesosMasters(stack, "Masters", { nodes, zooKeeper, security });
  const marathon = new mesos.MarathonService(stack, "Marathon", { masters, readyForSecrets: false });
  new mesos.MesosAgentPool(stack, "Agents", { masters, size: 3, ...pool, ...machines });
  if (extra === "traefik") {
    new mesos.TraefikDiscovery(stack, "Traefik", { marathon, size: 2, ...machines });
  }
  if (extra === "pool without access") {
    new mesos.MesosAgentPool(stack, "Fixed", { masters, size: 1, ...machines, access: undefined });
  }
  if (layout === "moved") {
    new mesos.ClusterMove(stack, "Move", { masters, from });
  }
}

function myIdsOf(layout: Architecture["layout"], voters: readonly number[]): number[] | undefined {
  if (layout === "apart") {
    return undefined;
  }
  return voters.map((number) => (layout === "moved" ? number + 10 : number));
}
