import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { TerraformStack } from "cdktf";
import { Construct } from "constructs";
import {
  ClusterNetwork,
  ClusterSecurity,
  MesosAgentPool,
  MesosMasters,
  MesosResources,
  NodeGroup,
  Warnings,
  ZooKeeperEnsemble,
} from "../../lib";

/**
 * A cluster to learn with: three machines, each with a ZooKeeper server, a master, and an agent.
 *
 * It leaves out authentication, three zones, alarms, and a software mirror.
 */
export class SmallCluster extends TerraformStack {
  public constructor(scope: Construct, id: string) {
    super(scope, id);
    new AwsProvider(this, "aws", { region: "eu-west-1" });

    // Each zone adds a NAT gateway. Use three zones if the cluster must survive the loss of one.
    Warnings.of(this).acknowledge("quorum-in-one-zone");
    const network = new ClusterNetwork(this, "Network", {
      cidrBlock: "10.20.0.0/16",
      availabilityZones: ["eu-west-1a"],
      domainName: "mesos.example.internal",
    });
    const nodes = new NodeGroup(this, "Nodes", { network, size: 3, hostnamePrefix: "mesos" });

    const zooKeeper = new ZooKeeperEnsemble(this, "ZooKeeper", { nodes });
    const masters = new MesosMasters(this, "Masters", {
      nodes,
      zooKeeper,
      cluster: "small",
      // Every task can become root on these machines. For production, see docs/composing.md.
      security: ClusterSecurity.open(),
      deletionProtection: false,
    });
    // Tasks get 2 of the 4 GiB of a machine. The rest is for ZooKeeper, the master, and the system.
    new MesosAgentPool(this, "Agents", { nodes, masters, zoneAware: false, resources: MesosResources.parse("mem:2048") });
  }
}
