import { join } from "node:path";
import { TerraformStack, TerraformVariable } from "cdktf";
import { Construct } from "constructs";
import {
  ClusterSecurity,
  ExistingHosts,
  MachineAccess,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  OperatingSystem,
  PackageRepository,
  RepositoryKey,
  ZooKeeperEnsemble,
  ZooKeeperPackages,
} from "../../lib";

/**
 * Cluster B of "Apache Mesos Cookbook", with the book's names, addresses, and IDs: eight existing machines with Ubuntu 16.04. Three of them run
 * a master and ZooKeeper. Terraform sets them up over SSH, without AWS. As in the book, Mesos is built from source, and ZooKeeper 3.4.8 comes
 * from its tarball. Describe your build in the Terraform variables `mesos_url` and `mesos_sha256`. To install packages instead, pass
 * `{ fromPackages: true }` in main.ts.
 *
 * It leaves out authentication, three zones, backups, alarms, and a software mirror.
 */
export class BookClusterB extends TerraformStack {
  public constructor(scope: Construct, id: string, { fromPackages = false } = {}) {
    super(scope, id);

    const ubuntu = {
      operatingSystem: OperatingSystem.UBUNTU_16_04,
      domainName: "mesos.example.internal",
      // Uses the keys of your SSH agent.
      access: MachineAccess.ssh({
        user: "operator",
        hostCertificateAuthority: "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINquKC7hpAi/aH3/b841mwAcP/gv/9xzQf7lHCm7HiTD",
      }),
    };
    const { packages, zooKeeperPackages } = fromPackages ? mirroredPackages() : archives(this);

    const nodes = new ExistingHosts(this, "Nodes", { ...ubuntu, hosts: machines(92, 94) });
    const zooKeeper = new ZooKeeperEnsemble(this, "ZooKeeper", { nodes, myIds: [92, 93, 94], packages: zooKeeperPackages });
    // As in the book, every task can become root on these machines. For production, see docs/composing.md.
    const masters = new MesosMasters(this, "Masters", {
      nodes,
      zooKeeper,
      cluster: "MesosUbuntu16",
      packages,
      security: ClusterSecurity.open(),
    });

    const agents = new ExistingHosts(this, "AgentNodes", { ...ubuntu, hosts: machines(95, 99) });
    new MesosAgentPool(this, "Agents", { nodes: agents, masters, packages });
  }
}

function archives(scope: Construct) {
  const variable = (name: string, description: string) =>
    new TerraformVariable(scope, name, { type: "string", description }).stringValue;
  // The book builds with the defaults: /usr/local, Java bindings, and no TLS.
  const packages = MesosPackages.archive({
    version: "1.0.1",
    url: variable("mesos_url", "http or https URL of your build of Mesos 1.0.1"),
    sha256: variable("mesos_sha256", "SHA-256 of that file"),
    javaBindings: true,
  });
  const zooKeeperPackages = ZooKeeperPackages.archive({
    version: "3.4.8",
    url: "https://archive.apache.org/dist/zookeeper/zookeeper-3.4.8/zookeeper-3.4.8.tar.gz",
    sha256: "f10a0b51f45c4f64c1fe69ef713abf9eb9571bc7385a82da892e83bb6c965e90",
  });
  return { packages, zooKeeperPackages };
}

function mirroredPackages() {
  // Mesosphere's packages are no longer public. A new Ubuntu 16.04 can use only HTTP for packages, so the key is a file.
  const packages = MesosPackages.mesosphere({
    version: "1.0.1",
    repository: PackageRepository.apt({
      uri: "http://mirror.example.internal/mesosphere/ubuntu",
      key: RepositoryKey.fromFile(join(__dirname, "package-mirror.asc")),
    }),
  });
  return { packages, zooKeeperPackages: ZooKeeperPackages.distribution() };
}

function machines(first: number, last: number) {
  return Array.from({ length: last - first + 1 }, (_, index) => first + index).map((n) => ({
    hostname: `ubuntu16${n}`,
    address: `10.10.0.${n}`,
  }));
}
