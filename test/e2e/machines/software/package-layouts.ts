import { TerraformStack } from "cdktf";
import {
  ClusterSecurity,
  MachineImage,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  NodeGroup,
  OperatingSystem,
  ZooKeeperEnsemble,
  ZooKeeperPackages,
} from "../../../../lib";
import { newNetwork } from "../../../support/cluster";
import { VendorOptions, VendorRepository } from "../../../support/machine";
import { benchStack } from "../bench-stack";
import { mirror } from "./mirror";

export interface Layout {
  readonly operatingSystem: OperatingSystem;
  readonly vendor: VendorOptions;
  readonly agentService: string;
  /** Host name of the machine that the agent runs on. */
  readonly agentHost: "agent-1" | "node-1";
  packages(vendor: VendorRepository): { readonly packages: MesosPackages; readonly zooKeeperPackages?: ZooKeeperPackages };
}

export const LAYOUTS: Record<string, Layout> = {
  "clusterd's packages on Debian 12": {
    operatingSystem: OperatingSystem.DEBIAN_12,
    vendor: {},
    agentService: "mesos-agent",
    agentHost: "node-1",
    packages: (vendor) => ({ packages: MesosPackages.clusterd({ repository: mirror(vendor) }) }),
  },
  "Mesosphere's packages, whose scripts start the services": {
    operatingSystem: OperatingSystem.UBUNTU_16_04,
    vendor: { startOnInstall: true },
    agentService: "mesos-slave",
    agentHost: "agent-1",
    packages: (vendor) => ({ packages: MesosPackages.mesosphere({ version: "1.11.0", repository: mirror(vendor) }) }),
  },
  "Mesosphere's packages on CentOS 7": {
    operatingSystem: OperatingSystem.CENTOS_7,
    vendor: { format: "yum" },
    agentService: "mesos-slave",
    agentHost: "agent-1",
    packages: (vendor) => {
      const repository = mirror(vendor, "yum");
      return {
        packages: MesosPackages.mesosphere({ version: "1.11.0", repository }),
        zooKeeperPackages: ZooKeeperPackages.mesosphere({ repository }),
      };
    },
  },
};

/** A machine with ZooKeeper and a master, and an agent on the same machine or its own, installed from a mirror. */
export function cluster(
  { operatingSystem, packages: packagesFrom, agentHost }: Layout,
  vendor: VendorRepository,
): TerraformStack {
  const { packages, zooKeeperPackages } = packagesFrom(vendor);
  const stack = benchStack();
  const network = newNetwork(stack);
  const machines = { network, operatingSystem, image: MachineImage.ami("ami-1") };
  const nodes = new NodeGroup(stack, "Node", { ...machines, members: [{ hostname: "node-1" }] });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, myIds: [71], packages: zooKeeperPackages });
  const masters = new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper,
    packages,
    cluster: "booted",
    security: ClusterSecurity.open(),
  });
  const agents =
    agentHost === "node-1" ? nodes : new NodeGroup(stack, "AgentNode", { ...machines, members: [{ hostname: agentHost }] });
  new MesosAgentPool(stack, "Agents", { nodes: agents, masters, packages, zoneAware: false, attributes: { disk: "ssd" } });
  return stack;
}
