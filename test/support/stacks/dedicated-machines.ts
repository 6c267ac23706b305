import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { TerraformStack } from "cdktf";
import { Construct } from "constructs";
import {
  ClusterNetwork,
  ClusterSecurity,
  DefaultSetting,
  Duration,
  MachineDefaults,
  MesosAgentPool,
  MesosMasters,
  MesosResource,
  MesosResources,
  Size,
  ZooKeeperEnsemble,
} from "../../../lib";

/**
 * A hardened cluster of 15 machines without `access`, in which no two services share a machine. The benchmark of synthesis measures
 * it, so a change makes its figures incomparable.
 */
export class DedicatedMachines extends TerraformStack {
  public constructor(scope: Construct, id: string) {
    super(scope, id);
    new AwsProvider(this, "aws", { region: "eu-west-1" });
    new MachineDefaults(this, "Defaults", {
      backup: { interval: Duration.hours(6), retention: Duration.days(14) },
      ignoreDefaults: [DefaultSetting.ACCESS],
    });

    const network = new ClusterNetwork(this, "Network", {
      cidrBlock: "10.20.0.0/16",
      availabilityZones: ["eu-west-1a", "eu-west-1b", "eu-west-1c"],
      domainName: "mesos.example.internal",
    });
    // The operators' own network, such as a VPN.
    const operatorCidrs = ["10.99.0.0/24"];

    const zooKeeper = new ZooKeeperEnsemble(this, "ZooKeeper", { network, hostnamePrefix: "zk", heapSize: Size.gibibytes(1) });
    const masters = new MesosMasters(this, "Masters", {
      zooKeeper,
      cluster: "production",
      security: ClusterSecurity.closed({ parameters: "/production/mesos" }),
      hostnamePrefix: "master",
      instanceType: "m6i.large",
      operatorCidrs,
    });

    new MesosAgentPool(this, "WebAgents", {
      masters,
      size: 6,
      zoneAware: false,
      hostnamePrefix: "web",
      instanceType: "m6i.xlarge",
      attributes: { rack: "web", disk: "ssd" },
      resources: MesosResources.of([
        MesosResource.cpus(4),
        MesosResource.mem(Size.gibibytes(14)),
        MesosResource.disk(Size.gibibytes(90)),
        MesosResource.ports([{ begin: 31000, end: 32000 }]),
      ]),
      workDirVolume: { size: Size.gibibytes(100) },
      operatorCidrs,
    });
    new MesosAgentPool(this, "BatchAgents", {
      masters,
      size: 3,
      zoneAware: false,
      hostnamePrefix: "batch",
      instanceType: "c6i.2xlarge",
      attributes: { rack: "batch" },
      resources: MesosResources.parse("cpus(batch):8;mem(batch):14336;ports(batch):[31000-32000]"),
      operatorCidrs,
    });
  }
}
