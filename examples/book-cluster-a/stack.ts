import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { TerraformStack } from "cdktf";
import { Construct } from "constructs";
import {
  ClusterNetwork,
  ClusterSecurity,
  DefaultSetting,
  MachineImage,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  NodeGroup,
  OperatingSystem,
  PackageRepository,
  RepositoryKey,
  Warnings,
  ZooKeeperEnsemble,
  ZooKeeperPackages,
} from "../../lib";

/**
 * Cluster A of "Apache Mesos Cookbook", with the book's names, addresses, and IDs: ten CentOS 7 machines. Three of them run a master and
 * ZooKeeper.
 *
 * It leaves out authentication, three zones, rolling updates, alarms, and a software mirror.
 */
export class BookClusterA extends TerraformStack {
  public constructor(scope: Construct, id: string) {
    super(scope, id);
    new AwsProvider(this, "aws", { region: "eu-west-1" });

    // The book's machines share one network, so all of them are in one zone.
    Warnings.of(this).acknowledge("quorum-in-one-zone");
    const network = new ClusterNetwork(this, "Network", {
      cidrBlock: "10.10.0.0/16",
      availabilityZones: ["eu-west-1a"],
      domainName: "mesos.example.internal",
    });

    // Security groups forget idle connections, which CentOS 7 cannot keep alive. An election can stall after five quiet days.
    Warnings.of(this).acknowledge("idle-connections");

    // CentOS 7 images and Mesosphere's packages are no longer public. Use your own.
    const centos7 = {
      network,
      operatingSystem: OperatingSystem.CENTOS_7,
      image: MachineImage.ami("ami-0c1f3a8058fde8814"),
      // CentOS 7 has no agent of Systems Manager.
      ignoreDefaults: [DefaultSetting.ACCESS],
    };
    const repository = PackageRepository.yum({
      baseurl: "https://mirror.example.internal/mesosphere/el/7/$basearch",
      key: RepositoryKey.fromUrl("https://mirror.example.internal/mesosphere/RPM-GPG-KEY-mesosphere"),
    });
    const packages = MesosPackages.mesosphere({ version: "1.1.0", repository });

    const nodes = new NodeGroup(this, "Nodes", { ...centos7, members: machines(70, 72) });
    const zooKeeper = new ZooKeeperEnsemble(this, "ZooKeeper", {
      nodes,
      myIds: [70, 71, 72],
      packages: ZooKeeperPackages.mesosphere({ repository }),
    });
    // As in the book, every task can become root on these machines. For production, see docs/composing.md.
    const masters = new MesosMasters(this, "Masters", {
      nodes,
      zooKeeper,
      cluster: "MesosCentOS7",
      packages,
      security: ClusterSecurity.open(),
    });

    const agents = new NodeGroup(this, "AgentNodes", { ...centos7, members: machines(73, 79) });
    new MesosAgentPool(this, "Agents", { nodes: agents, masters, packages, zoneAware: false });
  }
}

function machines(first: number, last: number) {
  return Array.from({ length: last - first + 1 }, (_, index) => first + index).map((n) => ({
    hostname: `centos70${n}`,
    privateIp: `10.10.0.${n}`,
  }));
}
