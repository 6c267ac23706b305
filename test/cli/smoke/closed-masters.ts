import { TerraformStack } from "cdktf";
import { ClusterSecurity, MesosMasters, ZooKeeperEnsemble } from "../../../lib";
import { newNetwork } from "../../support/cluster";

/** The smallest stack with generated secrets, which are below `/c`. */
export function closedMasters(stack: TerraformStack): void {
  const zooKeeper = new ZooKeeperEnsemble(stack, "Zk", { network: newNetwork(stack), size: 1 });
  new MesosMasters(stack, "Masters", { zooKeeper, size: 1, security: ClusterSecurity.closed({ parameters: "/c" }) });
}
