import { TerraformStack } from "cdktf";
import {
  ClusterSecurity,
  ContainerLogger,
  DefaultSetting,
  MachineImage,
  MarathonPackages,
  MarathonService,
  MesosAgentPool,
  MesosArchiveProps,
  MesosMasters,
  MesosPackages,
  MesosResources,
  NodeGroup,
  OperatingSystem,
  ZooKeeperEnsemble,
  ZooKeeperPackages,
} from "../../../lib";
import { newNetwork, newStack } from "../cluster";

const file = (name: string) => ({ url: `https://files.example.com/${name}.tar.gz`, sha256: "5a".repeat(32) });

/** ZooKeeper, a master, and Marathon on one machine, and agents with port mapping. */
function built(operatingSystem: OperatingSystem, build: Partial<MesosArchiveProps>): TerraformStack {
  const stack = newStack("built");
  const network = newNetwork(stack, { availabilityZones: ["eu-west-1a"] });
  const machines = { operatingSystem, image: MachineImage.ami("ami-0123456789abcdef0"), ignoreDefaults: [DefaultSetting.ACCESS] };
  const packages = MesosPackages.archive({
    version: "1.11.0",
    ...file("mesos"),
    tls: true,
    javaBindings: true,
    portMappingIsolator: true,
    ...build,
  });
  const nodes = new NodeGroup(stack, "Master", { network, size: 1, ...machines });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", {
    nodes,
    packages: ZooKeeperPackages.archive({ version: "3.9.5", ...file("apache-zookeeper-3.9.5-bin") }),
  });
  const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper, packages, security: ClusterSecurity.open() });
  new MarathonService(stack, "Marathon", {
    nodes,
    masters,
    packages: MarathonPackages.archive({ version: "1.11.24", ...file("marathon") }),
  });
  new MesosAgentPool(stack, "Agent", {
    masters,
    packages,
    ...machines,
    isolators: ["network/port_mapping"],
    resources: MesosResources.parse("ephemeral_ports:[32768-57343]"),
    containerLogger: ContainerLogger.logrotate(),
  });
  return stack;
}

/** Builds for both package formats. The book's cluster B covers Ubuntu 16.04. */
export const ARCHIVES: Record<string, () => TerraformStack> = {
  "archives/ubuntu-24.04": () => built(OperatingSystem.UBUNTU_24_04, { clusterdRelease: "0.9.0", prefix: "/opt/mesos" }),
  "archives/centos-7": () => built(OperatingSystem.CENTOS_7, {}),
};
