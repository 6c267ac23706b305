import { TerraformStack } from "cdktf";
import {
  ClusterSecurity,
  CniNetwork,
  DockerEngine,
  Duration,
  ImageProvider,
  MachineAccess,
  MachineImage,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  MesosResources,
  NodeGroup,
  OperatingSystem,
  PackageRepository,
  Size,
  ZooKeeperEnsemble,
} from "../../../lib";
import { newNetwork } from "../../support/cluster";
import { benchStack } from "../machines/bench-stack";

export const HOSTNAME = "node-1";

/** The default of an agent that shares its machine with a master. */
export const WORK_DIR = "/var/lib/mesos-agent";

/** What changes while the machine runs. */
export interface Settings {
  /** A change restarts only the agent. */
  readonly gcDelay?: Duration;
  /** Whether the Mesos containerizer has images and a CNI network. The first such network restarts Docker. */
  readonly hasImagesAndCni?: boolean;
}

export interface Surroundings {
  readonly operatingSystem: OperatingSystem;
  readonly repository: PackageRepository;
  readonly access?: MachineAccess;
}

/** ZooKeeper, a master, and an agent with Docker, on one machine. Their timeouts are long, because emulation is slow. */
export function oneMachineStack(settings: Settings, { operatingSystem, repository, access }: Surroundings): TerraformStack {
  const stack = benchStack();
  const network = newNetwork(stack, { availabilityZones: ["eu-west-1a"] });
  const image = MachineImage.ami("ami-1");
  const nodes = new NodeGroup(stack, "Nodes", {
    network,
    operatingSystem,
    image,
    access,
    size: 1,
    instanceType: "m5.xlarge",
    hostnamePrefix: "node",
  });
  const zkSessionTimeout = Duration.minutes(2);
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", {
    nodes,
    heapSize: Size.mebibytes(128),
    maxSessionTimeout: zkSessionTimeout,
    javaOpts: ["-XX:TieredStopAtLevel=1"],
  });
  const packages = MesosPackages.clusterd({ repository });
  const masters = new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper,
    packages,
    flags: { zkSessionTimeout, agentPingTimeout: Duration.minutes(2), registryStoreTimeout: Duration.minutes(2) },
    security: ClusterSecurity.open(),
  });
  new MesosAgentPool(stack, "Agents", {
    nodes,
    masters,
    packages,
    docker: DockerEngine.distribution(),
    resources: MesosResources.parse("cpus:4;mem:2048;disk:2048;ports:[31000-31099]"),
    cniNetworks: settings.hasImagesAndCni
      ? [CniNetwork.bridge("tasks", { bridge: "mesos-cni0", ipam: { subnet: "172.16.28.0/24" } })]
      : undefined,
    imageProviders: settings.hasImagesAndCni ? [ImageProvider.DOCKER] : undefined,
    flags: { zkSessionTimeout, executorReregistrationTimeout: Duration.seconds(15), gcDelay: settings.gcDelay },
  });
  return stack;
}
