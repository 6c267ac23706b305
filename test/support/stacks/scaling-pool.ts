import {
  AgentScaling,
  ClusterSecurity,
  MesosAgentPool,
  MesosAgentPoolProps,
  MesosMasters,
  MesosMastersProps,
  ZooKeeperEnsemble,
} from "../../../lib";
import { newNetwork, newStack } from "../cluster";

/** A pool with `scaling` in a new cluster. */
export function scalingPool(
  props: Partial<MesosAgentPoolProps> = {},
  ofMasters: Partial<MesosMastersProps> = {},
  stack = newStack(),
): MesosAgentPool {
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack) });
  const masters = new MesosMasters(stack, "Masters", { zooKeeper, security: ClusterSecurity.open(), ...ofMasters });
  return new MesosAgentPool(stack, "Workers", { masters, scaling: AgentScaling.between(1, 10), ...props });
}
