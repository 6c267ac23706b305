import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { TerraformStack } from "cdktf";
import { Construct } from "constructs";
import {
  AgentScaling,
  ClusterNetwork,
  ClusterSecurity,
  MachineAccess,
  MachineDefaults,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MesosMetrics,
  MetricsDestination,
  NodeGroup,
  TraefikDiscovery,
  ZooKeeperEnsemble,
} from "../../../lib";

/** An open cluster with an autoscaling pool and Traefik 1.7, whose metrics go to Prometheus and CloudWatch. */
export class OpenMonitoring extends TerraformStack {
  public constructor(scope: Construct, id: string) {
    super(scope, id);
    new AwsProvider(this, "aws", { region: "eu-west-1" });
    new MachineDefaults(this, "Defaults", { access: MachineAccess.systemsManager() });

    const network = new ClusterNetwork(this, "Network", {
      cidrBlock: "10.20.0.0/16",
      availabilityZones: ["eu-west-1a", "eu-west-1b", "eu-west-1c"],
      domainName: "mesos.example.internal",
    });
    const nodes = new NodeGroup(this, "Nodes", { network, instanceType: "m6i.large" });
    const zooKeeper = new ZooKeeperEnsemble(this, "ZooKeeper", { nodes });
    const masters = new MesosMasters(this, "Masters", { nodes, zooKeeper, security: ClusterSecurity.open() });
    new MesosAgentPool(this, "Agents", { masters, scaling: AgentScaling.between(2, 10) });
    const marathon = new MarathonService(this, "Marathon", { masters });
    new TraefikDiscovery(this, "Traefik", { marathon });

    new MesosMetrics(this, "Metrics", {
      masters,
      marathons: [marathon],
      destinations: [
        // The name tags all machines for Prometheus. The block contains the addresses of its servers.
        MetricsDestination.prometheus({ clusterName: "production", cidrBlocks: ["10.20.250.0/24"] }),
        // If Prometheus is enough for you, remove this destination and `alarms`.
        MetricsDestination.cloudWatch(),
      ],
      alarms: { alarmActions: ["arn:aws:sns:eu-west-1:123456789012:on-call"], dashboard: true },
    });
  }
}
