import { TerraformStack } from "cdktf";
import {
  ClusterSecurity,
  Duration,
  ExistingHost,
  ExistingHosts,
  MachineAccess,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  MesosResources,
  MesosRoleWeight,
  OperatingSystem,
  Size,
  ZooKeeperEnsemble,
} from "../../../../lib";
import { NullResource } from "../../../../lib/core/null-provider";
import { VendorRepository } from "../../../support/machine";
import { emptyStack } from "../../../support/stacks/hosts";
import { mirror } from "../software/mirror";

const hosts = (...numbers: readonly number[]) => numbers.map((n) => ({ hostname: `plain-${n}`, address: `10.20.0.${n}` }));
export const MASTERS = hosts(11, 12, 13);
export const AGENTS = hosts(14);
/** One that joins later. */
export const FOURTH = hosts(15);

export interface Settings {
  readonly access: MachineAccess;
  readonly offerTimeout?: Duration;
  /** Of the agent. */
  readonly gracePeriod?: Duration;
  /** ZooKeeper and masters. */
  readonly voters?: readonly ExistingHost[];
  /** Those of them without a vote in ZooKeeper. */
  readonly leaving?: string[];
  readonly quorum?: number;
  /** Of the role services. */
  readonly weight?: number;
}

/** ZooKeeper and masters on plain machines, an agent on another, and what somebody makes when ensemble and masters are ready. */
export function stackOf(vendor: VendorRepository, settings: Settings): TerraformStack {
  const { access, offerTimeout, gracePeriod, voters = MASTERS, leaving = [], quorum, weight } = settings;
  const stack = emptyStack();
  const packages = MesosPackages.clusterd({ repository: mirror(vendor) });
  const plain = { operatingSystem: OperatingSystem.DEBIAN_12, domainName: "example.internal", access };
  const nodes = new ExistingHosts(stack, "Nodes", { ...plain, hosts: [...voters] });
  const allowEvenSize = (voters.length - leaving.length) % 2 === 0;
  const heapSize = Size.mebibytes(256);
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, heapSize, allowEvenSize, leaving });
  const masters = new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper,
    packages,
    quorum,
    flags: { offerTimeout },
    security: ClusterSecurity.open(),
  });
  const agents = new ExistingHosts(stack, "AgentNodes", { ...plain, hosts: AGENTS });
  const resources = MesosResources.parse("cpus:2;mem:1024;disk:2048;ports:[31000-31099]");
  const flags = { executorShutdownGracePeriod: gracePeriod };
  new MesosAgentPool(stack, "Agents", { masters, nodes: agents, packages, resources, flags });
  new NullResource(stack, "AfterZooKeeper", { dependsOn: [zooKeeper.ready] });
  new NullResource(stack, "AfterMasters", { dependsOn: [masters.ready] });
  if (weight !== undefined) {
    new MesosRoleWeight(stack, "Weight", { masters, role: "services", weight });
  }
  return stack;
}
