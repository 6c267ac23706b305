import { Construct } from "constructs";
import { Platform } from "../../../examples/platform/stack";
import {
  ClusterNetwork,
  ClusterSecurity,
  MesosAgentPool,
  MesosMasters,
  MesosResources,
  NodeGroup,
  ZooKeeperEnsemble,
} from "../../../lib";

/** The example `platform`, and an open cluster in the same stack and network. */
export class ClosedAndOpen extends Platform {
  public constructor(scope: Construct, id: string) {
    super(scope, id);
    const network = this.node.findAll().find((construct) => construct instanceof ClusterNetwork) as ClusterNetwork;

    const nodes = new NodeGroup(this, "Ci", { network, instanceType: "m6i.xlarge" });
    const zooKeeper = new ZooKeeperEnsemble(this, "CiZooKeeper", { nodes });
    const masters = new MesosMasters(this, "CiMasters", { nodes, zooKeeper, security: ClusterSecurity.open() });
    new MesosAgentPool(this, "CiAgents", { nodes, masters, resources: MesosResources.parse("mem:12288") });
  }
}
