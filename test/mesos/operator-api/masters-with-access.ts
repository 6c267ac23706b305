import {
  ClusterSecurity,
  MachineAccess,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  MesosRoleWeight,
  NodeGroup,
  OperatingSystem,
  ZooKeeperEnsemble,
} from "../../../lib";
import { newNetwork, newStack } from "../../support/cluster";
import { settingScripts } from "../../support/steps/setting-scripts";

interface Machines {
  readonly operatingSystem?: OperatingSystem;
  readonly size?: number;
  readonly packages?: MesosPackages;
}

/**
 * Masters with access to their machines, and agents.
 *
 * @param given properties of the masters and their machines
 */
export function mastersWithAccess(given: object = {}) {
  const { operatingSystem, size = 1, packages, ...props } = given as Machines;
  const stack = newStack();
  const network = newNetwork(stack);
  const machines = {
    network,
    operatingSystem,
    size,
    hostnamePrefix: "masters",
    access: MachineAccess.ssh({ strictHostKeyChecking: false }),
  };
  const nodes = new NodeGroup(stack, "Nodes", machines);
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper, packages, security: ClusterSecurity.open(), ...props });
  return { stack, masters, agents: new MesosAgentPool(stack, "Agents", { masters, operatingSystem, packages, size: 3 }) };
}

/** The scripts of a weight, the simplest setting. */
export function weightScripts(props: object = {}) {
  const { stack, masters } = mastersWithAccess(props);
  new MesosRoleWeight(stack, "Weight", { masters, role: "services", weight: 2 });
  const { values, removals } = settingScripts(stack);
  return { set: values.Weight, remove: removals["weight of role services"] };
}
